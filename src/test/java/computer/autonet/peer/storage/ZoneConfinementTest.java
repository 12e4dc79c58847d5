package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.BOB;
import static computer.autonet.peer.storage.Storers.NETWORK;
import static computer.autonet.peer.storage.Storers.content;
import static computer.autonet.peer.storage.Storers.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.blob.ReadBlobs;
import computer.autonet.adapter.blob.RecordFolder;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.codec.Ids;
import computer.autonet.codec.Statement;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.peer.overlay.NodeException;
import computer.autonet.peer.storage.Storers.Storer;
import computer.autonet.port.storage.Storage;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.LeafSet;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Release;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.testkit.HeldBlobs;
import computer.autonet.testkit.Patience;
import computer.autonet.v1.FindHeld;
import computer.autonet.v1.Held;
import computer.autonet.v1.KeepBlob;
import computer.autonet.v1.OfferShard;
import computer.autonet.v1.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blobs that their owners confine to zones. {@code ConfinedBlobsTest} has whole nodes and the command line. */
class ZoneConfinementTest {
    private static final Zones AB = Zones.of("a", "b");
    private static final byte[] FILE = content(600_000);
    private static final BlobId ID = BlobId.of(FILE);

    /** Each statement is later than the one before. */
    private final AtomicLong now = new AtomicLong(System.currentTimeMillis());

    @TempDir
    Path folder;

    /** One node for each letter, in the zone of that name. */
    private Storers network(String zones) throws IOException {
        var net = new Storers(folder, 0);
        for (int node = 0; node < zones.length(); node++) {
            net.start(node, zones.substring(node, node + 1));
        }
        net.awaitAllKnown();
        return net;
    }

    private Claim claim(Ed25519Key owner, byte[] content, String policy, Zones zones) {
        Wish wish = Wish.spread(
                        BlobId.of(content), content.length, Policy.parse(policy).orElseThrow(), now.get() + 3_600_000)
                .confinedTo(zones);
        Bytes signed = StorageCodec.sign(owner, NETWORK, wish, now.incrementAndGet());
        return ((Read.Valid<Claim>) StorageCodec.claim(signed, NETWORK)).value();
    }

    private void release(Storers net, Ed25519Key owner) throws IOException {
        done(storage(net, 0).release(StorageCodec.signRelease(owner, NETWORK, ID, now.incrementAndGet())));
    }

    private static Storage storage(Storers net, int node) {
        return net.all.get(node).peer().storage();
    }

    /** Fragments on the disks of a zone, finished or not. */
    private static long filesIn(Storers net, String zone) throws IOException {
        long count = 0;
        for (Storer node : net.all) {
            if (node.overlay().card().zone().equals(zone)) {
                try (Stream<Path> files = Files.walk(node.folder().resolve("shards"))) {
                    count += files.filter(Files::isRegularFile).count();
                }
            }
        }
        return count;
    }

    private static void maintain(Storers net) throws Exception {
        done(storage(net, 0).repair(ID));
        for (Storer node : net.all) {
            node.peer().replicate(List.copyOf(net.all));
        }
        net.sweep();
    }

    private static int degraded(Storers net) {
        return net.all.stream()
                .mapToInt(node -> node.peer().degradedConfinedBlobs())
                .sum();
    }

    @Test
    void stor22Stor24RepairRebalancingAndHandOverStayInTheZonesAndReportWhatTheyCannotRestore() throws Exception {
        try (var net = network("ccab")) {
            net.put(0, claim(ADA, FILE, "1+1", AB), FILE);
            maintain(net);
            assertThat(degraded(net)).isZero();

            net.kill(net.all.get(3));
            net.awaitAllKnown();
            maintain(net);
            assertThat(net.all.get(2).peer().handOver(Duration.ofSeconds(20)))
                    .as("the last copy has nowhere to go")
                    .isEqualTo(1);
            assertThat(degraded(net)).isEqualTo(1);
            assertThat(filesIn(net, "c")).isZero();
            assertThat(net.get(0, ID)).isEqualTo(FILE);

            Storer added = net.start(4, "b");
            net.awaitAllKnown();
            maintain(net);
            assertThat(added.shards()).hasSize(1);
            assertThat(degraded(net)).isZero();
            assertThat(filesIn(net, "c")).isZero();
        }
    }

