package computer.autonet.ml.model;

import computer.autonet.base.BlobId;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Caches the output of a model's frozen layers by example, in a {@link FeatureStore} of a tenth of the heap. */
public final class FeatureCache {
    private static final int ENTRY_OVERHEAD = 160;

    /** Back ends round differently, so they share no entries. */
    private record Key(Class<?> backend, BlobId example) {}

    private final FeatureStore<Key> store = new FeatureStore<>(maxBytes(), key -> 0);

    /** Hashing an image takes longer than a head's training step on it, so the ids of the latest set are kept. */
    private WeakReference<EncodedExamples> latest = new WeakReference<>(null);

    private final Map<Integer, BlobId> latestIds = new HashMap<>();

    public static long maxBytes() {
        return Runtime.getRuntime().maxMemory() / 10;
    }

    /** The size of an entry with this many four-byte values. */
    public static long entryBytes(int values) {
        return ENTRY_OVERHEAD + (long) Float.BYTES * values;
    }

    /** How many such entries fit. */
    public static long capacity(int values) {
        return maxBytes() / entryBytes(values);
    }

    /** The features of each index. {@code compute} gets the distinct examples that are not cached, if there are any. */
    public List<float[]> get(
            Ops<?> ops, EncodedExamples examples, int[] indices, Function<int[], List<float[]>> compute) {
        List<Key> keys = Arrays.stream(indices)
                .mapToObj(index -> new Key(ops.getClass(), id(examples, index)))
                .toList();
        store.use(examples.id());
        Map<Key, float[]> found = new HashMap<>();
        Map<Key, Integer> missing = new LinkedHashMap<>();
        for (int i = 0; i < indices.length; i++) {
            Key key = keys.get(i);
            int index = indices[i];
            store.find(key).ifPresentOrElse(row -> found.put(key, row), () -> missing.put(key, index));
        }
        if (!missing.isEmpty()) {
            Iterator<float[]> rows = compute.apply(missing.values().stream()
                            .mapToInt(Integer::intValue)
                            .toArray())
                    .iterator();
            for (Key key : missing.keySet()) {
                float[] row = rows.next();
                found.put(key, row);
                store.put(key, row);
            }
        }
        return keys.stream().map(key -> Objects.requireNonNull(found.get(key))).toList();
    }

    private BlobId id(EncodedExamples examples, int index) {
        if (!latest.refersTo(examples)) {
            latest = new WeakReference<>(examples);
            latestIds.clear();
        }
        return latestIds.computeIfAbsent(
                index, absent -> examples.select(new int[] {index}).id());
    }
}
