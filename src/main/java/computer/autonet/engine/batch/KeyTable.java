package computer.autonet.engine.batch;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A hash table from answers' names to numbers, with linear probing. One that is too large for its share of the heap is on disk, where
 * a filter of at most 8 MiB spares most reads for absent names.
 */
final class KeyTable implements Closeable {
    /** No stored value may be this. */
    static final long ABSENT = 0;

    private static final int SLOT_BYTES = AnswerKey.ID_BYTES + Long.BYTES;
    private static final int SLOTS_PER_READ = 16;
    private static final int MAX_FILTER_BITS = 1 << 26;

    private record Slot(long index, long value) {}

    private final RandomAccessFile file;

    /** The slots, unless they are in the file. */
    private final byte @Nullable [] memory;

    private final long slots;
    private final int filterBits;
    private final BitSet filter;

    /** It takes up to {@code capacity} names. */
    KeyTable(Path path, long capacity, int heapBytes) throws IOException {
        slots = (2 * capacity / SLOTS_PER_READ + 1) * SLOTS_PER_READ;
        filterBits = (int) Math.min(MAX_FILTER_BITS, 64 * slots);
        filter = new BitSet(filterBits);
        file = new RandomAccessFile(path.toFile(), "rw");
        memory = slots * SLOT_BYTES <= heapBytes ? new byte[(int) (slots * SLOT_BYTES)] : null;
        file.setLength(memory == null ? slots * SLOT_BYTES : 0);
    }

    long get(AnswerKey.Name name) throws IOException {
        return filter.get(Math.floorMod(name.low(), filterBits)) ? find(name).value : ABSENT;
    }

    void put(AnswerKey.Name name, long value) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
        name.write(slot);
        slot.putLong(value);
        long position = find(name).index * SLOT_BYTES;
        if (memory == null) {
            file.seek(position);
            file.write(slot.array());
        } else {
            System.arraycopy(slot.array(), 0, memory, (int) position, SLOT_BYTES);
        }
        filter.set(Math.floorMod(name.low(), filterBits));
    }

    /** The name's slot, or the free one that it would take. */
    private Slot find(AnswerKey.Name name) throws IOException {
        long index = Math.floorMod(name.high(), slots / SLOTS_PER_READ) * SLOTS_PER_READ;
        while (true) {
            for (ByteBuffer read = slotsFrom(index); read.hasRemaining(); index++) {
                AnswerKey.Name found = AnswerKey.Name.read(read);
                long value = read.getLong();
                if (value == ABSENT || found.equals(name)) {
                    return new Slot(index, value);
                }
            }
            index %= slots;
        }
    }

    private ByteBuffer slotsFrom(long index) throws IOException {
        if (memory != null) {
            return ByteBuffer.wrap(memory, (int) (index * SLOT_BYTES), SLOTS_PER_READ * SLOT_BYTES);
        }
        byte[] bytes = new byte[SLOTS_PER_READ * SLOT_BYTES];
        file.seek(index * SLOT_BYTES);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
