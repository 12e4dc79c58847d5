package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.LONG_HISTORY;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.PAYER;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.VALIDATORS;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.copy;
import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.machine;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Replica;
import computer.autonet.codec.Ids;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.engine.sync.SnapshotKeys;
import computer.autonet.engine.sync.SnapshotRecord;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.TimeMark;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.v1.CertifiedSnapshot;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Validators that join, restart and lag on one network, whose history the tests only extend. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StateSyncTest {
    private final CheckpointedNetwork network = new CheckpointedNetwork();
    private final MemorySnapshot early;

    StateSyncTest() {
        network.openAccounts(20);
        network.grow(2);
        early = copy(network.disk);
        network.grow(LONG_HISTORY + 10);
    }

    private static SnapshotDatabase database(Path folder) {
        return new SnapshotDatabase(folder.resolve("certified"));
    }

    private boolean downloads(MeteredGateway gateway, SnapshotStore into) {
        return new SnapshotDownload(gateway.client(), network.kernels.genesis, into).run();
    }

    private void assertSignsWithoutReplay(MeteredGateway gateway, SnapshotStore disk) {
        network.bytesToSign(gateway, disk);
        assertThat(gateway.committeeEntries)
                .isLessThan(network.kernels.log(network.committee).size() / 2);
    }

    private static long committed(SnapshotStore store) {
        return SnapshotKeys.number(store.get(SnapshotKeys.COMMITTED).orElseThrow());
    }

    private MemorySnapshot withRecord(Optional<ProcessId> process, UnaryOperator<byte[]> change) {
        MemorySnapshot changed = copy(network.disk);
        SnapshotRecord record = changed.rows().tailMap(SnapshotKeys.RECORDS).keySet().stream()
                .map(SnapshotRecord::of)
                .filter(found -> found.process().equals(process))
                .findFirst()
                .orElseThrow();
        Map<Bytes, Bytes> write = new HashMap<>();
        record.delete(changed, write);
        record.put(change.apply(record.read(changed)), write);
        changed.write(write);
        return changed;
    }

    private MemorySnapshot withMessages(UnaryOperator<List<Hash>> change) {
        return withRecord(Optional.empty(), bytes -> {
            LogsSnapshot real = LogsSnapshot.ofManifest(bytes);
            return new LogsSnapshot(
                            real.number(),
                            List.of(),
                            real.underWay().stream()
                                    .map(way -> new LogsSnapshot.UnderWay(
                                            way.source(), way.receiver(), change.apply(way.messages())))
                                    .toList())
                    .manifest();
        });
    }

    private static byte[] flip(byte[] bytes) {
        bytes[bytes.length / 2] ^= 1;
        return bytes;
    }

    private Map<String, MemorySnapshot> badSnapshots() {
        var foreign = new CheckpointedNetwork(3);
        foreign.grow(1);
        Optional<ProcessId> payer = Optional.of(network.kernels.account(PAYER));
        return Map.of(
                "a changed state",
                withRecord(payer, StateSyncTest::flip),
                "a missing state",
                withRecord(payer, bytes -> new byte[0]),
                "a changed committee",
                withRecord(Optional.of(network.committee), StateSyncTest::flip),
                "a damaged manifest",
                withRecord(Optional.empty(), StateSyncTest::flip),
                "a missing message",
                withMessages(real -> List.of()),
                "another network",
                foreign.disk);
    }

    @Test
    void sync01ANewValidatorSignsWithoutReplayAndThenRestartsAndServesFromItsOwnDisk(@TempDir Path folder) {
        assertSignsWithoutReplay(network.gateway(network.disk), database(folder));
        assertSignsWithoutReplay(network.gateway(), database(folder));
        try (var second = database(folder)) {
            assertSignsWithoutReplay(network.gateway(second), new MemorySnapshot());
        }
    }

    @Test
    void sync01ALaggingValidatorDownloadsOnlyTheStatesThatChanged() {
        MeteredGateway all = network.gateway(network.disk);
        MeteredGateway changed = network.gateway(network.disk);
        assertThat(downloads(all, new MemorySnapshot())).isTrue();
        assertThat(downloads(changed, copy(early))).isTrue();
        assertThat(changed.bytes).isLessThan(all.bytes - 20 * 100);
        assertSignsWithoutReplay(network.gateway(network.disk), copy(early));
    }

    @Test
    void sync01ADownloadEndsAtOneCheckpointWhileTheSourceMovesOn() {
        var server = new StateServer(List.of(network.disk), new ProofSource());
        long began = committed(network.disk);
        MeteredGateway rowByRow = network.gateway();
        rowByRow.serveStates(request -> {
            if (SnapshotRecord.of(Ids.bytes(server.answer(request).getRows(0).getKey()))
                    .equals(SnapshotRecord.manifest(began))) {
                while (committed(network.disk) == began) {
                    network.grow(1);
                }
            }
            GetCertifiedStateResponse chunk = server.answer(request);
            return chunk.toBuilder().clearRows().addRows(chunk.getRows(0)).build();
        });
        var disk = new MemorySnapshot();
        assertThat(downloads(rowByRow, disk)).isTrue();
        assertThat(committed(disk)).isGreaterThan(began);
        assertThat(disk.rows().tailMap(SnapshotKeys.RECORDS))
                .isEqualTo(network.disk.rows().tailMap(SnapshotKeys.RECORDS));
    }

    @Test
    void sync02ATamperedOrForeignSnapshotIsRefusedAndTheNextSourceIsTried() {
        Map<String, MemorySnapshot> bad = new TreeMap<>(badSnapshots());
        bad.put("an invented message", withMessages(real -> Collections.nCopies(real.size(), Hash.digest("invented"))));
        bad.forEach((what, source) -> {
            var disk = new MemorySnapshot();
            assertThat(downloads(network.gateway(source), disk)).as(what).isFalse();
            assertThat(new StateServer(List.of(disk), new ProofSource())
                            .answer(GetCertifiedStateRequest.newBuilder()
                                    .setRowsAfter(ByteString.EMPTY)
                                    .build())
                            .getRowsList())
                    .as("served after %s", what)
                    .isEmpty();
            assertThat(downloads(network.gateway(source, network.disk), disk))
                    .as("after %s", what)
                    .isTrue();
            assertThat(disk.rows().tailMap(SnapshotKeys.RECORDS))
                    .isEqualTo(network.disk.rows().tailMap(SnapshotKeys.RECORDS));
        });
    }

    @Test
    void cert19ADamagedOrForeignSnapshotOnItsOwnDiskIsReplaced() {
        new TreeMap<>(badSnapshots()).values().forEach(disk -> {
            network.bytesToSign(network.gateway(network.disk), disk);
            assertSignsWithoutReplay(network.gateway(), disk);
        });
    }

    @Test
    void cert19ADatabaseWhoseFilesAreDamagedIsReplaced(@TempDir Path folder) throws IOException {
        network.bytesToSign(network.gateway(network.disk), database(folder));
        Files.writeString(folder.resolve("certified/rows/CURRENT"), "damaged");
        assertSignsWithoutReplay(network.gateway(network.disk), database(folder));
        assertSignsWithoutReplay(network.gateway(), database(folder));
    }

    @Test
    void cert19ASecondProgramWithTheSameFolderCertifiesAndLeavesItAlone(@TempDir Path folder) {
        try (var first = database(folder)) {
            first.write(early.rows());
            network.bytesToSign(network.gateway(), database(folder));
        }
        try (var reopened = database(folder)) {
            assertThat(committed(reopened)).isEqualTo(committed(early));
        }
    }

    private static byte[] asLegacyFile(MemorySnapshot disk) throws IOException {
        byte[] manifest = SnapshotRecord.manifest(committed(disk)).read(disk);
        var proto = CertifiedSnapshot.newBuilder().mergeFrom(manifest, Hash.SIZE, manifest.length - Hash.SIZE);
        disk.rows().tailMap(SnapshotKeys.RECORDS).keySet().stream()
                .map(SnapshotRecord::of)
                .distinct()
                .filter(record -> record.process().isPresent())
                .forEach(record -> proto.addStates(ByteString.copyFrom(record.read(disk))));
        byte[] content = proto.build().toByteArray();
        return Bytes.join(Bytes.of(Hash.digest(content).toArray()), Bytes.of(content))
                .toArray();
    }

    @Test
    void cert19TheFileOfAnEarlierReleaseIsImportedOnce(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("certified.snapshot"), asLegacyFile(network.disk));
        assertSignsWithoutReplay(network.gateway(), database(folder));
        assertThat(file).as("kept for a rollback").exists();
        Files.writeString(file, "not read again");
        assertSignsWithoutReplay(network.gateway(), database(folder));
    }

    @Test
    void cert19ADamagedOrForeignFileOfAnEarlierReleaseIsRefused() throws IOException {
        Map<String, MemorySnapshot> bad = badSnapshots();
        List<byte[]> files = new ArrayList<>(List.of(new byte[0], flip(asLegacyFile(network.disk))));
        for (String what : List.of("a changed state", "a missing message", "another network")) {
            files.add(asLegacyFile(Tables.at(bad, what)));
        }
        for (byte[] file : files) {
            var disk = new MemorySnapshot() {
                @Override
                public Optional<byte[]> legacyFile() {
                    return Optional.of(file);
                }
            };
            var logs = new CertifiedLogs(network.kernels.genesis, network.kernels, new TimeMarks(), 1);
            assertThat(new Snapshots(network.gateway().client(), disk).restore(network.kernels.genesis, logs))
                    .isEmpty();
            assertThat(disk.get(SnapshotKeys.COMMITTED)).isEmpty();
            assertSignsWithoutReplay(network.gateway(network.disk), disk);
        }
    }

    @Test
    void sync03AKillAfterAnyWriteLeavesAValidSnapshot() {
        List<MemorySnapshot> moments = new ArrayList<>();
        var disk = new MemorySnapshot() {
            @Override
            public synchronized void write(Map<Bytes, Bytes> rows) {
                super.write(rows);
                moments.add(copy(this));
            }
        };
        disk.write(early.rows());
        network.bytesToSign(network.gateway(network.disk), disk);
        assertThat(moments.stream().map(StateSyncTest::committed).distinct())
                .as("before, downloaded and saved")
                .hasSizeGreaterThanOrEqualTo(3);
        for (MemorySnapshot killed : moments) {
            var logs = new CertifiedLogs(network.kernels.genesis, network.kernels, new TimeMarks(), 1);
            assertThat(new Snapshots(network.gateway().client(), killed).restore(network.kernels.genesis, logs))
                    .isPresent();
            logs.heads()
                    .states()
                    .forEach((process, root) ->
                            assertThat(StateCodec.root(logs.certified(process))).isEqualTo(root));
        }
        assertSignsWithoutReplay(network.gateway(network.disk), moments.get(3));
    }

    @Test
    void sync04MarksThatAreReadBackAreExactlyThoseOfAReplay() {
        network.kernels.elapse(3_600_000);
        network.grow(3);
        Genesis genesis = network.kernels.genesis;
        Replica replica = Replica.of(network.committee, genesis);
        var replayed = new TimeMarks();
        Set<TimeMark> real = new HashSet<>();
        Deque<TimeMark> newestFirst = new ArrayDeque<>();
        for (SealedEntry entry : network.kernels.log(network.committee)) {
            replica.take(entry);
            replayed.take(replica.process());
            TimeMark mark = replayed.horizon().newest().orElseThrow();
            real.add(mark);
            newestFirst.push(new TimeMark(entry.hash(), entry.draft().timestampMillis()));
            newestFirst.push(mark);
        }
        MeteredGateway gateway = network.gateway();
        var earlier = new EarlierMarks(
                new BackwardLog(gateway.client(), replica.process()), LawSchedule.unchanged(genesis.law()));
        assertThat(earlier)
                .accepts(newestFirst.getFirst())
                .rejects(new TimeMark(Hash.digest("invented"), network.kernels.nowMillis));
        assertThat(gateway.committeeEntries).isLessThan(40);
        newestFirst.forEach(
                mark -> assertThat(earlier.test(mark)).as("%s", mark).isEqualTo(real.contains(mark)));
    }

    @Test
    void sync05LostBatchesStopNoNewValidatorWithOrWithoutASource() {
        Map<Hash, byte[]> all = Map.copyOf(network.blobs);
        IntStream.of(0, 7, 8, 10, network.checkpoints.size() - 2)
                .forEach(i ->
                        network.blobs.remove(network.checkpoints.get(i).batch().hash()));
        network.bytesToSign(network.gateway(), new MemorySnapshot());
        assertSignsWithoutReplay(network.gateway(network.disk), new MemorySnapshot());
        network.blobs.putAll(all);
    }

    @Test
    void sync01ANodeWithoutValidatorsKeepsASnapshotForOthers() {
        var disk = new MemorySnapshot();
        try (var keeper =
                new Certifier(network.gateway().client(), List::of, () -> true, disk).servingWhile(() -> true)) {
            keeper.turn();
        }
        assertSignsWithoutReplay(network.gateway(disk), new MemorySnapshot());
    }

    @Test
    void cert17TheScanFindsALogThatTheListOfChangesHides() {
        var young = new CheckpointedNetwork();
        var hiding = new MeteredGateway(young.kernels, young.blobs) {
            @Override
            protected Changes changes(Bytes cursor) {
                Changes real = super.changes(cursor);
                return cursor.isEmpty()
                        ? real
                        : new Changes(
                                Tables.without(real.revisions(), young.kernels.account(VALIDATORS.get(0))),
                                real.cursor(),
                                false);
            }
        };
        ProcessId hidden = young.kernels.account(VALIDATORS.get(0));
        try (Certifier machine = machine(hiding, new MemorySnapshot())) {
            young.certifyBy(machine);
            young.kernels.submit(
                    VALIDATORS.get(0),
                    hidden,
                    AccountCommand.RegisterKey.derived(
                            KeyUse.VRF, VALIDATORS.get(0), young.kernels.genesis.networkId(), 1));
            young.certifyBy(machine);
            assertThat(young.lastBatch().logs()).doesNotContainKey(hidden);
            young.kernels.nowMillis += 150_000;
            young.certifyBy(machine);
            young.certifyBy(machine);
            assertThat(young.lastBatch().logs()).containsKey(hidden);
        }
    }
}