    @Test
    void stor22AnInterruptedUploadLeavesNothingOutsideAndResumesOnlyForTheSameZones() throws Exception {
        byte[] large = content(3_000_000);
        try (var net = network("ccaab");
                var first = new SubmissionPublisher<byte[]>();
                var rest = new SubmissionPublisher<byte[]>()) {
            var unused = net.sending(0, claim(ADA, large, "2+1", AB), large, 0, 2_000_000, first);
            Patience.await("the first part", 20, () -> storage(net, 0).received(BlobId.of(large)) == 2_000_000);
            assertThat(filesIn(net, "a") + filesIn(net, "b")).isEqualTo(3);
            assertThat(filesIn(net, "c")).isZero();

            assertThatThrownBy(() -> done(storage(net, 0).put(claim(ADA, large, "2+1", Zones.ANY), 2_000_000, rest)))
                    .hasMessageContaining("no partial upload");
            done(net.sending(0, claim(ADA, large, "2+1", AB), large, 2_000_000, large.length, rest));
            assertThat(net.get(1, BlobId.of(large))).isEqualTo(large);
            assertThat(filesIn(net, "c")).isZero();
        }
    }

    @Test
    void stor23APutThatDoesNotFitIsRefusedBeforeItsBytesAreRead() throws Exception {
        try (var net = network("ccaab")) {
            assertThatThrownBy(() -> refuse(net, claim(ADA, FILE, "4+1", AB)))
                    .hasMessage("ZONES_TOO_SMALL: policy 4+1 needs 5 nodes, and 3 in zones a, b can take a fragment, so"
                            + " policy 2+1 would fit (nodes with room by zone: a has 2, b has 1, c has 2)");
            assertThatThrownBy(() -> refuse(net, claim(ADA, FILE, "1+1", Zones.of("b"))))
                    .hasMessageContaining("no policy fits");
            assertThatThrownBy(() -> refuse(net, claim(ADA, FILE, "1+1", Zones.of("a", "B"))))
                    .hasMessageStartingWith("UNKNOWN_ZONE: no node is in zone 'B'")
                    .hasMessageContaining("a has 2, b has 1, c has 2");
        }
    }

    private static void refuse(Storers net, Claim claim) throws IOException {
        done(storage(net, 0).put(claim, 0, reader -> {
            throw new AssertionError("the bytes were requested");
        }));
    }

    @Test
    void stor23ANodeWithoutRoomForTheFragmentDoesNotCount() throws Exception {
        try (var net = new Storers(folder, 0, 800_000, (claim, bytes) -> CompletableFuture.completedFuture(null))) {
            net.start(0, "a");
            net.start(1, "a");
            net.start(2, "b");
            net.start(3, "b");
            net.awaitAllKnown();
            byte[] filler = content(700_000);
            net.put(0, claim(ADA, filler, "1+1", Zones.of("b")), filler);
            assertThatThrownBy(() -> refuse(net, claim(ADA, FILE, "2+1", AB)))
                    .hasMessageContainingAll("ZONES_TOO_SMALL", "policy 1+1 would fit", "bytes are taken");
            assertThat(filesIn(net, "a")).isZero();
        }
    }

    @Test
    void stor22ANodeOutsideTheZonesRefusesAFragmentItself() throws Exception {
        try (var net = network("ac")) {
            var offer = Question.newBuilder()
                    .setOfferShard(OfferShard.newBuilder()
                            .setKeep(Ids.bytes(claim(ADA, FILE, "1+1", AB).signed()))
                            .setTransfer(ByteString.copyFrom(new byte[16])))
                    .build();
            Card outside = net.all.get(1).overlay().card();
            assertThatThrownBy(() -> done(net.all.get(0).overlay().ask(outside, offer)))
                    .cause()
                    .isInstanceOfSatisfying(
                            NodeException.class, no -> assertThat(no.reason()).isEqualTo("OUTSIDE_ZONES"));
            assertThat(filesIn(net, "c")).isZero();
        }
    }

    /** The first release reads a claim only as a statement with the action KeepBlob, and only the field {@code blobs}. */
    @Test
    void stor21ANodeThatDoesNotKnowZonesCanNeitherAcceptNorFindAConfinedBlob() throws Exception {
        Claim confined = claim(ADA, FILE, "1+1", AB);
        assertThat(Statement.read(confined.signed(), NETWORK, "KeepBlob")).isInstanceOf(Statement.Refused.class);
        var plain = (Statement.Signed)
                Statement.read(claim(ADA, FILE, "1+1", Zones.ANY).signed(), NETWORK, "KeepBlob");
        KeepBlob body = KeepBlob.parseFrom(plain.body().toArray());
        assertThat(body.getZonesList()).isEmpty();

        KeepBlob withZones = body.toBuilder().addZones("a").build();
        assertThat(read("KeepBlobInZones", withZones)).isInstanceOf(Read.Valid.class);
        assertThat(List.of(
                        read("KeepBlob", withZones),
                        read("KeepBlobInZones", body),
                        read("KeepBlobInZones", body.toBuilder().addZones("").build()),
                        read(
                                "KeepBlobInZones",
                                withZones.toBuilder().clearData().clearParity().build())))
                .allMatch(Read.Refused.class::isInstance);

        try (var net = network("ab")) {
            net.put(0, confined, FILE);
            var find = Question.newBuilder()
                    .setFindHeld(FindHeld.newBuilder().setBlob(Ids.bytes(ID.hash())))
                    .build();
            var overlay = net.all.get(0).overlay();
            Held held = done(overlay.ask(overlay.card(), find)).getHeld();
            assertThat(held.getBlobsList()).isEmpty();
            assertThat(held.getConfinedList()).hasSize(1);
        }
    }

