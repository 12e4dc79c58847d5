package computer.autonet.engine.batch;

import computer.autonet.port.file.SpillFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A list of numbers in a file, 8 bytes each. It is fast when read in order. For one thread at a time. */
final class NumberFile implements Closeable {
    private static final int WINDOW = 512;

    private final SpillFile file;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;

    /** A temporary one. */
    NumberFile() {
        file = new SpillFile();
    }

    /** Opens or creates the file. */
    NumberFile(Path path) throws IOException {
        file = new SpillFile(path);
    }

    long size() {
        return file.size() / Long.BYTES;
    }

    void add(long number) throws IOException {
        file.append(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    long get(long index) {
        if (index < windowStart || index >= windowStart + window.capacity() / Long.BYTES) {
            try {
                window =
                        file.read(index * Long.BYTES, Long.BYTES * (int) Math.max(1, Math.min(WINDOW, size() - index)));
            } catch (IOException e) {
                throw RecordBytes.failure(file.path(), e);
            }
            windowStart = index;
        }
        return window.getLong(Long.BYTES * (int) (index - windowStart));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
