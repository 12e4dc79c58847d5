package computer.autonet.port.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads an input into memory only if it is within a limit (CLI-10). */
public final class BoundedInput {
    private BoundedInput() {}

    /**
     * Reads a file, pipe or device to its end.
     *
     * @param limit in bytes, below 2 GiB
     * @param what the expected content, for the error: {@code a charter}
     * @throws FileTooLargeException before reading if the size is known, otherwise one byte past the limit
     */
    public static byte[] read(Path file, long limit, String what) throws IOException {
        requireSize(file, limit, what);
        if (Files.isRegularFile(file) && Files.size(file) > 0) {
            // A known size takes half the memory.
            return Files.readAllBytes(file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString(), limit, what);
        }
    }

    /** Reads a stream to its end and leaves it open; {@code name} identifies it in the error. */
    public static byte[] read(InputStream in, String name, long limit, String what) throws IOException {
        byte[] content = in.readNBytes(Math.toIntExact(limit));
        if (content.length == limit && in.read() >= 0) {
            throw new FileTooLargeException(name + " is too long", limit, what);
        }
        return content;
    }

    /** Checks a file that other code will read. A pipe or device has no size, and passes. */
    public static void requireSize(Path file, long limit, String what) throws IOException {
        if (Files.isDirectory(file)) {
            throw new UnusableFileException(file + " is a folder", "name a file");
        }
        long size = Files.size(file);
        if (size > limit) {
            throw new FileTooLargeException(file + " has " + FileTooLargeException.size(size), limit, what);
        }
    }
}
