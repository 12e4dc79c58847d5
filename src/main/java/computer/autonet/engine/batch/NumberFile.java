package computer.autonet.engine.batch;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A list of numbers in a file, 8 bytes each. It is fast when read in order. For one thread at a time. */
final class NumberFile implements Closeable {
    private static final int WINDOW = 512;

    private final Path path;
    private final DataOutputStream out;
    private final RandomAccessFile in;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;
    private long size;

    /** Opens or creates the file. */
    NumberFile(Path path) throws IOException {
        this.path = path;
        out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(path.toFile(), true)));
        in = new RandomAccessFile(path.toFile(), "r");
        size = in.length() / Long.BYTES;
    }

    long size() {
        return size;
    }

    void add(long number) throws IOException {
        out.writeLong(number);
        size++;
    }

    long get(long index) {
        if (index < windowStart || index >= windowStart + window.capacity() / Long.BYTES) {
            byte[] bytes = new byte[Long.BYTES * (int) Math.max(1, Math.min(WINDOW, size - index))];
            try {
                out.flush();
                in.seek(index * Long.BYTES);
                in.readFully(bytes);
            } catch (IOException e) {
                throw RecordBytes.failure(path, e);
            }
            window = ByteBuffer.wrap(bytes);
            windowStart = index;
        }
        return window.getLong(Long.BYTES * (int) (index - windowStart));
    }

    @Override
    public void close() throws IOException {
        try (in) {
            out.close();
        }
    }
}
