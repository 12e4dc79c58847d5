package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.BOB;
import static computer.autonet.peer.storage.Storers.claim;
import static computer.autonet.peer.storage.Storers.content;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.blob.ReadBlobs;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.codec.StorageCodec;
import computer.autonet.peer.storage.Storers.Storer;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.storage.Storage;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Packing;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.testkit.HeldBlobs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.Collectors;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blobs that are spread over real nodes with real disks. */
class DispersalTest {
    @TempDir
    Path folder;

    private static void assertReason(Reason reason, org.assertj.core.api.ThrowableAssert.ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        BlobException.class,
                        no -> assertThat(no.reason()).as(no.getMessage()).isEqualTo(reason));
    }

    private static Set<Integer> shards(StoredBlob stored) {
        return stored.keepers().stream().map(StoredBlob.Keeper::shard).collect(Collectors.toSet());
    }

    private static Set<OverlayId> nodes(StoredBlob stored) {
        return stored.keepers().stream().map(StoredBlob.Keeper::node).collect(Collectors.toSet());
    }

    @Test
    void stor06Stor08FourteenNodesLoseAnyFourAndNotAFifthAndAreWholeAgainWhenTheyReturn() throws IOException {
        try (var net = new Storers(folder, 14)) {
            byte[] content = content(5_000_000);
            BlobId id = BlobId.of(content);
            StoredBlob stored = net.put(0, claim(ADA, content, "10+4"), content);
            assertThat(shards(stored)).hasSize(14);
            assertThat(nodes(stored)).as("each on a node of its own").hasSize(14);
            assertThat(stored.survives()).isGreaterThanOrEqualTo(4);

            // On a busy machine a node may answer too late, and a second one then has a copy of its shard.
            List<Storer> sole =
                    stored.keepers().stream().collect(Collectors.groupingBy(StoredBlob.Keeper::shard)).values().stream()
                            .filter(copies -> copies.size() == 1)
                            .map(copies -> net.at(copies.get(0).address()))
                            .toList();
            List<Storer> victims = sole.subList(0, 4);
            victims.forEach(net::kill);
            assertThat(net.get(5, id)).isEqualTo(content);
            net.kill(sole.get(4));
            assertReason(Reason.TOO_FEW_SHARDS, () -> net.get(3, id));

            for (Storer victim : victims) {
                net.start(victim.number());
            }
            net.awaitAllKnown();
            net.sweep();
            assertThat(net.stat(0, id))
                    .singleElement()
                    .satisfies(whole -> assertThat(shards(whole)).hasSize(14));
            assertThat(net.get(6, id)).isEqualTo(content);
        }
    }

    /** Each of them once; it is there again before the next one ends. */
    @Test
    void stor01Stor08AnyOneOfFiveNodesMayEndDuringAPutOrAGet() throws IOException {
        try (var net = new Storers(folder, 5)) {
            byte[] kept = content(8_000_001);
            net.put(0, claim(ADA, kept, "4+1"), kept);
            for (int turn = 0; turn < 5; turn++) {
                Storer victim = net.all.get(0);
                net.wire.afterMoving(2_000_000, () -> net.kill(victim));
                assertThat(net.get(1, BlobId.of(kept)))
                        .as("read while node %d ended", victim.number())
                        .isEqualTo(kept);
                assertThat(net.all).doesNotContain(victim);
                net.start(victim.number());
                net.awaitAllKnown();
            }
            for (int turn = 0; turn < 5; turn++) {
                byte[] content = content(4_000_000 + turn);
                Storer victim = net.all.get(0);
                StoredBlob stored =
                        Storers.done(net.sending(1, claim(ADA, content, "4+1"), content, () -> net.kill(victim)));
                assertThat(shards(stored)).as("the lost one was made anew").hasSize(5);
                assertThat(net.get(2, BlobId.of(content)))
                        .as("put while node %d ended", victim.number())
                        .isEqualTo(content);
                net.start(victim.number());
                net.awaitAllKnown();
            }
        }
    }

    private static void awaitReceived(Storers net, BlobId id, long bytes) {
        net.kit.createTestProbe().awaitAssert(Duration.ofSeconds(60), () -> {
            assertThat(net.all.get(0).peer().storage().received(id)).isEqualTo(bytes);
            return null;
        });
    }

    /** One sender is gone, and the node knows it; the next one is, too, and it does not. */
    @Test
    void stor17APutThatWasCutOffGoesOnWhereItWas() throws IOException {
        try (var net = new Storers(folder, 4)) {
            byte[] content = content(7_000_001);
            BlobId id = BlobId.of(content);
            Claim claim = claim(ADA, content, "2+1");
            var cut = new SubmissionPublisher<byte[]>();
            CompletionStage<StoredBlob> first = net.sending(0, claim, content, 0, 3_000_000, cut);
            awaitReceived(net, id, 3_000_000);
            cut.closeExceptionally(new IOException("the sender is gone"));
            assertThatThrownBy(() -> Storers.done(first)).hasStackTraceContaining("the sender is gone");
            awaitReceived(net, id, 3_000_000);
            assertReason(
                    Reason.ABSENT,
                    () -> Storers.done(net.sending(
                            0, claim(BOB, content, "2+1"), content, 5, 6, new SubmissionPublisher<byte[]>())));

            CompletionStage<StoredBlob> second =
                    net.sending(0, claim, content, 3_000_000, 5_000_000, new SubmissionPublisher<byte[]>());
            awaitReceived(net, id, 5_000_000);
            Claim later = claim(ADA, content, "2+1", System.currentTimeMillis() + 7_200_000);
            StoredBlob stored = Storers.done(
                    net.sending(0, later, content, 4_900_000, content.length, new SubmissionPublisher<byte[]>()));
            assertThat(stored.claims()).containsExactly(later);
            assertThat(shards(stored)).hasSize(3);
            assertReason(Reason.NOT_AS_CLAIMED, () -> Storers.done(second));
            assertThat(net.get(2, id)).isEqualTo(content);
            awaitReceived(net, id, 0);
        }
    }

    @Test
    void stor02AnyPartIsReadWithoutTheRestAndAnySizeComesBack() throws IOException {
        try (var net = new Storers(folder, 3)) {
            for (int size : List.of(0, 1, 5, 4_096, 262_144, 524_289, 1_300_000)) {
                for (String policy : List.of("1+1", "2+1", "4+2")) {
                    byte[] content = content(size);
                    StoredBlob stored = net.put(size % 3, claim(ADA, content, policy), content);
                    assertThat(net.get(1, BlobId.of(content)))
                            .as("%d bytes as %s", size, policy)
                            .isEqualTo(content);
                    assertThat(net.get(2, BlobId.of(content), size / 2))
                            .isEqualTo(Arrays.copyOfRange(content, size / 2, size));
                    assertThat(stored.survives()).as(policy).isEqualTo(1);
                }
            }
        }
    }

    @Test
    void stor09AFlippedBitIsFoundMadeAnewAndNeverServed() throws IOException {
        try (var net = new Storers(folder, 5)) {
            byte[] content = content(3_000_000);
            BlobId id = BlobId.of(content);
            net.put(0, claim(ADA, content, "3+1"), content);
            Path file = net.all.stream()
                    .flatMap(storer -> storer.shards().stream())
                    .findFirst()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 4;
            Files.write(file, bytes);
            assertThat(net.get(2, id)).isEqualTo(content);

            net.sweep();
            net.sweep();
            StoredBlob whole = net.stat(1, id).get(0);
            assertThat(whole.keepers().stream().map(StoredBlob.Keeper::shard).distinct())
                    .hasSize(4);
            assertThat(net.get(3, id)).isEqualTo(content);
            assertThat(file)
                    .as("made anew here or elsewhere")
                    .satisfiesAnyOf(
                            there -> assertThat(there).doesNotExist(),
                            there -> assertThat(Files.readAllBytes(there)).isNotEqualTo(bytes));
        }
    }

    @Test
    void stor09ShardsAreReadNoFasterThanTheOperatorSays() {
        assertThat(Scrubber.restMillis(100_000_000, 20_000_000)).isEqualTo(5_000);
        assertThat(Scrubber.restMillis(0, 0)).isZero();
    }

    @Test
    void audit16AFileWithoutHoldersStaysClaimedUntilItIsReleased() throws IOException {
        try (var net = new Storers(folder, 4)) {
            byte[] content = content(1_000);
            BlobId id = BlobId.of(content);
            net.put(0, claim(ADA, content, "1+1"), content)
                    .keepers()
                    .forEach(keeper -> net.kill(net.at(keeper.address())));
            var storage = net.all.get(0).peer().storage();
            assertThat(Storers.done(storage.list(ADA.identity()))).isEmpty();
            assertThat(Storers.done(storage.isClaimed(id, ""))).isTrue();

            Storers.done(storage.release(
                    StorageCodec.signRelease(ADA, Storers.NETWORK, id, System.currentTimeMillis() + 1)));
            assertThat(Storers.done(storage.isClaimed(id, ""))).isFalse();
        }
    }

    @Test
    void stor10Stor11WhatItsOwnersReleaseIsDeletedAlsoWhereANodeWasAway() throws IOException {
        try (var net = new Storers(folder, 4)) {
            byte[] content = content(700_000);
            BlobId id = BlobId.of(content);
            net.put(0, claim(ADA, content, "2+1"), content);
            net.put(1, claim(BOB, content, "2+1"), content);
            assertThat(net.stat(2, id))
                    .singleElement()
                    .satisfies(stored -> assertThat(stored.claims())
                            .extracting(Claim::owner)
                            .containsExactlyInAnyOrder(ADA.identity(), BOB.identity()));
            assertThat(Storers.done(net.all.get(3).peer().storage().list(BOB.identity())))
                    .hasSize(1);

            Storers.done(net.all
                    .get(0)
                    .peer()
                    .storage()
                    .release(StorageCodec.signRelease(ADA, Storers.NETWORK, id, System.currentTimeMillis())));
            assertThat(net.get(3, id)).as("Bob still wants it").isEqualTo(content);

            Storer away = net.all.stream()
                    .filter(storer -> !storer.shards().isEmpty())
                    .findFirst()
                    .orElseThrow();
            int number = Integer.parseInt(away.folder().getFileName().toString().substring(5));
            net.kill(away);
            var later = StorageCodec.signRelease(BOB, Storers.NETWORK, id, System.currentTimeMillis());
            Storers.done(net.all.get(1).peer().storage().release(later));
            assertThat(net.stat(2, id)).isEmpty();
            Storer back = net.start(number);
            net.awaitAllKnown();
            assertThat(back.shards()).isNotEmpty();
            net.sweep();
            net.sweep();
            assertThat(net.all.stream().flatMap(storer -> storer.shards().stream()))
                    .isEmpty();
        }
    }

    @Test
    void stor06WhoAsksForAFortuneKeepsNothingWhileOthersHaveRoom() throws IOException {
        try (var net = new Storers(folder, 4)) {
            net.price = Amount.ofTokens(1_000);
            OverlayId dear = net.start(4).overlay().card().id();
            net.awaitAllKnown();
            for (int size = 1; size <= 20; size++) {
                byte[] content = content(size);
                assertThat(nodes(net.put(size % 5, claim(ADA, content, "2+1"), content)))
                        .hasSize(3)
                        .doesNotContain(dear);
            }
            byte[] content = content(5_000);
            assertThat(nodes(net.put(0, claim(ADA, content, "4+1"), content)))
                    .as("all are needed")
                    .contains(dear);
        }
    }

    @Test
    void stor07Blob07NobodyKeepsWhatIsNotSignedForOrHasNoRoomOrNoQuota() throws IOException {
        byte[] content = content(900_000);
        try (var net = new Storers(
                folder,
                3,
                1_000_000,
                (owners, bytes) -> owners.owner().equals(BOB.identity())
                        ? CompletableFuture.failedFuture(new BlobException(Reason.NO_QUOTA, "nothing at stake"))
                        : CompletableFuture.completedFuture(null))) {
            Claim claim = claim(ADA, content, "2+1");
            assertReason(Reason.NOT_AS_CLAIMED, () -> net.put(0, claim, content(899_999)));
            assertReason(Reason.NOT_AS_CLAIMED, () -> net.put(0, claim, Arrays.copyOf(content, 900_001)));
            byte[] other = content.clone();
            other[5]++;
            assertReason(Reason.NOT_AS_CLAIMED, () -> net.put(0, claim, other));
            assertThatThrownBy(() -> net.put(0, claim(BOB, content, "2+1"), content))
                    .as("room is not what Bob lacks")
                    .hasMessageStartingWith("NO_QUOTA: nodes accept 0 of the 2 fragments")
                    .hasMessageEndingWith("needs at least (nothing at stake)");
            byte[] large = content(9_000_000);
            assertThatThrownBy(() -> net.put(0, claim(ADA, large, "2+1"), large))
                    .hasMessageStartingWith("NO_ROOM: nodes accept 0 of the 2 fragments")
                    .hasMessageEndingWith("needs at least (0 of 1000000 bytes are taken)");
            assertThat(new ArrayList<>(net.stat(0, BlobId.of(content)))).isEmpty();
        }
    }

    @Test
    void stor08ANodeWhoseDiskFailsIsPassedOver() throws IOException {
        try (var net = new Storers(folder, 3)) {
            Path disk = net.all.get(0).folder().resolve("shards");
            Files.delete(disk.resolve("incoming"));
            Files.delete(disk);
            Files.writeString(disk, "no folder any more");
            byte[] content = content(400_000);
            StoredBlob stored = net.put(0, claim(ADA, content, "1+1"), content);
            assertThat(nodes(stored))
                    .hasSize(2)
                    .doesNotContain(net.all.get(0).overlay().card().id());
            assertThat(net.get(0, BlobId.of(content))).isEqualTo(content);
        }
    }

    @Test
    void stor12ANodeThatStopsGivesItsShardsToOthersFirst() throws IOException {
        try (var net = new Storers(folder, 4)) {
            byte[] content = content(2_000_000);
            BlobId id = BlobId.of(content);
            net.put(0, claim(ADA, content, "2+1"), content);
            for (int leaving = 0; leaving < 2; leaving++) {
                Storer next = net.all.stream()
                        .filter(storer -> !storer.shards().isEmpty())
                        .findFirst()
                        .orElseThrow();
                assertThat(next.peer().handOver(Duration.ofSeconds(20))).isZero();
                net.kill(next);
                assertThat(net.stat(0, id).get(0).keepers().stream()
                                .map(StoredBlob.Keeper::shard)
                                .distinct())
                        .hasSize(3);
            }
            assertThat(net.get(1, id)).isEqualTo(content);
        }
    }

    /** The others have room for the small shard and not for the large one. */
    @Test
    void stor12ANodeThatStopsSaysHowManyShardsNobodyElseHas() throws IOException {
        try (var net = new Storers(folder, 3, 3_000_000, (claim, bytes) -> CompletableFuture.completedFuture(null))) {
            for (int size : List.of(4_000_000, 600_000)) {
                byte[] content = content(size);
                assertThat(nodes(net.put(0, claim(ADA, content, "2+1"), content)))
                        .hasSize(3);
            }
            int left = LoggingTestKit.warn("have no other keeper yet: 1;")
                    .expect(net.kit.system(), () -> net.all.get(2).peer().handOver(Duration.ofSeconds(20)));
            assertThat(left).isEqualTo(1);
        }
    }

    /** Of a model of fifty layers one is read: hardly more than its bytes travel. {@code -Dautonet.model-mib=1024} takes a large one. */
    @Test
    void stor02WhoeverReadsALayerMovesLittleMore() throws IOException {
        int layer = (Integer.getInteger("autonet.model-mib", 50) << 20) / 50;
        try (var net = new Storers(folder, 6)) {
            byte[] content = content(50 * layer);
            net.put(0, claim(ADA, content, "4+1"), content);
            long before = net.wire.movedBytes();
            Storers.Storer reader = net.all.stream()
                    .filter(storer -> storer.shards().isEmpty())
                    .findFirst()
                    .orElseThrow();
            try (var stream =
                    Storers.done(reader.peer().storage().get(BlobId.of(content), 20L * layer, layer)).stream()) {
                assertThat(stream.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, 20 * layer, 21 * layer));
            }
            long moved = net.wire.movedBytes() - before;
            System.out.println("for " + layer + " of " + content.length + " bytes " + moved + " moved");
            assertThat(moved).isLessThan(layer + layer / 2);
        }
    }

    private static byte[] text(int size) {
        var random = new Random(size);
        var text = new StringBuilder(size + 20);
        while (text.length() < size) {
            text.append("line ").append(random.nextInt(1_000_000)).append('\n');
        }
        return Arrays.copyOf(text.toString().getBytes(StandardCharsets.US_ASCII), size);
    }

    @Test
    void stor14WhatGetsSmallerIsPackedAndAnyPartOfItIsRead() throws IOException {
        try (var net = new Storers(folder, 3)) {
            for (int size : List.of(200_000, Packing.PART, 3 * Packing.PART + 17)) {
                byte[] text = text(size);
                BlobId id = BlobId.of(text);
                StoredBlob stored = net.put(size % 3, claim(ADA, text, "2+1"), text);
                assertThat(stored.manifest().size()).isEqualTo(size);
                assertThat(stored.manifest().layout().size())
                        .as("%d bytes", size)
                        .isLessThan(size * 2L / 3);
                assertThat(net.get(1, id)).isEqualTo(text);
                for (int from : List.of(1, size / 2, size - 1)) {
                    assertThat(net.get(2, id, from)).isEqualTo(Arrays.copyOfRange(text, from, size));
                }
                Path lost = net.all.get(0).shards().get(0);
                Files.delete(lost);
                assertThat(net.get(1, id)).as("without a shard").isEqualTo(text);
            }
            byte[] half = content(3 * Packing.PART);
            System.arraycopy(text(Packing.PART), 0, half, 0, Packing.PART);
            assertThat(net.put(0, claim(ADA, half, "2+1"), half).manifest().isPacked())
                    .isTrue();
            assertThat(net.get(1, BlobId.of(half))).isEqualTo(half);
        }
    }

    /** A node that takes a blob in gives others a kilobyte that would become many megabytes. */
    @Test
    void stor14ADecompressionBombIsRefused() throws IOException {
        try (var net = new Storers(folder, 2)) {
            byte[] bomb = new Zstandard().compress(new byte[20 * Packing.PART]);
            net.start(2, new Compression() {
                @Override
                public byte[] compress(byte[] plain) {
                    return bomb;
                }

                @Override
                public byte[] expand(byte[] compressed, int length) {
                    return compressed;
                }
            });
            byte[] text = text(2 * Packing.PART);
            assertThat(net.put(2, claim(ADA, text, "1+1"), text).manifest().isPacked())
                    .isTrue();
            assertReason(Reason.DAMAGED, () -> net.get(0, BlobId.of(text)));
            assertReason(Reason.DAMAGED, () -> net.get(1, BlobId.of(text), Packing.PART + 5));
        }
    }

    @Test
    void stor16WhatWasReadIsNotFetchedAgainUntilItsOwnerReleasesIt() throws IOException {
        try (var net = new Storers(folder, 4)) {
            byte[] content = content(2_000_000);
            BlobId id = BlobId.of(content);
            byte[] other = content(1_900_000);
            byte[] large = content(3_000_000);
            for (byte[] each : List.of(content, other, large)) {
                net.put(0, claim(ADA, each, "2+1"), each);
            }
            var cache = ReadBlobs.open(folder.resolve("cache"), 8_500_000);
            var blobs =
                    new AllBlobs(new HeldBlobs(), net.all.get(3).peer().storage(), cache, ForkJoinPool.commonPool());
            for (int turn = 0; turn < 2; turn++) {
                long before = net.wire.movedBytes();
                try (var stream = Storers.done(blobs.get(id)).stream()) {
                    assertThat(stream.readAllBytes()).isEqualTo(content);
                }
                assertThat(net.wire.movedBytes() - before < 100_000).isEqualTo(turn == 1);
            }
            try (var stream = Storers.done(blobs.getFrom(id, 1_999_999)).stream()) {
                assertThat(stream.readAllBytes()).containsExactly(content[1_999_999]);
            }
            assertThat(Storers.done(blobs.bytes(BlobId.of(large), large.length)))
                    .isEqualTo(large);
            assertThat(cache.has(BlobId.of(large)))
                    .as("too large a part of the room")
                    .isFalse();
            assertThatThrownBy(() -> Storers.done(blobs.get(BlobId.of(new byte[1]))))
                    .as("what the store of whole blobs says, which names whom it asked")
                    .hasStackTraceContaining("is not held");
            try (var stream = Storers.done(blobs.get(BlobId.of(other))).stream()) {
                stream.readNBytes(1_000_000);
            }
            assertThat(cache.has(BlobId.of(other))).as("half of it was read").isFalse();

            Storers.done(net.all
                    .get(0)
                    .peer()
                    .storage()
                    .release(StorageCodec.signRelease(ADA, Storers.NETWORK, id, System.currentTimeMillis())));
            assertReason(Reason.ABSENT, () -> Storers.done(blobs.get(id)));
            assertThat(cache.has(id)).isFalse();
        }
    }

    @Test
    void stor16WhatNobodyHasReadForLongestMakesRoom() throws IOException {
        var cache = ReadBlobs.open(folder, 4_000);
        for (int i = 0; i < 5; i++) {
            byte[] bytes = {(byte) i};
            byte[] each = Arrays.copyOf(bytes, 1_000);
            cache.keeping(BlobId.of(each), new Blobs.Content(1_000, new ByteArrayInputStream(each))).stream()
                    .readAllBytes();
            assertThat(cache.find(BlobId.of(Arrays.copyOf(new byte[1], 1_000)), 0))
                    .as("the first one is read all the time")
                    .isPresent();
        }
        assertThat(cache.has(BlobId.of(Arrays.copyOf(new byte[] {1}, 1_000)))).isFalse();
        assertThat(cache.has(BlobId.of(Arrays.copyOf(new byte[] {2}, 1_000)))).isTrue();
        assertThat(ReadBlobs.open(folder, 4_000).has(BlobId.of(Arrays.copyOf(new byte[] {2}, 1_000))))
                .isFalse();
    }

    private static byte[] read(ReadBlobs cache, BlobId id, int from, int count) throws IOException {
        try (var stream = cache.find(id, from).orElseThrow().stream()) {
            return stream.readNBytes(count);
        }
    }

    @Test
    void stor16OfAFileThatHasChangedNoWrongByteIsGiven() throws IOException {
        byte[] content = content(600_000);
        BlobId id = BlobId.of(content);
        Path file = folder.resolve(id.toString().substring(0, 2)).resolve(id.toString());
        var cache = ReadBlobs.open(folder, 4_000_000);
        for (int changed : List.of(0, 262_143, 262_144, 599_999)) {
            cache.keeping(id, new Blobs.Content(content.length, new ByteArrayInputStream(content))).stream()
                    .readAllBytes();
            assertThat(read(cache, id, 1, content.length)).isEqualTo(Arrays.copyOfRange(content, 1, content.length));
            byte[] bytes = content.clone();
            bytes[changed] ^= 16;
            Files.write(file, bytes);
            int elsewhere = (changed + 300_000) % content.length;
            assertThat(read(cache, id, elsewhere, 100))
                    .isEqualTo(Arrays.copyOfRange(content, elsewhere, elsewhere + 100));
            assertReason(Reason.DAMAGED, () -> read(cache, id, changed, 1));
            assertThat(cache.has(id)).as("byte %d has changed", changed).isFalse();
            assertThat(file).doesNotExist();
        }
    }

    @Test
    void stor15WhoeverHasSimilarBytesLearnsWhichPartsDiffer() throws IOException {
        try (var net = new Storers(folder, 4)) {
            byte[] base = content(2_500_000);
            byte[] next = base.clone();
            next[700_000]++;
            BlobId id = BlobId.of(next);
            net.put(0, claim(ADA, next, "4+1"), next);
            Storage.Outline outline =
                    Storers.done(net.all.get(1).peer().storage().outline(id));
            assertThat(outline.size()).isEqualTo(next.length);
            assertThat(outline.parts()).as("of two whole stripes").hasSize(8);
            for (int part = 0; part < 8; part++) {
                byte[] own = Arrays.copyOfRange(base, part * Layout.SEGMENT, (part + 1) * Layout.SEGMENT);
                assertThat(outline.parts().get(part).equals(ShardTree.segment(own)))
                        .as("part %d", part)
                        .isEqualTo(part != 2);
            }
        }
    }
}
