package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import computer.autonet.port.file.Folders;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * A private folder of kept answers, shared by all jobs of one user (BATCH-13). It needs no lock: each job appends to files of its
 * own, and a reader ignores an incomplete end.
 *
 * @param maxBytes 0 if this job neither reads nor writes answers
 */
public record AnswerFolder(Path path, long maxBytes) {
    public static final Duration RETENTION = Duration.ofDays(30);

    /** What a smaller file counts as, which bounds the number of files. */
    private static final long MIN_FILE_BYTES = 256 << 10;

    private static final String HEX = "[0-9a-f]";

    private record Stored(File file, long bytes, long usedMillis) {}

    public AnswerFolder disabled() {
        return new AnswerFolder(path, 0);
    }

    /** The start of the names of a function's files. It does not reveal the hash from which the keys are derived. */
    private static String prefix(RowIdentity identity) {
        return Hash.digest(identity.function().toArray()).toHex().substring(0, 32);
    }

    List<Path> files(RowIdentity identity) throws IOException {
        return list(prefix(identity) + "-" + HEX.repeat(16) + ".answers");
    }

    Path newFile(RowIdentity identity, long random) throws IOException {
        Folders.createPrivate(path);
        return Files.createFile(
                path.resolve(prefix(identity) + "-" + HexFormat.of().toHexDigits(random) + ".answers"));
    }

    /** Holds the slot up to which the court's log was searched for convictions. */
    Path courtFile(RowIdentity identity) {
        return path.resolve(prefix(identity) + ".court");
    }

    /** An empty file, which never expires, because answers that are in use do not. */
    private Path mark(Hash provider) {
        return path.resolve(provider.toHex() + ".false");
    }

    /** Excludes all of a provider's answers from now on. Without the folder there are none. */
    public void markFalse(Hash provider) throws IOException {
        if (Files.isDirectory(path)) {
            Files.write(mark(provider), new byte[0]);
            touch(mark(provider));
        }
    }

    /** When a provider was last found false; 0 if never. */
    long falseSinceMillis(Hash provider) {
        return mark(provider).toFile().lastModified();
    }

    static void touch(Path file) {
        var unused = file.toFile().setLastModified(System.currentTimeMillis());
    }

    /** Deletes the expired files of a folder that this job does not use. */
    public void expire() {
        try {
            disabled().sweep();
        } catch (IOException unreadable) {
            // A job that uses the folder reports that.
        }
    }

    /** Deletes expired files, and the least recently used beyond the limit. A disabled folder only expires. */
    void sweep() throws IOException {
        List<Stored> files = list(HEX.repeat(32) + "*.{answers,court}").stream()
                .map(Path::toFile)
                .map(file -> new Stored(file, Math.max(MIN_FILE_BYTES, file.length()), file.lastModified()))
                .sorted(Comparator.comparingLong(Stored::usedMillis).reversed())
                .toList();
        long oldest = System.currentTimeMillis() - RETENTION.toMillis();
        long total = 0;
        for (Stored stored : files) {
            total += stored.bytes;
            if (stored.usedMillis < oldest || (maxBytes > 0 && total > maxBytes)) {
                // On Windows, a file that another job has open stays until the next sweep.
                var unused = stored.file.delete();
            }
        }
    }

    private List<Path> list(String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(path)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(path, glob)) {
                files.forEach(found::add);
            }
        }
        return found;
    }
}
