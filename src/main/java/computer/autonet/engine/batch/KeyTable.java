package computer.autonet.engine.batch;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;

/** A hash table on disk from answers' names to numbers, with linear probing. A filter of at most 8 MiB spares most reads for absent names. */
final class KeyTable implements Closeable {
    /** No stored value may be this. */
    static final long ABSENT = 0;

    private static final int SLOT_BYTES = AnswerKey.ID_BYTES + Long.BYTES;
    private static final int SLOTS_PER_READ = 16;
    private static final int MAX_FILTER_BITS = 1 << 26;

    private record Slot(long index, long value) {}

    private final RandomAccessFile file;
    private final long slots;
    private final int filterBits;
    private final BitSet filter;

    /** It takes up to {@code capacity} names. */
    KeyTable(Path path, long capacity) throws IOException {
        slots = (2 * capacity / SLOTS_PER_READ + 1) * SLOTS_PER_READ;
        filterBits = (int) Math.min(MAX_FILTER_BITS, 64 * slots);
        filter = new BitSet(filterBits);
        file = new RandomAccessFile(path.toFile(), "rw");
        file.setLength(slots * SLOT_BYTES);
    }

    long get(AnswerKey.Name name) throws IOException {
        return filter.get(Math.floorMod(name.low(), filterBits)) ? find(name).value : ABSENT;
    }

    void put(AnswerKey.Name name, long value) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
        name.write(slot);
        slot.putLong(value);
        file.seek(find(name).index * SLOT_BYTES);
        file.write(slot.array());
        filter.set(Math.floorMod(name.low(), filterBits));
    }

    /** The name's slot, or the free one that it would take. */
    private Slot find(AnswerKey.Name name) throws IOException {
        byte[] bytes = new byte[SLOTS_PER_READ * SLOT_BYTES];
        long index = Math.floorMod(name.high(), slots / SLOTS_PER_READ) * SLOTS_PER_READ;
        while (true) {
            file.seek(index * SLOT_BYTES);
            file.readFully(bytes);
            for (var read = ByteBuffer.wrap(bytes); read.hasRemaining(); index++) {
                AnswerKey.Name found = AnswerKey.Name.read(read);
                long value = read.getLong();
                if (value == ABSENT || found.equals(name)) {
                    return new Slot(index, value);
                }
            }
            index %= slots;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
