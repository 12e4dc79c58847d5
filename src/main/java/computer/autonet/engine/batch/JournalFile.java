package computer.autonet.engine.batch;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32;

/** An append-only file of records with checksums. For one thread at a time. */
final class JournalFile implements Closeable {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int MAX_RECORD_BYTES = 128 << 20;

    private final RandomAccessFile file;
    private long end;

    /** Passes on each record with its position, and cuts the file at the first that is incomplete. */
    JournalFile(Path path, ObjLongConsumer<ByteBuffer> records) throws IOException {
        file = new RandomAccessFile(path.toFile(), "rw");
        for (Optional<ByteBuffer> next = read(0); next.isPresent(); next = read(end)) {
            records.accept(next.get(), end);
            end += HEADER_BYTES + next.get().capacity();
        }
        file.setLength(end);
    }

    /** Returns the record's position once it is on the disk. */
    long append(byte[] record) throws IOException {
        long position = end;
        file.seek(position);
        file.write(ByteBuffer.allocate(HEADER_BYTES)
                .putInt(record.length)
                .putInt(checksum(record))
                .array());
        file.write(record);
        file.getFD().sync();
        end = file.getFilePointer();
        return position;
    }

    Optional<ByteBuffer> read(long position) throws IOException {
        long left = file.length() - position - HEADER_BYTES;
        if (left <= 0) {
            return Optional.empty();
        }
        file.seek(position);
        int size = file.readInt();
        int checksum = file.readInt();
        if (size <= 0 || size > Math.min(left, MAX_RECORD_BYTES)) {
            return Optional.empty();
        }
        byte[] record = new byte[size];
        file.readFully(record);
        return checksum(record) == checksum ? Optional.of(ByteBuffer.wrap(record)) : Optional.empty();
    }

    private static int checksum(byte[] record) {
        var crc = new CRC32();
        crc.update(record);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
