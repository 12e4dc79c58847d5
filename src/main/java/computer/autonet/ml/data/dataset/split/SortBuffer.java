package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.SpoolFile;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Byte strings that wait to be sorted in unsigned order. They share one array, so the garbage collector does not copy them one by
 * one. Sorting compares four bytes at a time as integers, and reads further only where these are equal.
 */
final class SortBuffer {
    /** Strings with a longer common prefix are compared whole. */
    private static final int MAX_DEPTH = 256;

    private final long memory;

    /** Each string after its length. */
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    private int count;

    SortBuffer(long memory) {
        this.memory = memory;
    }

    /** An empty buffer has room for any string. */
    boolean hasRoomFor(byte[] string) {
        return count == 0 || bytes.position() + Integer.BYTES + string.length + (long) Long.BYTES * count <= memory;
    }

    void add(byte[] string) {
        int needed = bytes.position() + Integer.BYTES + string.length;
        if (needed > bytes.capacity()) {
            bytes = ByteBuffer.allocate((int) Math.max(needed, Math.min(memory, 8L * needed)))
                    .put(bytes.flip());
        }
        bytes.putInt(string.length).put(string);
        count++;
    }

    /** Appends the strings in order, each after its length, and forgets them. */
    void drainTo(SpoolFile spool) {
        long[] entries = new long[count];
        for (int i = 1; i < count; i++) {
            entries[i] = end(entries[i - 1]);
        }
        sort(entries, 0, count, 0);
        for (long entry : entries) {
            spool.append(bytes.array(), (int) entry, end(entry) - (int) entry);
        }
        bytes.clear();
        count = 0;
    }

    /** An entry's lower half is the position of its string's length. The strings of the range agree in {@code depth} bytes. */
    private void sort(long[] entries, int from, int to, int depth) {
        for (int i = from; i < to; i++) {
            int at = start(entries[i]) + depth;
            if (depth == MAX_DEPTH || at + Integer.BYTES > end(entries[i])) {
                sortWhole(entries, from, to);
                return;
            }
            entries[i] = ((long) (bytes.getInt(at) ^ Integer.MIN_VALUE) << 32) | (int) entries[i];
        }
        Arrays.sort(entries, from, to);
        int first = from;
        for (int i = from + 1; i <= to; i++) {
            if (i == to || entries[i] >> 32 != entries[first] >> 32) {
                if (i - first > 1) {
                    sort(entries, first, i, depth + Integer.BYTES);
                }
                first = i;
            }
        }
    }

    private void sortWhole(long[] entries, int from, int to) {
        byte[] all = bytes.array();
        long[] sorted = Arrays.stream(entries, from, to)
                .boxed()
                .sorted((a, b) -> Arrays.compareUnsigned(all, start(a), end(a), all, start(b), end(b)))
                .mapToLong(Long::longValue)
                .toArray();
        System.arraycopy(sorted, 0, entries, from, sorted.length);
    }

    private static int start(long entry) {
        return (int) entry + Integer.BYTES;
    }

    private int end(long entry) {
        return start(entry) + bytes.getInt((int) entry);
    }
}