    private Read<Claim> read(String action, KeepBlob body) {
        return StorageCodec.claim(
                Statement.sign(ADA, NETWORK, action, Bytes.of(body.toByteArray()), now.get()), NETWORK);
    }

    @Test
    void stor21AStrangersClaimMovesNeitherAConfinedNorAnUnconfinedBlob() throws Exception {
        try (var net = network("ccab")) {
            net.put(0, claim(ADA, FILE, "1+1", AB), FILE);
            for (Zones other : List.of(Zones.ANY, Zones.of("c"), Zones.of("a", "b", "c"))) {
                assertThatThrownBy(() -> done(storage(net, 0).prolong(claim(BOB, FILE, "1+1", other))))
                        .hasMessageStartingWith("ABSENT");
            }
            done(storage(net, 0).prolong(claim(BOB, FILE, "1+1", AB)));
            release(net, ADA);
            net.kill(net.all.get(3));
            net.awaitAllKnown();
            maintain(net);
            assertThat(filesIn(net, "c"))
                    .as("only the stranger's claim is left")
                    .isZero();

            byte[] open = content(1_000);
            net.put(0, claim(ADA, open, "1+1", Zones.ANY), open);
            assertThatThrownBy(() -> done(storage(net, 0).prolong(claim(BOB, open, "1+1", Zones.of("c")))))
                    .hasMessageStartingWith("ABSENT");
        }
    }

    @Test
    void stor21FormsInDifferentZonesShareFragmentFilesAndEndSeparately() throws Exception {
        try (var net = network("aac")) {
            net.put(0, claim(ADA, FILE, "1+2", Zones.ANY), FILE);
            for (String policy : List.of("1+2", "2+1")) {
                net.put(0, claim(BOB, FILE, policy, Zones.of("a", "c")), FILE);
                assertThat(net.stat(2, ID)).hasSize(2);
                release(net, BOB);
            }
            net.put(0, claim(BOB, FILE, "1+1", Zones.of("a")), FILE);
            release(net, BOB);
            assertThat(net.stat(2, ID)).singleElement().satisfies(left -> {
                assertThat(left.manifest().zones()).isEqualTo(Zones.ANY);
                assertThat(left.keepers()).hasSize(3);
            });
            assertThat(net.all).allMatch(node -> node.shards().size() == 1);
            assertThat(net.get(2, ID)).isEqualTo(FILE);
        }
    }

    @Test
    void stor13ReleasedManifestsDoNotCrowdOutTheNextOne() throws Exception {
        var index = ShardIndex.open(new RecordFolder(folder), NETWORK);
        for (String zone : List.of("a", "b", "c", "d", "e", "f")) {
            Claim claim = claim(ADA, FILE, "1+1", Zones.of(zone));
            var manifest = new Manifest(
                    ID, FILE.length, claim.layout(), List.of(ID.hash(), ID.hash()), List.of(), claim.zones());
            index.note(manifest, claim);
            assertThat(index.find(manifest)).isPresent();
            Bytes signed = StorageCodec.signRelease(ADA, NETWORK, ID, now.incrementAndGet());
            index.release(((Read.Valid<Release>) StorageCodec.release(signed, NETWORK)).value());
        }
        assertThat(index.of(ID)).hasSize(4);
    }

    @Test
    void stor22AConfinedBlobIsNotCachedAndAnEarlierCachedCopyIsDeleted() throws Exception {
        try (var net = network("cab")) {
            var cache = ReadBlobs.open(folder.resolve("cache"), 1 << 24);
            var blobs = new AllBlobs(new HeldBlobs(), storage(net, 0), cache, ForkJoinPool.commonPool());
            net.put(0, claim(ADA, FILE, "1+1", Zones.ANY), FILE);
            assertThat(done(blobs.bytes(ID, FILE.length))).isEqualTo(FILE);
            done(blobs.sweepCache());
            assertThat(cache.has(ID)).isTrue();

            release(net, ADA);
            net.put(0, claim(ADA, FILE, "1+1", AB), FILE);
            done(blobs.sweepCache());
            assertThat(cache.has(ID)).isFalse();
            assertThat(done(blobs.bytes(ID, FILE.length))).isEqualTo(FILE);
            assertThat(cache.has(ID)).isFalse();
        }
    }

