package computer.autonet.ml.data.dataset.split;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.support.ProgressMeter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Shuffles records into an order that depends only on the seed and on the records as a multiset (DATA-10). A first sort numbers
 * the copies of each record; a second sorts by a hash of seed, copy number and record, which scatters duplicates too.
 */
public final class SeededShuffle {
    private static final int SORT_MEMORY = 24 << 20;

    private final long seed;
    private final ExternalSort byContent;
    private final ExternalSort byHash;
    private byte[] previous = {};
    private long copy;
    private long count;

    public SeededShuffle(ScratchFolder scratch, long seed) {
        this(scratch, seed, SORT_MEMORY);
    }

    /** Uses about {@code memory} bytes of heap. */
    SeededShuffle(ScratchFolder scratch, long seed, long memory) {
        this.seed = seed;
        this.byContent = new ExternalSort(scratch, memory);
        this.byHash = new ExternalSort(scratch, memory);
    }

    public void add(byte[] record) {
        add(record, 0);
    }

    /** The tag travels with the record, and does not decide its position. */
    void add(byte[] record, long tag) {
        count++;
        byContent.add(ByteBuffer.allocate(Integer.BYTES + record.length + Long.BYTES)
                .putInt(record.length)
                .put(record)
                .putLong(tag)
                .array());
    }

    public void drain(Consumer<byte[]> sink) {
        drainTagged((record, tag) -> sink.accept(record));
    }

    void drainTagged(ObjLongConsumer<byte[]> sink) {
        pass("shuffling", byContent, entry -> byHash.add(keyed(entry)));
        pass("writing", byHash, keyed -> {
            int end = keyed.length - Long.BYTES;
            sink.accept(
                    Arrays.copyOfRange(keyed, Long.BYTES, end),
                    ByteBuffer.wrap(keyed).getLong(end));
        });
    }

    private void pass(String activity, ExternalSort sorted, Consumer<byte[]> sink) {
        try (var meter = ProgressMeter.start(activity, count, "examples")) {
            sorted.drain(entry -> {
                Cancellation.check();
                sink.accept(entry);
                meter.advance(1);
            });
        }
    }

    private byte[] keyed(byte[] entry) {
        byte[] record = Arrays.copyOfRange(entry, Integer.BYTES, entry.length - Long.BYTES);
        copy = Arrays.equals(record, previous) ? copy + 1 : 0;
        previous = record;
        int length = entry.length - Integer.BYTES;
        return ByteBuffer.allocate(Long.BYTES + length)
                .putLong(key(seed, copy, record))
                .put(entry, Integer.BYTES, length)
                .array();
    }

    /** Where the first copy of a record comes, in unsigned order. */
    public static long key(long seed, byte[] record) {
        return key(seed, 0, record);
    }

    private static long key(long seed, long copy, byte[] record) {
        Hash hash = Hash.digest(
                ByteBuffer.allocate(2 * Long.BYTES).putLong(seed).putLong(copy).array(), record);
        return ByteBuffer.wrap(hash.toArray()).getLong();
    }
}
