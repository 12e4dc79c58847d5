package computer.autonet.engine.survival;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.audit.Backup;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.SporeArchive;
import computer.autonet.audit.SporeChain;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.engine.survival.SporeSchedule.Moment;
import computer.autonet.port.file.Folders;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.StoppableDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Automatic spores in a real folder, on virtual time. */
class SporeKeeperTest {
    private static final Duration EVERY = Duration.ofHours(1);

    @TempDir
    private Path temp;

    private Path folder;
    private PlayedSporeSource source = new PlayedSporeSource();
    private long incrementsFrom = Long.MAX_VALUE;
    private long elapsed;
    private long wall = KernelNetwork.START_MILLIS;

    @BeforeEach
    void begin() {
        folder = temp.resolve("spores");
        source.pay(1);
    }

    private SporeFolder folder(String node, int keep, long reserve) {
        return new SporeFolder(
                folder,
                source.network.genesis.networkId(),
                KernelNetwork.key(node).identity(),
                keep,
                reserve,
                incrementsFrom);
    }

    private SporeKeeper keeper(String node, int keep, long reserve) {
        var keeper = new SporeKeeper(folder(node, keep, reserve), source, EVERY, () -> new Moment(wall, elapsed));
        keeper.tick();
        return keeper;
    }

    private void pass(SporeKeeper keeper, int intervals) {
        for (int i = 0; i < intervals; i++) {
            elapsed += EVERY.toMillis();
            wall += EVERY.toMillis();
            keeper.tick();
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.toString().endsWith(".index"))
                    .sorted()
                    .toList();
        }
    }

    private List<Long> numbers() throws IOException {
        return files().stream()
                .map(file -> SporeName.parse(file.getFileName().toString()).orElseThrow())
                .map(SporeName::number)
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    private Backup grown(Path spore) throws IOException {
        return SporeChain.open(SporeChain.of(spore), Files.createTempDirectory(temp, "grown"))
                .backup();
    }

    private static void damage(Path spore) throws IOException {
        byte[] bytes = Files.readAllBytes(spore);
        bytes[bytes.length / 2] ^= 1;
        Files.write(spore, bytes);
    }

    private List<String> endings() throws IOException {
        return files().stream()
                .map(file -> file.toString().replaceFirst(".*-", ""))
                .toList();
    }

    /** A keeper that has written a whole spore, which increments follow. */
    private SporeKeeper large() {
        incrementsFrom = 50_000;
        source.put(100_000);
        SporeKeeper keeper = keeper("own", 1, 0);
        pass(keeper, 1);
        return keeper;
    }

    private List<Long> fileSizes(Path spore) throws IOException {
        Backup backup = grown(spore);
        assertThat(backup.storedFiles()).isEmpty();
        return backup.claimedFiles().stream()
                .map(file -> file.file().toFile().length())
                .sorted()
                .toList();
    }

    @Test
    void audit22IncrementsHaveOnlyChangesAndKeepLostFilesButNotDeletedOnes() throws IOException {
        BlobId deleted = source.put(1_000);
        BlobId lost = source.put(2_000);
        SporeKeeper keeper = large();
        source.requested.clear();
        BlobId added = source.put(3_000);
        pass(keeper, 1);
        source.delete(deleted);
        source.loseHolders(lost);
        source.pay(2);
        pass(keeper, 1);

        assertThat(keeper.warnings()).isEmpty();
        assertThat(endings()).containsExactly("1.spore", "1.spore.000002", "1.spore.000003");
        assertThat(source.requested).containsExactly(added);
        assertThat(fileSizes(files().get(0))).containsExactly(2_000L, 3_000L, 100_000L);
        assertThat(fileSizes(files().get(1))).containsExactly(1_000L, 2_000L, 3_000L, 100_000L);
        assertThat(grown(files().get(0)).entries()).isEqualTo(4);
        Files.delete(files().get(1));
        assertThatThrownBy(() -> grown(files().get(0))).hasMessageContaining("000002 is missing");
        pass(keeper, 1);
        assertThat(endings()).contains("2.spore");
    }

    @Test
    void audit23AFileThatNoNodeKnowsStaysInIncrementsAndKeepsItsSporeUntilItExpires() throws IOException {
        BlobId lost = source.put(2_000);
        SporeKeeper keeper = large();
        source.forget(lost);
        source.put(110_000);
        pass(keeper, 2);

        assertThat(endings()).containsExactly("1.spore", "1.spore.000002", "2.spore");
        assertThat(fileSizes(files().get(0))).contains(2_000L);
        assertThat(keeper.warnings()).singleElement().asString().contains(lost.toString());

        wall += Duration.ofDays(2).toMillis();
        source.put(220_000);
        pass(keeper, 2);
        assertThat(endings()).containsExactly("3.spore");
    }

    @Test
    void audit23AFileKeepsItsLostFormBesideAListedOne() throws IOException {
        BlobId file = source.put(2_000, "here");
        SporeKeeper keeper = large();
        source.forget(file);
        source.put(2_000);
        pass(keeper, 2);

        assertThat(fileSizes(files().get(0))).containsExactly(2_000L, 2_000L, 100_000L);
    }

    @Test
    void audit22AWholeSporeReplacesLargeIncrementsAndItsFailureDoesNotEndThem() throws IOException {
        SporeKeeper keeper = large();
        source.put(110_000);
        pass(keeper, 1);
        source.beforeOpen = () -> {
            throw new IllegalStateException("no room");
        };
        pass(keeper, 2);
        assertThat(endings()).containsExactly("1.spore", "1.spore.000002", "1.spore.000003");

        source.beforeOpen = () -> {};
        pass(keeper, 2);
        assertThat(endings()).containsExactly("2.spore", "2.spore.000002");
        assertThat(fileSizes(files().get(0))).containsExactly(100_000L, 110_000L);
    }

    @Test
    void audit22ARestartContinuesWithoutTheIndexButNotAfterADamagedIncrement() throws IOException {
        SporeKeeper keeper = large();
        source.put(20_000);
        pass(keeper, 1);
        try (DirectoryStream<Path> index = Files.newDirectoryStream(folder, ".*.index")) {
            Folders.delete(index.iterator().next());
        }
        SporeKeeper restarted = keeper("own", 1, 0);
        assertThat(restarted.age()).contains(Duration.ZERO);
        source.pay(2);
        pass(restarted, 1);
        assertThat(grown(files().get(2)).entries()).isEqualTo(4);

        damage(files().get(1));
        restarted = keeper("own", 1, 0);
        assertThat(restarted.age()).contains(EVERY.multipliedBy(2));
        pass(restarted, 1);
        assertThat(endings()).containsExactly("2.spore");
    }

    @Test
    void audit22HistoryThatOnlyAnIncrementHasIsKept() throws IOException {
        SporeKeeper keeper = large();
        source.pay(2);
        pass(keeper, 1);
        source = new PlayedSporeSource();
        source.pay(1);
        SporeKeeper restored = large();
        pass(restored, 1);

        assertThat(endings()).containsExactly("1.spore", "1.spore.000002", "2.spore", "2.spore.000002");
        assertThat(restored.warnings()).singleElement().asString().contains("-1.spore is kept", "history");
    }

    @Test
    void audit16ANodeKeepsItsNewestSporesForItselfAndDeletesNobodyElsesFiles() throws IOException {
        pass(keeper("other", 2, 0), 1);
        Path others = files().get(0);
        SporeKeeper keeper = keeper("own", 2, 0);
        pass(keeper, 1);
        Path first = files().get(1);
        Path copy = Files.copy(first, Path.of(first + ".bak"));
        pass(keeper, 3);

        assertThat(files()).hasSize(4).contains(others, copy).doesNotContain(first);
        assertThat(keeper.warnings()).isEmpty();
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(files().get(3)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void audit16ADamagedSporeNeitherCountsNorGivesTheAgeAfterARestart() throws IOException {
        source.put(100_000);
        pass(keeper("own", 2, 0), 2);
        damage(files().get(1));
        wall += 1_000;

        SporeKeeper restarted = keeper("own", 2, 0);
        assertThat(restarted.age()).contains(EVERY.plusSeconds(1));
        pass(restarted, 1);
        assertThat(numbers()).containsExactly(1L, 2L, 3L);
        assertThat(restarted.warnings()).singleElement().asString().contains("-2.spore is damaged");
        pass(restarted, 1);
        assertThat(numbers()).containsExactly(3L, 4L);
    }

    @Test
    void audit16AClockThatIsSetBackDoesNotCostTheNewSpores() throws IOException {
        pass(keeper("own", 1, 0), 1);
        wall -= Duration.ofDays(400).toMillis();
        SporeKeeper restarted = keeper("own", 1, 0);
        assertThat(restarted.age()).isEmpty();
        pass(restarted, 2);
        assertThat(numbers()).containsExactly(3L);
    }

    @Test
    void audit16ANodeThatLostItsJournalKeepsTheSporesThatHaveIt() throws IOException {
        pass(keeper("own", 1, 0), 1);
        source = new PlayedSporeSource();
        SporeKeeper emptied = keeper("own", 1, 0);
        pass(emptied, 1);
        // Its logs grow longer than the lost ones, with other entries.
        source.pay(2);
        source.pay(3);
        pass(emptied, 2);
        assertThat(numbers()).containsExactly(1L, 4L);
        assertThat(emptied.warnings()).singleElement().asString().contains("-1.spore is kept", "history");
    }

    @Test
    void audit16AFileThatTheNetworkCannotDeliverKeepsTheSporeThatHasIt() throws IOException {
        BlobId file = source.put(1_000);
        SporeKeeper keeper = keeper("own", 1, 0);
        pass(keeper, 1);
        byte[] content = source.deliverable.put(file, new byte[10]);
        pass(keeper, 2);
        assertThat(numbers()).containsExactly(1L, 3L);
        assertThat(keeper.note().orElseThrow().getAbsentFiles()).isOne();

        source.deliverable.put(file, content);
        pass(keeper, 1);
        assertThat(numbers()).containsExactly(4L);
        assertThat(keeper.warnings()).isEmpty();
    }

    @Test
    void audit16ABlobThatRetentionDeletedKeepsNoSpore() throws IOException {
        BlobId model = source.found(new byte[] {1, 2, 3});
        SporeKeeper keeper = keeper("own", 1, 0);
        pass(keeper, 1);
        source.deliverable.remove(model);
        source.pruned.add(model);
        pass(keeper, 1);

        assertThat(numbers()).containsExactly(2L);
        assertThat(keeper.warnings()).isEmpty();
        assertThat(grown(files().get(0)).blobs()).isZero();
    }

    @Test
    void audit16ALostModelKeepsOnlyTheNewestSporeThatHasIt() throws IOException {
        BlobId model = source.found(new byte[] {1, 2, 3});
        SporeKeeper keeper = keeper("own", 2, 0);
        pass(keeper, 2);
        source.deliverable.remove(model);
        pass(keeper, 3);
        assertThat(numbers()).containsExactly(2L, 4L, 5L);
        assertThat(keeper.warnings()).singleElement().asString().contains("-2.spore has models", model.toString());
    }

    @Test
    void audit16FilesWhoseHoldersAreAllGoneKeepABoundedNumberOfSpores() throws IOException {
        SporeKeeper keeper = keeper("own", 2, 0);
        for (int size = 1; size <= 5; size++) {
            BlobId file = source.put(size);
            pass(keeper, 1);
            source.loseHolders(file);
        }
        pass(keeper, 3);
        assertThat(numbers()).containsExactly(4L, 5L, 7L, 8L);
        assertThat(keeper.warnings()).hasSize(2);
    }

    @Test
    void audit16DeletedFilesAndSupersededSnapshotsKeepNoSpore() throws IOException {
        BlobId file = source.put(1_000);
        BlobId namedFile = source.put(2_000);
        source.found(Objects.requireNonNull(source.deliverable.get(namedFile)));
        BlobId snapshot =
                source.found(new Image.Head(Hash.digest("program"), 1).bytes().toArray());
        SporeKeeper keeper = keeper("own", 1, 0);
        pass(keeper, 1);
        List.of(file, namedFile, snapshot).forEach(source::delete);
        pass(keeper, 1);
        assertThat(numbers()).containsExactly(2L);
        assertThat(keeper.warnings()).isEmpty();
    }

    @Test
    void audit15AFileOfOtherZonesIsNeverRequestedAndOneOfThisZoneStaysConfined() throws IOException {
        BlobId foreign = source.put(1_000, "there");
        BlobId local = source.put(2_000, "here", "there");
        source.put(3_000, "there");
        BlobId alsoFree = source.put(3_000);
        pass(keeper("own", 1, 0), 1);

        assertThat(source.requested).contains(local, alsoFree).doesNotContain(foreign);
        assertThat(SporeArchive.describe(files().get(0)).note().getConfinedFiles())
                .isOne();
        assertThat(grown(files().get(0)).claimedFiles())
                .flatExtracting(file -> file.claims())
                .extracting(Claim::zones)
                .containsExactlyInAnyOrder(Zones.of("here", "there"), Zones.ANY);
    }

    @Test
    void audit16ASporeThatFailsVerificationGetsNoName() throws IOException {
        SporeKeeper keeper = keeper("own", 1, 0);
        pass(keeper, 1);
        source.put(1_000);
        source.beforeOpen = () -> {
            try (Stream<Path> all = Files.walk(folder)) {
                damage(all.filter(file -> file.resolveSibling("").endsWith("log"))
                        .findFirst()
                        .orElseThrow());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        pass(keeper, 1);
        assertThat(numbers()).containsExactly(1L);
        assertThat(keeper.warnings()).singleElement().asString().contains("fails verification");
    }

    @Test
    void audit16TheReserveOfADiskIsNeverUsed() throws IOException {
        pass(keeper("own", 1, 0), 1);
        SporeKeeper keeper = keeper("own", 1, Files.getFileStore(folder).getTotalSpace());
        pass(keeper, 2);
        assertThat(numbers()).containsExactly(1L);
        assertThat(keeper.age()).contains(EVERY.multipliedBy(2));
        assertThat(keeper.warnings()).singleElement().asString().contains("too full", "autonet.spores.reserve");
    }

    @Test
    void audit16ClosingEndsAnAttemptAndARestartRemovesWhatAKillLeft() throws Exception {
        source.put(1_000);
        var writing = new CompletableFuture<List<Path>>();
        source.beforeOpen = () -> {
            try {
                writing.complete(files());
                new CountDownLatch(1).await();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
        Path unfinished;
        try (var keeper = new SporeKeeper(folder("own", 1, 0), source, Duration.ZERO)) {
            keeper.start();
            unfinished = Local.await(writing, 60).get(0);
            assertThat(Files.getPosixFilePermissions(unfinished))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
        assertThat(files()).isEmpty();

        Files.writeString(Files.createDirectory(unfinished).resolve("draft.part"), "half");
        var unused = keeper("other", 1, 0);
        assertThat(unfinished).exists();
        unused = keeper("own", 1, 0);
        assertThat(files()).isEmpty();
    }

    @Test
    @Tag("faults")
    void audit16AFullDiskNeverCostsTheLastGoodSpore() throws Exception {
        try (StoppableDisk disk = StoppableDisk.in(temp)) {
            folder = disk.folder().resolve("spores");
            Path filler = disk.folder().resolve("filler");
            source.put(300_000);
            SporeKeeper keeper = keeper("own", 1, 0);
            pass(keeper, 1);
            Path good = files().get(0);
            byte[] bytes = Files.readAllBytes(good);

            // Another program takes all space after the node has checked it.
            source.beforeOpen = () -> fill(filler, 0);
            pass(keeper, 1);
            assertThat(keeper.warnings()).singleElement().asString().contains("the disk is full");
            assertThat(files()).containsExactly(good);

            // Room for the export, but not for the spore beside it.
            source.beforeOpen = () -> {};
            fill(filler, 500_000);
            pass(keeper, 1);
            assertThat(keeper.warnings()).singleElement().asString().contains("full");
            assertThat(files()).containsExactly(good);
            assertThat(good).hasBinaryContent(bytes);
            assertThat(grown(good).claimedFiles()).hasSize(1);

            Files.delete(filler);
            pass(keeper, 1);
            assertThat(numbers()).containsExactly(2L);
            assertThat(keeper.warnings()).isEmpty();
        }
    }

    /** Writes until the file system refuses, then gives back so many bytes. */
    private static void fill(Path filler, long leave) {
        try (var file = new RandomAccessFile(filler.toFile(), "rw")) {
            for (int size = 1 << 20; size >= 1 << 10; size >>= 2) {
                try {
                    for (var block = new byte[size]; ; ) {
                        file.seek(file.length());
                        file.write(block);
                    }
                } catch (IOException full) {
                    file.getFD().sync();
                }
            }
            file.setLength(file.length() - leave);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
