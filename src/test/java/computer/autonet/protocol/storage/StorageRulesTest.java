package computer.autonet.protocol.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Cid;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Placement.Candidate;
import computer.autonet.protocol.storage.Placement.Storer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How blobs are cut, proved and placed. */
class StorageRulesTest {
    private static byte[] random(long seed, int size) {
        var bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void stor01APolicyIsReadAsItIsWritten() {
        for (String text : List.of("1+1", "4+1", "10+4", "128+64")) {
            assertThat(Policy.parse(text).orElseThrow()).hasToString(text);
        }
        for (String text : List.of("", "4", "0+1", "4+0", "129+1", "1+65", "4+1+1", "-1+1", "four+one")) {
            assertThat(Policy.parse(text)).as(text).isEmpty();
        }
    }

    @Test
    void stor01WhatIsUsualSurvivesTheLossOfANode() {
        Duration month = Duration.ofDays(30);
        for (int nodes = 1; nodes < 30; nodes++) {
            Policy usual = Policy.usual(5_000_000, month, 1 << 20, nodes);
            assertThat(usual.shards()).as("%d nodes", nodes).isLessThanOrEqualTo(Math.max(2, nodes));
        }
        assertThat(Policy.usual(5_000_000, month, 1 << 20, 14)).hasToString("10+4");
    }

    @Test
    void stor18WhatIsSmallOrSoonForgottenIsCopied() {
        Duration day = Duration.ofDays(1);
        assertThat(Policy.usual(900_000, day, 1 << 20, 100)).isEqualTo(Policy.TWO_COPIES);
        assertThat(Policy.usual(900_000, day, 900_000, 100)).hasToString("10+4");
        assertThat(Policy.usual(5_000_000, day.minusHours(1), 1 << 20, 100)).isEqualTo(Policy.TWO_COPIES);
    }

    @Test
    void stor02AnyEnoughSegmentsGiveTheBytesOfAStripe() throws Exception {
        var random = new Random(5);
        for (int trial = 0; trial < 60; trial++) {
            var policy = new Policy(1 + random.nextInt(8), 1 + random.nextInt(4));
            byte[] content = random(trial, random.nextInt(3 * policy.data() * Layout.SEGMENT));
            var layout = new Layout(content.length, policy);
            var code = new StripeCode(layout.policy());
            long shard = 0;
            for (int stripe = 0; stripe < layout.stripes(); stripe++) {
                int from = (int) layout.start(stripe);
                assertThat(layout.stripeOf(from)).isEqualTo(stripe);
                byte[] bytes = Arrays.copyOfRange(content, from, from + layout.bytesIn(stripe));
                byte[][] segments = code.segments(bytes);
                shard += segments[0].length;
                for (int lost = 0; lost < policy.parity(); lost++) {
                    segments[random.nextInt(segments.length)] = null;
                }
                code.restore(segments);
                assertThat(StripeCode.bytes(segments, 0, bytes.length))
                        .as("trial %d, %s", trial, layout)
                        .isEqualTo(bytes);
            }
            assertThat(layout.shardSize()).isEqualTo(shard);
        }
    }

    /** The tree over all chunks, made without segments, is the same; so are all its paths. */
    @Test
    void stor03ASegmentAndAChunkAreProvedByTheirPaths() {
        for (int size : List.of(1, 4_096, 4_097, Layout.SEGMENT, Layout.SEGMENT + 1, 3 * Layout.SEGMENT + 70_000)) {
            byte[] shard = random(size, size);
            List<byte[]> segments = cut(shard, Layout.SEGMENT);
            List<byte[]> chunks = cut(shard, ShardTree.CHUNK);
            ShardTree tree =
                    ShardTree.of(segments.stream().map(ShardTree::segment).toList());
            MerkleTree whole =
                    MerkleTree.of(chunks.stream().map(MerkleTree::leaf).toList());
            assertThat(tree.root()).isEqualTo(whole.root());
            for (int i = 0; i < segments.size(); i++) {
                Hash node = ShardTree.segment(segments.get(i));
                assertThat(MerkleTree.includes(node, i, segments.size(), tree.path(i), tree.root()))
                        .isTrue();
                assertThat(MerkleTree.includes(node, i + 1, segments.size(), tree.path(i), tree.root()))
                        .isFalse();
            }
            for (int i = 0; i < chunks.size(); i++) {
                List<Hash> path = tree.path(i, segments.get(ShardTree.segmentOf(i)));
                assertThat(path).isEqualTo(whole.path(i));
                assertThat(MerkleTree.includes(MerkleTree.leaf(chunks.get(i)), i, chunks.size(), path, tree.root()))
                        .isTrue();
            }
        }
    }

    private static List<byte[]> cut(byte[] bytes, int length) {
        List<byte[]> parts = new ArrayList<>();
        for (int from = 0; from < bytes.length; from += length) {
            parts.add(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + length)));
        }
        return parts;
    }

    @Test
    void stor04AManifestProvesItsOwnSegmentsAndNoOthers() {
        var policy = new Policy(2, 1);
        byte[] content = random(1, 900_000);
        var layout = new Layout(content.length, policy);
        var code = new StripeCode(layout.policy());
        byte[][] first = code.segments(Arrays.copyOf(content, layout.bytesIn(0)));
        byte[][] second = code.segments(Arrays.copyOfRange(content, (int) layout.start(1), content.length));
        List<ShardTree> trees = IntStream.range(0, 3)
                .mapToObj(i -> ShardTree.of(List.of(ShardTree.segment(first[i]), ShardTree.segment(second[i]))))
                .toList();
        var manifest = new Manifest(
                BlobId.of(content),
                layout.size(),
                layout,
                trees.stream().map(ShardTree::root).toList(),
                List.of(),
                Zones.ANY);
        assertThat(manifest.proves(2, 1, second[2], trees.get(2).path(1))).isTrue();
        assertThat(manifest.proves(1, 1, second[2], trees.get(2).path(1))).isFalse();
        assertThat(manifest.proves(2, 0, second[2], trees.get(2).path(1))).isFalse();
        second[2][7]++;
        assertThat(manifest.proves(2, 1, second[2], trees.get(2).path(1))).isFalse();
    }

    /** Whoever signs for a blob of that size could have readers fail in ways that nobody expects. */
    @Test
    void stor04Stor14NoManifestSaysThatAnAbsurdSizeWasPacked() {
        var packed = new Layout(8_192, new Policy(2, 1));
        List<Hash> shards = List.of(Hash.digest("a"), Hash.digest("b"), Hash.digest("c"));
        assertThat(new Manifest(BlobId.of(new byte[1]), 1 << 20, packed, shards, List.of(), Zones.ANY).isPacked())
                .isTrue();
        for (long size : new long[] {Long.MAX_VALUE, Long.MAX_VALUE - Packing.PART, 1L << 41, 8_191}) {
            assertThatThrownBy(() -> new Manifest(BlobId.of(new byte[1]), size, packed, shards, List.of(), Zones.ANY))
                    .as("%d bytes", size)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static Candidate candidate(Random random, String owner, String zone) {
        return new Candidate(
                new Storer(new OverlayId(random.nextLong(), random.nextLong()), Hash.digest(owner), zone),
                Amount.ofTokens(1 + random.nextInt(3)),
                random.nextInt(4));
    }

    /** Who keeps which shard of a blob, if all of these are asked. */
    private static List<Storer> keepers(BlobId blob, Policy policy, List<Candidate> nodes) {
        var placement = Placement.beside(policy, List.of());
        List<Storer> keepers = new ArrayList<>();
        for (int shard = 0; shard < policy.shards(); shard++) {
            Storer best =
                    placement.best(Manifest.keyOf(blob, policy, shard), nodes).orElseThrow();
            placement.keeps(best);
            keepers.add(best);
        }
        return keepers;
    }

    @Test
    void stor06NoZoneHasMoreShardsThanMayBeLostIfThereAreEnoughZones() {
        var random = new Random(10);
        for (int trial = 0; trial < 300; trial++) {
            var policy = new Policy(2 + random.nextInt(9), 1 + random.nextInt(4));
            int zones = 1 + random.nextInt(2 * policy.shards());
            List<Candidate> nodes = IntStream.range(0, zones * policy.shards())
                    .mapToObj(i -> candidate(random, "owner " + i, "zone " + i % zones))
                    .toList();
            Map<String, Integer> byZone = new HashMap<>();
            keepers(BlobId.of(new byte[] {(byte) trial}), policy, nodes)
                    .forEach(keeper -> byZone.merge(keeper.zone(), 1, Integer::sum));
            int even = (policy.shards() + zones - 1) / zones;
            assertThat(byZone.values())
                    .as("%s over %d zones", policy, zones)
                    .allMatch(count -> count <= Math.max(policy.parity(), even));
        }
    }

    private static List<Candidate> nearest(OverlayId key, List<Candidate> nodes, int count) {
        return nodes.stream()
                .sorted(Comparator.comparing(node -> node.storer().id().distance(key)))
                .limit(count)
                .toList();
    }

    @Test
    void stor06OfTheNearestAReliableNodeIsTakenAndThenTheCheapest() {
        var random = new Random(11);
        OverlayId key = new OverlayId(5, 5);
        for (int trial = 0; trial < 1_000; trial++) {
            List<Candidate> nodes = IntStream.range(0, 1 + random.nextInt(20))
                    .mapToObj(i -> candidate(random, "owner " + i, ""))
                    .toList();
            Storer best = Placement.beside(Policy.TWO_COPIES, List.of())
                    .best(key, nodes)
                    .orElseThrow();
            List<Candidate> near = nearest(key, nodes, 4);
            Candidate taken = near.stream()
                    .filter(node -> node.storer().equals(best))
                    .findFirst()
                    .orElseThrow();
            boolean reliable = taken.silences() <= 1;
            assertThat(near).as("trial %d", trial).allSatisfy(other -> {
                if (other.silences() <= 1) {
                    assertThat(reliable).isTrue();
                }
                if (other.silences() <= 1 == reliable) {
                    assertThat(taken.price()).isLessThanOrEqualTo(other.price());
                }
            });
        }
    }

    /** Those who look for a shard ask as many nodes near its key as were candidates for it. */
    @Test
    void stor05AShardIsFoundAgainAlsoWhenNodesHaveComeSince() {
        var random = new Random(12);
        for (int trial = 0; trial < 100; trial++) {
            var policy = new Policy(10, 4);
            BlobId blob = BlobId.of(new byte[] {(byte) trial});
            List<Candidate> nodes = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                nodes.add(candidate(random, "owner " + i, "zone " + i % 5));
            }
            var placement = Placement.beside(policy, List.of());
            List<Storer> keepers = new ArrayList<>();
            for (int shard = 0; shard < policy.shards(); shard++) {
                OverlayId key = Manifest.keyOf(blob, policy, shard);
                Storer best = placement
                        .best(key, nearest(key, nodes, Placement.candidates(policy)))
                        .orElseThrow();
                placement.keeps(best);
                keepers.add(best);
            }
            for (int i = 0; i < 40; i++) {
                nodes.add(candidate(random, "newcomer " + i, ""));
            }
            for (int shard = 0; shard < policy.shards(); shard++) {
                assertThat(nearest(Manifest.keyOf(blob, policy, shard), nodes, Placement.candidates(policy)))
                        .as("shard %d in trial %d", shard, trial)
                        .extracting(Candidate::storer)
                        .contains(keepers.get(shard));
            }
        }
    }

    @Test
    void stor05Stor06ShardsGoToManyOwners() {
        var random = new Random(9);
        for (int trial = 0; trial < 300; trial++) {
            var policy = new Policy(2 + random.nextInt(9), 1 + random.nextInt(4));
            int owners = 1 + random.nextInt(20);
            int zones = 1 + random.nextInt(6);
            List<Candidate> nodes = IntStream.range(0, 1 + random.nextInt(40))
                    .mapToObj(
                            i -> candidate(random, "owner " + random.nextInt(owners), "zone " + random.nextInt(zones)))
                    .toList();
            List<Storer> keepers = keepers(BlobId.of(new byte[] {(byte) trial}), policy, nodes);
            Map<Hash, Integer> byOwner = new HashMap<>();
            keepers.forEach(keeper -> byOwner.merge(keeper.owner(), 1, Integer::sum));
            long there =
                    nodes.stream().map(node -> node.storer().owner()).distinct().count();
            int most = (int) ((policy.shards() + there - 1) / there);
            assertThat(byOwner.values()).as("trial %d", trial).allMatch(count -> count <= most);

            int survives = Placement.survivable(
                    policy, keepers.stream().map(Storer::owner).toList());
            List<Integer> sorted =
                    byOwner.values().stream().sorted((a, b) -> b - a).toList();
            int lost = sorted.stream().limit(survives).mapToInt(count -> count).sum();
            assertThat(policy.shards() - lost).isGreaterThanOrEqualTo(policy.data());
            if (survives < sorted.size()) {
                assertThat(policy.shards() - lost - sorted.get(survives)).isLessThan(policy.data());
            }
        }
    }

    @Test
    void stor11WhatNobodyHasProlongedIsKeptForOneMoreDay() {
        var claim = new Claim(
                Ed25519Key.ofSeed(Hash.digest("ada").toArray()).identity(),
                Optional.empty(),
                BlobId.of(new byte[1]),
                1,
                Optional.of(Policy.TWO_COPIES),
                1_000,
                Optional.empty(),
                0,
                Bytes.EMPTY,
                List.of(),
                Zones.ANY,
                false);
        assertThat(claim.endedBy(1_000)).isTrue();
        assertThat(claim.isForgottenBy(999 + Claim.GRACE_MILLIS)).isFalse();
        assertThat(claim.isForgottenBy(1_000 + Claim.GRACE_MILLIS)).isTrue();
    }

    @Test
    void blob08WhatWasTakenComesBackInADay() {
        long day = 24L * 3600 * 1000;
        long perDay = Allowance.ofDay(Amount.parseTokens("2.5"), 1_000);
        assertThat(perDay).isEqualTo(2_500);
        Allowance taken = Allowance.NONE.take(2_500, perDay, day).orElseThrow();
        assertThat(taken.take(1, perDay, day)).isEmpty();
        assertThat(taken.left(perDay, day + day / 2)).isEqualTo(1_250);
        assertThat(taken.take(1_250, perDay, day + day / 2).orElseThrow().left(perDay, day + day / 2))
                .isZero();
        assertThat(taken.left(perDay, 9 * day)).isEqualTo(2_500);
        assertThat(Allowance.NONE.take(1, 0, day)).as("who has nothing").isEmpty();
    }

    /** Of {@code hello world}, from Python's hashlib and base64. */
    @Test
    void blob09ACidIsThatOfOneRawBlock() {
        BlobId hello = BlobId.of("hello world".getBytes(StandardCharsets.UTF_8));
        assertThat(Cid.of(hello)).isEqualTo("bafkreifzjut3te2nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e");
        var random = new Random(2);
        for (int i = 0; i < 200; i++) {
            BlobId id = BlobId.of(random(random.nextLong(), 9));
            assertThat(Cid.parse(Cid.of(id))).isEqualTo(id);
        }
    }
}
