package computer.autonet.adapter.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A temporary folder that is deleted with its files on {@link #close}, or when the JVM is interrupted. */
public final class ScratchFolder implements AutoCloseable {
    private final Path path;
    private final Thread cleanup = new Thread(this::delete, "scratch-cleanup");
    private int files;

    private ScratchFolder(Path path) {
        this.path = path;
        Runtime.getRuntime().addShutdownHook(cleanup);
    }

    /** A folder in {@code java.io.tmpdir}. */
    public static ScratchFolder create() {
        return in(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** A hidden folder in {@code parent}, so that its files can be renamed into {@code parent}. */
    public static ScratchFolder in(Path parent) {
        try {
            return new ScratchFolder(Files.createTempDirectory(parent, ".autonet-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An unused name in this folder. */
    public Path newPath() {
        return path.resolve("part-" + files++);
    }

    /** Copies a stream that cannot be read twice, such as a pipe, to a file. */
    public Path spool(InputStream in, String name, long limit) throws IOException {
        Path file = newPath();
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            long size = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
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
        try {
            Runtime.getRuntime().removeShutdownHook(cleanup);
        } catch (IllegalStateException shuttingDown) {
            return;
        }
        delete();
    }

    private void delete() {
        if (!Files.exists(path)) {
            return;
        }
        try (Stream<Path> entries = Files.walk(path)) {
            for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(entry);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
