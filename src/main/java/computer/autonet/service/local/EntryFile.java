package computer.autonet.service.local;

import computer.autonet.base.Bytes;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;

/**
 * An append-only file of records: length and CRC-32C in four bytes each, then the content. One thread appends at a time; any thread
 * may read and sync.
 */
final class EntryFile implements AutoCloseable {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** Far above any entry. Bounds the memory that a damaged length can claim. */
    private static final int MAX_RECORD_BYTES = 64 << 20;

    private final Path file;
    private final FileChannel channel;
    private volatile long size;
    private long syncedSize;

    EntryFile(Path file) throws IOException {
        this.file = file;
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        size = channel.size();
    }

    /**
     * Passes each record and its offset to the reader, and removes a torn last record. Call it first.
     *
     * @throws UserError if an intact record follows a damaged one, because participants may have acted on both
     */
    void recover(ObjLongConsumer<Bytes> reader) throws IOException {
        long end = 0;
        for (Optional<Bytes> next = read(0); next.isPresent(); next = read(end)) {
            reader.accept(next.get(), end);
            end += HEADER_BYTES + next.get().size();
        }
        for (long later = end + 1; later < size; later++) {
            if (read(later).isPresent()) {
                throw new UserError(
                        "JOURNAL_DAMAGED",
                        file + " is damaged at byte " + end,
                        "restore its folder from a backup, or delete that folder to start again");
            }
        }
        channel.truncate(end);
        size = end;
    }

    /** The first result that the reader has for a record. It changes nothing, so another process may own the file. */
    <T> Optional<T> first(Function<Bytes, Optional<T>> reader) throws IOException {
        long end = 0;
        for (Optional<Bytes> next = read(0); next.isPresent(); next = read(end)) {
            Optional<T> result = reader.apply(next.get());
            if (result.isPresent()) {
                return result;
            }
            end += HEADER_BYTES + next.get().size();
        }
        return Optional.empty();
    }

    /** Returns the record's offset. */
    long append(Bytes content) throws IOException {
        byte[] bytes = content.toArray();
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + bytes.length)
                .putInt(bytes.length)
                .putInt(checksum(bytes))
                .put(bytes)
                .flip();
        long offset = size;
        while (record.hasRemaining()) {
            channel.write(record, offset + record.position());
        }
        size = offset + record.limit();
        return offset;
    }

    /** Empty unless an intact record starts there. */
    Optional<Bytes> read(long offset) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        int length = fill(header, offset) ? header.getInt(0) : 0;
        if (length <= 0 || length > Math.min(MAX_RECORD_BYTES, size - offset)) {
            return Optional.empty();
        }
        byte[] content = new byte[length];
        return fill(ByteBuffer.wrap(content), offset + HEADER_BYTES)
                        && checksum(content) == header.getInt(Integer.BYTES)
                ? Optional.of(Bytes.of(content))
                : Optional.empty();
    }

    private boolean fill(ByteBuffer buffer, long offset) throws IOException {
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, offset + buffer.position()) < 0) {
                return false;
            }
        }
        return true;
    }

    private static int checksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return (int) crc.getValue();
    }

    /** Returns when everything appended so far is on disk. Concurrent callers share one flush. */
    void sync() throws IOException {
        long needed = size;
        synchronized (this) {
            if (syncedSize < needed) {
                long flushed = size;
                channel.force(false);
                syncedSize = flushed;
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
