package computer.autonet.ml.data;

import computer.autonet.port.file.PathNames;
import computer.autonet.port.file.PrivateFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Numbered temporary files in a {@link PrivateFolder}. */
public final class ScratchFolder implements AutoCloseable {
    private static final String UNPACKED = ".autonet-unpacked";

    private final Path parent;
    private final List<SpoolFile> spools = new ArrayList<>();
    private @Nullable PrivateFolder folder;
    private int files;

    private ScratchFolder(Path parent) {
        this.parent = parent;
    }

    /** A folder in {@code java.io.tmpdir}. Most readers need no file, so it is created for the first one. */
    public static ScratchFolder create() {
        return new ScratchFolder(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** A hidden folder in {@code parent}, so that its files can be renamed into {@code parent}. */
    public static ScratchFolder in(Path parent) {
        var scratch = new ScratchFolder(parent);
        var unused = scratch.path();
        return scratch;
    }

    private synchronized Path path() {
        try {
            if (folder == null) {
                folder = PrivateFolder.in(parent, ".autonet-");
            }
            return folder.path();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file without a name, of which even a kill leaves nothing. It is closed with this folder at the latest. */
    public SpoolFile newSpool() {
        var spool = new SpoolFile();
        spools.add(spool);
        return spool;
    }

    /** An unused name in this folder. */
    public Path newPath() {
        return path().resolve("part-" + files++);
    }

    /** An unused path for the content of {@code archive}, which {@link #nameOf} calls by the archive's file name. */
    Path newPathFor(String archive) throws IOException {
        return Files.createDirectories(newPath().resolve(UNPACKED))
                .resolve(Path.of(archive).getFileName());
    }

    /** What messages call a path: itself, or {@code photos.zip/cat/1.png} if it was unpacked from an archive. */
    public static String nameOf(Path path) {
        for (int i = 1; i < path.getNameCount(); i++) {
            if (path.getName(i - 1).toString().equals(UNPACKED)) {
                return PathNames.portable(path.subpath(i, path.getNameCount()));
            }
        }
        return path.toString();
    }

    static boolean isUnpacked(Path path) {
        return !nameOf(path).equals(path.toString());
    }

    /** Copies a stream that cannot be read twice, such as a pipe, to a file. */
    public Path spool(InputStream in, String name, long limit) throws IOException {
        Path file = newPath();
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            long size = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                Cancellation.check();
                size += count;
                if (size > limit) {
                    throw DataLimits.exceeded(name, limit, "bytes", "save it to a file first");
                }
                out.write(buffer, 0, count);
            }
        }
        return file;
    }

    @Override
    public void close() {
        try (var created = folder) {
            for (SpoolFile spool : spools) {
                spool.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
