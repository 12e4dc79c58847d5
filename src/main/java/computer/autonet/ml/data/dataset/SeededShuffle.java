package computer.autonet.ml.data.dataset;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.ScratchFolder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Shuffles records into an order that depends only on the seed and on the records as a multiset (DATA-10). A first sort numbers
 * the copies of each record; a second sorts by a hash of seed, copy number and record, which scatters duplicates too.
 */
final class SeededShuffle {
    private static final int KEY_BYTES = 8;
    private static final int SORT_MEMORY = 48 << 20;

    private final long seed;
    private final ExternalSort byContent;
    private final ExternalSort byHash;
    private byte[] previous = {};
    private long copy;

    SeededShuffle(ScratchFolder scratch, long seed) {
        this(scratch, seed, SORT_MEMORY);
    }

    /** Uses about {@code memory} bytes of heap. */
    SeededShuffle(ScratchFolder scratch, long seed, long memory) {
        this.seed = seed;
        this.byContent = new ExternalSort(scratch, memory);
        this.byHash = new ExternalSort(scratch, memory);
    }

    void add(byte[] record) {
        byContent.add(record);
    }

    void drain(Consumer<byte[]> sink, Consumer<String> progress) {
        var hashed = new ProgressCounter("shuffling", progress);
        byContent.drain(record -> {
            byHash.add(keyed(record));
            hashed.increment();
        });
        var written = new ProgressCounter("writing", progress);
        byHash.drain(keyed -> {
            sink.accept(Arrays.copyOfRange(keyed, KEY_BYTES, keyed.length));
            written.increment();
        });
    }

    private byte[] keyed(byte[] record) {
        copy = Arrays.equals(record, previous) ? copy + 1 : 0;
        previous = record;
        Hash key = Hash.digest(
                ByteBuffer.allocate(2 * Long.BYTES).putLong(seed).putLong(copy).array(), record);
        return ByteBuffer.allocate(KEY_BYTES + record.length)
                .put(key.toArray(), 0, KEY_BYTES)
                .put(record)
                .array();
    }
}