    @Test
    void stor22FragmentsOfAReleasedCopyDoNotMakeAConfinedBlobCacheable() throws Exception {
        try (var net = network("cccab")) {
            net.put(0, claim(ADA, FILE, "1+4", Zones.ANY), FILE);
            List.copyOf(net.all.subList(0, 3)).forEach(net::kill);
            net.awaitAllKnown();
            release(net, ADA);
            net.put(0, claim(ADA, FILE, "1+1", AB), FILE);
            for (int node = 0; node < 3; node++) {
                assertThat(net.start(node, "c").shards())
                        .as("it missed the release")
                        .hasSize(1);
            }
            net.awaitAllKnown();

            var cache = ReadBlobs.open(folder.resolve("cache"), 1 << 24);
            var blobs = new AllBlobs(new HeldBlobs(), storage(net, 2), cache, ForkJoinPool.commonPool());
            assertThat(done(blobs.bytes(ID, FILE.length))).isEqualTo(FILE);
            assertThat(cache.has(ID)).isFalse();
        }
    }

    @Test
    void stor24ANodeThatRestartsInAnotherZoneDeletesItsFragmentOnceTheZonesHaveIt() throws Exception {
        try (var net = network("cab")) {
            net.put(0, claim(ADA, FILE, "1+1", AB), FILE);
            net.kill(net.all.get(2));
            net.awaitAllKnown();
            Storer moved = net.start(2, "c");
            net.awaitAllKnown();
            maintain(net);
            assertThat(moved.shards()).as("no node can take it over").hasSize(1);
            assertThat(moved.peer().degradedConfinedBlobs()).isEqualTo(1);

            net.start(3, "b");
            net.awaitAllKnown();
            maintain(net);
            assertThat(filesIn(net, "c")).isZero();
            assertThat(degraded(net)).isZero();
            assertThat(net.stat(0, ID).get(0).keepers())
                    .extracting(StoredBlob.Keeper::zone)
                    .containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void stor21ANodeThatWasOfflineDeletesItsFragmentOfTheEarlierUnconfinedCopy() throws Exception {
        try (var net = network("cab")) {
            net.put(0, claim(ADA, FILE, "2+1", Zones.ANY), FILE);
            net.kill(net.all.get(0));
            net.awaitAllKnown();
            release(net, ADA);
            net.put(0, claim(ADA, FILE, "1+1", AB), FILE);

            Storer back = net.start(0, "c");
            net.awaitAllKnown();
            assertThat(back.shards()).hasSize(1);
            back.peer().replicate("back");
            assertThat(back.shards()).isEmpty();
            assertThat(net.get(2, ID)).isEqualTo(FILE);
        }
    }

    @Test
    void over17ThreeNodesOfAZoneAreFoundAmongForty() throws Exception {
        int count = 40;
        try (var net = new Storers(folder, 0)) {
            for (int node = 0; node < count; node++) {
                net.start(node, node < count - 3 ? "c" : "a");
            }
            Patience.await("each node knows its neighbours on the ring", 60, () -> hasCompleteLeafSets(net));
            assertThat(net.all.get(0).overlay().surroundings().all()).hasSizeLessThan(count);

            StoredBlob stored = net.put(0, claim(ADA, FILE, "2+1", Zones.of("a")), FILE);
            assertThat(stored.keepers()).extracting(StoredBlob.Keeper::node).doesNotHaveDuplicates();
            assertThat(filesIn(net, "a")).isEqualTo(3);
            assertThat(filesIn(net, "c")).isZero();
            assertThat(net.get(1, ID)).isEqualTo(FILE);
            assertThat(done(storage(net, 1).zones())).containsEntry("a", 3).containsEntry("c", count - 3);
        }
    }

    private static boolean hasCompleteLeafSets(Storers net) {
        List<OverlayId> ids =
                net.all.stream().map(node -> node.overlay().card().id()).toList();
        return net.all.stream().allMatch(node -> {
            LeafSet has = node.overlay().surroundings().known().leaves();
            List<OverlayId> others =
                    ids.stream().filter(id -> !id.equals(has.self())).toList();
            return has.equals(LeafSet.of(has.self(), others));
        });
    }
}
