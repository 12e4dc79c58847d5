package computer.autonet.audit;

import computer.autonet.codec.GenesisCodec;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;

/** The writer of an incremental backup: a folder of numbered parts, none of which changes once it has its number (AUDIT-21). */
public final class BackupSeries implements AutoCloseable {
    private static final String LOCK = "series.lock";

    private final Path root;
    private final FileChannel lock;

    private BackupSeries(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /** Adds users' files and anything else to a part whose logs are written. */
    public interface Completion {
        void addTo(Path part, StoredBlobs stored) throws IOException;
    }

    /**
     * A new part.
     *
     * @param notCovered what lost blobs left unchecked
     */
    public record Added(int number, Exporter.Exported exported, List<String> notCovered) {}

    /** @throws ExportException if the folder has something else, or another writer */
    public static BackupSeries open(Path root) throws IOException {
        List<String> names = ExportFolder.list(root);
        if (Files.isRegularFile(root)
                || !(names.isEmpty() || names.contains(LOCK) || names.contains(ExportParts.name(1)))) {
            throw new ExportException(root + " is not an incremental backup; name a new folder");
        }
        Folders.createPrivate(root);
        FileChannel lock = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean held = false;
        try {
            held = lock.tryLock() != null;
        } catch (OverlappingFileLockException inThisProgram) {
            // Reported below, like another program's lock.
        } finally {
            if (!held) {
                lock.close();
            }
        }
        if (!held) {
            throw new ExportException("another backup is writing to " + root + "; wait until it has ended");
        }
        return new BackupSeries(root, lock);
    }

    /**
     * Writes and verifies what has changed since the last part.
     *
     * @throws HistoryDiffersException if the network does not continue this backup
     */
    public Added add(LogSource source, Consumer<String> progress, Completion completion) throws IOException {
        int count = ExportParts.count(root);
        saveGenesis(source.genesisJson(), count);
        var index = new BackupIndex(root.resolve("index"));
        index.resetUnlessOf(count, number -> new ExportFolder(ExportParts.part(root, number)).id());
        for (int number = index.parts() + 1; number <= count; number++) {
            progress.accept("indexing part " + number);
            index.add(ExportParts.part(root, number), index.cursor(), bytes -> {});
        }
        Path draft = root.resolve("unfinished");
        Folders.delete(draft);
        try {
            var exporter = new Exporter(source, progress);
            Exporter.Exported exported = exporter.writeAfter(draft, index);
            completion.addTo(draft, new StoredBlobs(new ExportFolder(draft), index));
            progress.accept("replaying it");
            List<String> notCovered = index.verifyNext(draft);
            Path part = ExportParts.part(root, count + 1);
            Folders.publish(draft, part);
            index.add(part, exporter.cursor(), bytes -> {});
            return new Added(count + 1, exported, notCovered);
        } finally {
            Folders.delete(draft);
        }
    }

    private void saveGenesis(String json, int parts) throws IOException {
        if (parts == 0) {
            WholeFile.replace(root.resolve("genesis.json"), StandardCharsets.UTF_8.encode(json));
        } else if (!GenesisCodec.fromJson(new ExportFolder(root).genesis())
                .networkId()
                .equals(GenesisCodec.fromJson(json).networkId())) {
            throw new ExportException(root + " is the backup of another network; name a new folder");
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
