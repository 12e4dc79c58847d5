package computer.autonet.port.file;

import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Replaces a file atomically: writes a temporary file beside it, syncs it, renames it, and syncs the directory. One writer of a
 * file at a time, except with {@link #replaceShared}.
 */
public final class WholeFile {
    private static final String DRAFT = ".new";

    /** As many as Linux follows. */
    private static final int MOST_LINKS = 40;

    /** No write takes this long, so an older draft is left from a crash. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private WholeFile() {}

    /** When this returns, a crash leaves the new content. An existing file keeps its mode. */
    public static void replace(Path file, ByteBuffer... content) throws IOException {
        replace(file, DRAFT, new FileAttribute<?>[0], content);
    }

    /** The same for a file that only its owner reads (0600), from its first byte on. */
    public static void replacePrivate(Path file, ByteBuffer... content) throws IOException {
        replace(file, DRAFT, ownerOnly(file), content);
    }

    /** Like {@link #replace}, for a file that several programs may write at once: each has its own draft, and the last one wins. */
    public static void replaceShared(Path file, ByteBuffer... content) throws IOException {
        replace(file, sharedDraftSuffix(file), new FileAttribute<?>[0], content);
    }

    /** What to append to a file's name for a draft of one's own. Removes the drafts that crashes have left. */
    static String sharedDraftSuffix(Path file) throws IOException {
        removeAbandonedDrafts(behindLinks(file));
        return "." + UUID.randomUUID() + DRAFT;
    }

    private static void removeAbandonedDrafts(Path file) throws IOException {
        Pattern name =
                Pattern.compile(Pattern.quote(file.getFileName() + ".") + "[0-9a-f-]{36}" + Pattern.quote(DRAFT));
        long before = System.currentTimeMillis() - ABANDONED.toMillis();
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(
                file.resolveSibling(""),
                path -> name.matcher(String.valueOf(path.getFileName())).matches())) {
            for (Path draft : drafts) {
                // Zero if its writer has renamed it meanwhile.
                if (draft.toFile().lastModified() < before) {
                    Files.deleteIfExists(draft);
                }
            }
        }
    }

    private static void replace(Path file, String suffix, FileAttribute<?>[] attributes, ByteBuffer... content)
            throws IOException {
        Path absolute = behindLinks(file);
        Path folder = absolute.resolveSibling("");
        Path draft = absolute.resolveSibling(absolute.getFileName() + suffix);
        Files.deleteIfExists(draft);
        try {
            try (FileChannel out = FileChannel.open(
                    draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
                if (attributes.length == 0 && Files.exists(absolute)) {
                    FileAccess.copyPermissions(absolute, draft);
                }
                for (ByteBuffer part : content) {
                    while (part.hasRemaining()) {
                        out.write(part);
                    }
                }
                out.force(true);
            }
            Renames.move(draft, absolute, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(draft);
        }
        sync(folder);
    }

    /** The file that a link leads to, also where nothing is there yet: to replace the link would leave that one as it was. */
    public static Path behindLinks(Path file) throws IOException {
        Path at = file.toAbsolutePath();
        for (int i = 0; Files.isSymbolicLink(at); i++) {
            if (i == MOST_LINKS) {
                throw new FileSystemLoopException(file.toString());
            }
            at = at.resolveSibling(Files.readSymbolicLink(at));
        }
        return at;
    }

    /** Forces a file, or the names in a folder, to disk. On Windows Java cannot open a folder, so that is left to NTFS's log. */
    public static void sync(Path path) throws IOException {
        boolean windows = OperatingSystem.isWindows();
        if (windows && Files.isDirectory(path)) {
            return;
        }
        try (FileChannel channel =
                FileChannel.open(path, windows ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** For files that only their owner reads, where the file system knows owners. */
    public static FileAttribute<?>[] ownerOnly(Path file) throws IOException {
        return FileAccess.privateFile(file);
    }
}
