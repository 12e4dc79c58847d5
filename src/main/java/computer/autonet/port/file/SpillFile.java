package computer.autonet.port.file;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that are appended and read at any position. A temporary one stays in the heap while it is small, so that a small job touches
 * no disk. It uses no channel, which the interrupt of one reader would close for all. For one thread at a time.
 */
public final class SpillFile implements Closeable {
    static final int BUFFER_BYTES = 1 << 16;

    private @Nullable PrivateFolder folder;
    private @Nullable RandomAccessFile file;
    private Path path;
    private long stored;

    /** The bytes after the stored ones. */
    private byte[] buffer = {};

    private int buffered;

    /** An empty one in a private temporary folder, which closing deletes. */
    public SpillFile() {
        path = Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Opens or creates a file that stays. */
    public SpillFile(Path path) throws IOException {
        this.path = path;
        file = new RandomAccessFile(path.toFile(), "rw");
        stored = file.length();
    }

    /** The place to name in an error. */
    public Path path() {
        return path;
    }

    public long size() {
        return stored + buffered;
    }

    public void append(byte[] bytes) throws IOException {
        if (buffered + (long) bytes.length > BUFFER_BYTES) {
            flush();
        }
        if (bytes.length > BUFFER_BYTES) {
            store(bytes, bytes.length);
            return;
        }
        if (buffered + bytes.length > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(BUFFER_BYTES, 2 * (buffered + bytes.length)));
        }
        System.arraycopy(bytes, 0, buffer, buffered, bytes.length);
        buffered += bytes.length;
    }

    /** Throws EOFException for a range past the end. */
    public ByteBuffer read(long position, int length) throws IOException {
        if (position >= stored && position + length <= size()) {
            int start = (int) (position - stored);
            return ByteBuffer.wrap(Arrays.copyOfRange(buffer, start, start + length));
        }
        if (position + length > stored) {
            flush();
        }
        byte[] bytes = new byte[length];
        seek(position).readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private void flush() throws IOException {
        store(buffer, buffered);
        buffered = 0;
    }

    private void store(byte[] bytes, int length) throws IOException {
        seek(stored).write(bytes, 0, length);
        stored += length;
    }

    private RandomAccessFile seek(long position) throws IOException {
        if (folder == null && file == null) {
            folder = PrivateFolder.temporary();
            path = folder.path().resolve("rows");
        }
        if (file == null) {
            file = new RandomAccessFile(path.toFile(), "rw");
        }
        file.seek(position);
        return file;
    }

    @Override
    public void close() throws IOException {
        try (var temporary = folder;
                var opened = file) {
            if (temporary == null && opened != null && buffered > 0) {
                flush();
            }
        }
    }
}
