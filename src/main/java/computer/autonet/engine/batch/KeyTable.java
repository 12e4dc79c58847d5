package computer.autonet.engine.batch;

import computer.autonet.port.file.PrivateFolder;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A hash table from answers' names to numbers, with linear probing. One that is too large for its share of the heap is on disk, where
 * a filter of at most 8 MiB spares most reads for absent names.
 */
final class KeyTable implements Closeable {
    /** No stored value may be this. */
    static final long ABSENT = 0;

    /** The two halves of a name, and its value. */
    private static final int SLOT_LONGS = 3;

    private static final int SLOT_BYTES = SLOT_LONGS * Long.BYTES;
    private static final int SLOTS_PER_READ = 16;
    private static final int MAX_FILTER_BITS = 1 << 26;

    private record Slot(long index, long value) {}

    private final @Nullable PrivateFolder folder;
    private @Nullable RandomAccessFile file;

    /** The slots, unless they are in the file. */
    private final long @Nullable [] memory;

    private final long slots;
    private final int filterBits;
    private final BitSet filter;

    /** It takes up to {@code capacity} names. */
    KeyTable(long capacity, int heapBytes) throws IOException {
        slots = 2 * capacity + 1;
        memory = slots * SLOT_BYTES <= heapBytes ? new long[(int) slots * SLOT_LONGS] : null;
        filterBits = (int) Math.min(MAX_FILTER_BITS, 64 * slots);
        filter = new BitSet(memory == null ? filterBits : 0);
        folder = memory == null ? PrivateFolder.temporary() : null;
    }

    private RandomAccessFile seek(long index) throws IOException {
        if (file == null) {
            file = new RandomAccessFile(
                    Objects.requireNonNull(folder).path().resolve("keys").toFile(), "rw");
            file.setLength(slots * SLOT_BYTES);
        }
        file.seek(index * SLOT_BYTES);
        return file;
    }

    long get(AnswerKey.Name name) throws IOException {
        return memory != null || filter.get(Math.floorMod(name.low(), filterBits)) ? find(name).value : ABSENT;
    }

    void put(AnswerKey.Name name, long value) throws IOException {
        long index = find(name).index;
        if (memory != null) {
            int at = (int) index * SLOT_LONGS;
            memory[at] = name.high();
            memory[at + 1] = name.low();
            memory[at + 2] = value;
            return;
        }
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
        name.write(slot);
        seek(index).write(slot.putLong(value).array());
        filter.set(Math.floorMod(name.low(), filterBits));
    }

    /** The name's slot, or the free one that it would take. */
    private Slot find(AnswerKey.Name name) throws IOException {
        for (long index = Math.floorMod(name.high(), slots); ; index %= slots) {
            long[] longs = memory == null ? read(index) : memory;
            for (int at = memory == null ? 0 : (int) index * SLOT_LONGS; at < longs.length; at += SLOT_LONGS) {
                if (longs[at + 2] == ABSENT || (longs[at] == name.high() && longs[at + 1] == name.low())) {
                    return new Slot(index, longs[at + 2]);
                }
                index++;
            }
        }
    }

    private long[] read(long index) throws IOException {
        byte[] bytes = new byte[(int) Math.min(SLOTS_PER_READ, slots - index) * SLOT_BYTES];
        seek(index).readFully(bytes);
        long[] longs = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).asLongBuffer().get(longs);
        return longs;
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            if (file != null) {
                file.close();
            }
        }
    }
}
