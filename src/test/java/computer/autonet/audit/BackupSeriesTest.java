package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.Folders;
import computer.autonet.protocol.process.ProcessState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Incremental backups in a real folder. */
class BackupSeriesTest extends GrowingHistory {
    private Path series() {
        return temp.resolve("series");
    }

    private Path add(LogSource source, BackupSeries.Completion completion) throws IOException {
        try (var series = BackupSeries.open(series())) {
            return ExportParts.part(
                    series(), series.add(source, line -> {}, completion).number());
        }
    }

    private Path add(LogSource source) throws IOException {
        return add(source, (part, stored) -> {});
    }

    private void assertRestoresTheNetwork() {
        Backup backup = Backup.open(series());
        assertThat(backup.processes())
                .isEqualTo(network.processes().stream()
                        .filter(id -> !network.log(id).isEmpty())
                        .toList());
        for (ProcessId process : backup.processes()) {
            List<Bytes> entries = new ArrayList<>();
            backup.forEachPart(process, entries::addAll);
            assertThat(entries).isEqualTo(network.entries(process, 0));
        }
        List<BlobId> blobs = new ArrayList<>();
        backup.forEachBlob(blob -> blobs.add(BlobId.of(blob)));
        assertThat(blobs).containsAll(network.blobs.keySet());
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.resolveSibling(""));
            Files.copy(file, target);
        }
    }

    /** Requests, listed logs, bytes fetched, bytes written, manifest bytes, and owners whose files are listed. */
    private long[] costOfOneDay() throws IOException {
        add(network);
        days(1);
        var counted = new CountedLogs(network);
        List<Hash> owners = new ArrayList<>();
        Path part = add(
                counted,
                (draft, stored) -> stored.listed(address -> {
                    owners.add(address);
                    return List.of();
                }));
        long written =
                files(part).stream().mapToLong(file -> file.toFile().length()).sum();
        return new long[] {
            counted.requests,
            counted.listed,
            counted.bytes,
            written,
            Files.size(part.resolve("manifest.json")),
            owners.size()
        };
    }

    @Test
    void audit20ADayCostsTheSameAfterTenTimesTheHistory() throws IOException {
        days(2);
        long[] young = costOfOneDay();
        days(17);
        long[] old = costOfOneDay();

        System.out.println("after 2 days " + Arrays.toString(young) + ", after 20 " + Arrays.toString(old));
        for (int i = 0; i < young.length; i++) {
            assertThat(old[i]).as("cost %d", i).isBetween(1L, young[i] * 102 / 100);
        }
        assertRestoresTheNetwork();
    }

    @Test
    void audit21ALargeStateIsDecodedOnceUntilItsFileChanges() throws IOException {
        IntStream.range(0, 100).forEach(receiver -> send("receiver " + receiver));
        add(network);
        ProcessId account = network.account(owner);
        var index = new BackupIndex(series().resolve("index"));
        ProcessState<?> first = index.state(account).orElseThrow();
        assertThat(index.state(account)).containsSame(first);

        send("another");
        add(network);

        assertThat(index.state(account).orElseThrow().nextSlot()).isEqualTo(first.nextSlot() + 1);
        assertRestoresTheNetwork();
    }

    @Test
    void audit20AnIncrementReadsNoEarlierLogOrBlobAndCopiesNoModelTwice() throws IOException {
        BlobId model = newModel();
        found(model);
        Path first = add(network);
        Folders.delete(first.resolve("log"));
        Folders.delete(first.resolve("blobs"));
        found(model);

        assertThat(add(network).resolve("blobs")).isEmptyDirectory();
        assertThat(verify(series()).problem()).isPresent();
    }

    @Test
    void audit19DeletedBlobsEndNothingAndOneThatReturnsIsSavedLater() throws IOException {
        add(network);
        BlobId away = newModel();
        BlobId deleted = newModel();
        List.of(away, deleted).forEach(this::found);
        byte[] content = network.blobs.remove(away);
        network.blobs.remove(deleted);
        network.blobs.remove(certify().batch());
        add(network);
        days(1);
        found(deleted);
        add(network);
        network.blobs.put(away, content);
        add(network);

        assertRestoresTheNetwork();
        assertThat(verify(series()).absentBlobs()).isEqualTo(2);
    }

    @Test
    void audit21AKillBeforeOrAfterThePartGetsItsNumberLosesNothing() throws IOException {
        add(network);
        days(1);
        Path killed = temp.resolve("killed");
        add(network, (draft, stored) -> copy(series(), killed));
        // Killed while indexing: some states are new, others and the head are old.
        for (String file : List.of("index/head", "index/states/" + ExportFolder.fileName(network.account(owner)))) {
            Files.copy(killed.resolve(file), series().resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        days(1);
        assertThat(add(network)).hasFileName("000003");
        assertRestoresTheNetwork();

        Folders.delete(series());
        Files.move(killed, series());
        assertThat(series().resolve("unfinished")).isNotEmptyDirectory();
        assertThat(verify(series()).problem()).isEmpty();
        assertThat(add(network)).hasFileName("000002");
        assertRestoresTheNetwork();
    }

    @Test
    void audit21AnIndexThatIsDamagedIncompleteOrAheadDoesNoHarm() throws IOException {
        add(network);
        Path state = series().resolve("index/states/" + ExportFolder.fileName(network.account(owner)));
        days(1);
        Files.writeString(state, "rot");
        assertThatThrownBy(() -> add(network)).hasMessageContaining("the next attempt rebuilds");
        Folders.delete(add(network));
        add(network);
        days(1);
        Files.delete(state);
        // The log is copied again, and passes, because its new messages are the first to their receivers.
        add(network);
        days(1);
        Files.delete(state);
        assertThatThrownBy(() -> add(network)).isInstanceOf(ExportException.class);
        add(network);

        assertRestoresTheNetwork();
    }

    @Test
    void audit21AnIncrementThatFailsVerificationGetsNoNumber() throws IOException {
        add(network);
        days(1);

        assertThatThrownBy(
                        () -> add(network, (draft, stored) -> new ExportFolder(draft).forget(network.account(owner))))
                .hasMessageContaining("fails verification");
        assertThat(ExportParts.count(series())).isOne();
    }

    @Test
    void audit20AnotherHistoryAMissingPartAndASecondWriterAreRefused() throws IOException {
        add(network);
        days(1);
        Path second = add(network);
        Path third = add(network);

        assertThatThrownBy(() -> add(new Scene().network)).isInstanceOf(HistoryDiffersException.class);
        assertThatThrownBy(() -> add(new KernelNetwork(List.of(owner)))).hasMessageContaining("another network");
        assertThatThrownBy(() -> add(network, (draft, stored) -> add(network)))
                .hasMessageContaining("another backup is writing");
        assertThatThrownBy(() -> BackupSeries.open(temp)).hasMessageContaining("not an incremental backup");
        assertThatThrownBy(() -> Backup.open(second)).hasMessageContaining("one increment");
        Folders.delete(second);
        assertThatThrownBy(() -> add(network)).hasMessageContaining("000002 is missing");
        assertThatThrownBy(() -> Backup.open(series())).hasMessageContaining("000002 is missing");
        Files.move(third, second);
        assertThatThrownBy(() -> Backup.open(series())).hasMessageContaining("does not follow");
    }

    @Test
    @Tag("integration")
    void aLogWhoseStateLeftTheExportersMemoryIsContinued() {
        for (int i = 0; i < 300; i++) {
            send("receiver " + i);
        }
        network.settle();
        ProcessId late = network.owned(Kind.ACCOUNT, Hash.digest("late"));
        List<ProcessId> order = Stream.of(List.of(network.account(owner)), network.processes(), List.of(late))
                .flatMap(List::stream)
                .distinct()
                .toList();
        var growing = new RelayedLogs(network) {
            @Override
            public List<ProcessId> processes() {
                return order;
            }

            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                if (process.equals(late)) {
                    send("late");
                    network.settle();
                }
                return super.entries(process, fromSlot);
            }
        };
        new Exporter(growing, line -> {}).write(series());

        assertRestoresTheNetwork();
    }
}
