package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.ScratchFolder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The size of each group of examples by class, kept on disk. Data without classes has the single class 0. */
final class GroupIndex {
    private static final int SORT_MEMORY = 16 << 20;

    /** Examples that must stay on one side of the split. */
    record Group(long key, SortedMap<Integer, Long> sizes) {
        long size() {
            long total = 0;
            for (long size : sizes.values()) {
                total += size;
            }
            return total;
        }
    }

    private final ExternalSort entries;
    private final long[] classSizes;

    GroupIndex(ScratchFolder scratch, int classes) {
        this.entries = new ExternalSort(scratch, SORT_MEMORY);
        this.classSizes = new long[classes];
    }

    void add(long key, int label) {
        classSizes[label]++;
        entries.add(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(key)
                .putInt(label)
                .array());
    }

    long[] classSizes() {
        return classSizes.clone();
    }

    long size() {
        return Arrays.stream(classSizes).sum();
    }

    /** Streams the groups in the unsigned order of their keys. */
    void forEach(Consumer<Group> sink) {
        Deque<Group> open = new ArrayDeque<>();
        entries.forEach(entry -> {
            ByteBuffer in = ByteBuffer.wrap(entry);
            long key = in.getLong();
            if (!open.isEmpty() && open.element().key() != key) {
                sink.accept(open.remove());
            }
            if (open.isEmpty()) {
                open.add(new Group(key, new TreeMap<>()));
            }
            open.element().sizes().merge(in.getInt(), 1L, Long::sum);
        });
        open.forEach(sink);
    }
}
