package computer.autonet.app.aging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Append-only records in a mapped file, so that a long history stays off the heap that is measured. */
final class ByteArena {
    private static final int SEGMENT_BYTES = 64 << 20;

    private final Path file;
    private final List<ByteBuffer> segments = new ArrayList<>();
    private long storedBytes;

    ByteArena(Path file) {
        this.file = file;
    }

    /** Returns the record's address. */
    long append(byte[] content) {
        if (segments.isEmpty() || segments.get(segments.size() - 1).remaining() < Integer.BYTES + content.length) {
            addSegment();
        }
        ByteBuffer last = segments.get(segments.size() - 1);
        long address = (segments.size() - 1L) * SEGMENT_BYTES + last.position();
        last.putInt(content.length).put(content);
        storedBytes += content.length;
        return address;
    }

    private void addSegment() {
        try (var channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            segments.add(
                    channel.map(FileChannel.MapMode.READ_WRITE, (long) segments.size() * SEGMENT_BYTES, SEGMENT_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    byte[] read(long address) {
        ByteBuffer segment = segments.get((int) (address / SEGMENT_BYTES));
        int offset = (int) (address % SEGMENT_BYTES);
        byte[] content = new byte[segment.getInt(offset)];
        segment.get(offset + Integer.BYTES, content);
        return content;
    }

    long storedBytes() {
        return storedBytes;
    }
}
