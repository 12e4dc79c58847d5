package computer.autonet.service.migrate;

import computer.autonet.adapter.journal.JournalScan;
import computer.autonet.base.Hash;
import computer.autonet.support.UserError;
import computer.autonet.terminal.TextFile;
import computer.autonet.v1.ExportManifest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The data folder of a stopped node or demo of the earlier release. No node can start on it while it is open. */
record LegacyNodeFolder(Path folder, LegacyGenesis genesis, Optional<Path> networkFolder, Optional<FileChannel> lock)
        implements LegacySource {
    static boolean hasJournal(Path folder) {
        return Files.isRegularFile(folder.resolve("journal/network"));
    }

    static LegacyNodeFolder open(Path folder, Optional<Path> genesisFile) throws IOException {
        if (EarlierRelease.hasCurrentLayout(folder)) {
            throw LegacySource.alreadyCurrent(folder);
        }
        Hash network =
                Hash.ofHex(TextFile.read(folder.resolve("journal/network")).strip());
        Optional<LegacyGenesis> demo =
                LegacyDemo.genesis(folder).filter(genesis -> genesis.networkId().equals(network));
        if (demo.isPresent() && genesisFile.isEmpty()) {
            return new LegacyNodeFolder(folder, demo.get(), Optional.empty(), lock(folder));
        }
        for (Path file : genesisFile.isPresent() ? List.of(genesisFile.get()) : genesisFilesNear(folder)) {
            Optional<LegacyGenesis> genesis = LegacyGenesis.read(file, network);
            if (genesis.isPresent()) {
                return new LegacyNodeFolder(
                        folder,
                        genesis.get(),
                        Optional.ofNullable(file.toAbsolutePath().getParent()),
                        lock(folder));
            }
        }
        throw genesisFile
                .map(file -> LegacySource.otherNetwork(file, network))
                .orElseGet(() -> new UserError(
                        "GENESIS_MISSING",
                        "no genesis file of network " + network + " is next to " + folder,
                        "name it with --genesis"));
    }

    /** In the parent folder and its subfolders. Those of exports come last, because no keystores lie beside them. */
    private static List<Path> genesisFilesNear(Path folder) throws IOException {
        Path parent = folder.resolve("..").toRealPath();
        return Stream.concat(Stream.of(parent), LegacySource.list(parent).stream())
                .sorted(Comparator.comparing(place -> Files.exists(place.resolve(LegacyExport.MANIFEST))))
                .map(place -> place.resolve(LegacyExport.GENESIS))
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                .toList();
    }

    /** A shared lock conflicts with a node's exclusive one and needs no write access. A copied folder may lack the file. */
    private static Optional<FileChannel> lock(Path folder) throws IOException {
        Path file = folder.resolve("journal/owner.lock");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        if (!tryShare(channel)) {
            channel.close();
            throw new UserError("DATA_DIR_IN_USE", folder + " belongs to a running node", "stop it first");
        }
        return Optional.of(channel);
    }

    private static boolean tryShare(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException heldInThisJvm) {
            return false;
        }
    }

    @Override
    public Optional<ExportManifest> manifest() {
        return Optional.empty();
    }

    @Override
    public List<Path> blobs() throws IOException {
        List<Path> blobs = new ArrayList<>();
        for (Path prefix : LegacySource.list(folder.resolve("blobs"))) {
            // The other folders hold unfinished uploads and damaged files.
            if (prefix.getFileName().toString().matches("[0-9a-f]{2}")) {
                blobs.addAll(LegacySource.list(prefix));
            }
        }
        return blobs;
    }

    @Override
    public void forEachEntry(EntrySink sink) throws IOException {
        JournalScan.entries(folder.resolve("journal"), entry -> {
            sink.accept(entry);
            return true;
        });
    }

    @Override
    public void close() throws IOException {
        if (lock.isPresent()) {
            lock.get().close();
        }
    }
}
