package computer.autonet.service.train.record;

import computer.autonet.audit.ExportException;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.UserCache;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.file.WorkingFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Replaces the export of a training. It reuses the earlier export's blobs, which the network may have pruned since (RETAIN-08). */
record ProjectExport(LogSource source, Path folder, Set<BlobId> omitted, Consumer<RuntimeException> checkpointFailure) {
    void write(List<ProcessId> projects) throws IOException {
        WorkingFolder.create(folder.resolveSibling(""));
        if (Files.exists(folder)) {
            // After an interruption, the blobs that were set aside are the complete ones.
            if (!Files.exists(earlier()) && Files.isDirectory(folder.resolve("blobs"))) {
                Renames.move(folder.resolve("blobs"), earlier(), StandardCopyOption.ATOMIC_MOVE);
            }
            Folders.delete(folder);
        }
        // It has the encoded rows, and its parent may be a folder of the user's.
        Folders.createPrivate(folder);
        var unused = new Exporter(source, note -> {}, this::copy)
                .cachingCheckpointsIn(UserCache.folder().resolve("checkpoints"))
                .onCheckpointFailure(checkpointFailure)
                .writeProjects(folder, projects);
        WorkingFolder.protect(folder);
        if (Files.exists(earlier())) {
            // A half-deleted folder must not keep that name.
            Folders.delete(Renames.move(earlier(), folder.resolve("discarded"), StandardCopyOption.ATOMIC_MOVE));
        }
    }

    private Path earlier() {
        return folder.resolveSibling("blobs-of-" + folder.getFileName());
    }

    private boolean copy(BlobId id, Path file) {
        if (omitted.contains(id)) {
            return false;
        }
        try {
            Path saved = earlier().resolve(id.toString());
            Optional<byte[]> kept =
                    Files.isRegularFile(saved) ? Optional.of(Files.readAllBytes(saved)) : Optional.empty();
            if (kept.filter(bytes -> BlobId.of(bytes).equals(id)).isPresent()) {
                WholeFile.replace(file, ByteBuffer.wrap(kept.get()));
                return true;
            }
            Optional<byte[]> fetched =
                    ModelCache.ofUser().find(id, Integer.MAX_VALUE).or(() -> source.blob(id));
            if (fetched.isPresent()) {
                Files.write(file, fetched.get());
            }
            return fetched.isPresent();
        } catch (IOException e) {
            throw ExportException.unwritable(file, e);
        }
    }
}
