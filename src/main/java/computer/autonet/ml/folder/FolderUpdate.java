package computer.autonet.ml.folder;

import computer.autonet.port.file.PathNames;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Replaces several files of a folder atomically (DATA-12). The folder itself cannot be swapped: it may be a mount point
 * or the working directory. So one rename commits the new files to a hidden subfolder, from which they move into place.
 * A reader that uses {@link #locate} sees all old files or all new ones, wherever the writer was killed.
 */
record FolderUpdate(Path folder) {
    static final String PENDING = ".autonet-pending";

    private Path pending() {
        return folder.resolve(PENDING);
    }

    /** The current version of a file. */
    Path locate(String name) {
        Path committed = pending().resolve(name);
        return Files.exists(committed) ? committed : folder.resolve(name);
    }

    /** Makes the files of {@code draft}, a folder on the same file system, the current versions. */
    void commit(Path draft) throws IOException {
        finish();
        Renames.move(draft, pending(), StandardCopyOption.ATOMIC_MOVE);
        WholeFile.sync(folder);
    }

    /** Moves any committed files into place. */
    void finish() throws IOException {
        if (Files.isDirectory(pending(), LinkOption.NOFOLLOW_LINKS)) {
            merge(pending(), folder);
        }
    }

    private static void merge(Path from, Path to) throws IOException {
        List<Path> entries;
        try (var listing = Files.list(from)) {
            entries = listing.sorted(PathNames::compare).toList();
        }
        for (Path entry : entries) {
            Path target = to.resolve(from.relativize(entry));
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && Files.isDirectory(target)) {
                merge(entry, target);
            } else {
                Renames.move(entry, target, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        WholeFile.sync(to);
        Files.delete(from);
    }
}
