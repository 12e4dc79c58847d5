package computer.autonet.ml.model;

import computer.autonet.base.BlobId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Features by key, within a memory limit. Each entry belongs to the data set that first needed it. For one thread.
 *
 * <p>The set in use may evict any other, so a set that fits is computed only once for a duty, whatever other projects have left
 * here (WORK-25). It never evicts its own entries: training cycles through its data, so that would miss every time.
 */
public final class FeatureStore<K> {
    /** Twice the shards of the largest project. */
    private static final int MAX_SETS = 1_024;

    private final class DataSet {
        final Deque<K> keys = new ArrayDeque<>();
        long lastTurn;
    }

    private final ToIntFunction<K> keyValues;
    private final Map<K, float[]> features = new HashMap<>();

    /** The least recently used set comes first. */
    private final Map<BlobId, DataSet> sets = new LinkedHashMap<>(16, 0.75f, true);

    private DataSet current = new DataSet();
    private long previousTurn;
    private long turns;
    private long bytesLeft;

    /** {@code keyValues} counts the four-byte values that a key holds. */
    public FeatureStore(long maxBytes, ToIntFunction<K> keyValues) {
        this.bytesLeft = maxBytes;
        this.keyValues = keyValues;
    }

    /** Names the data set to which the following entries belong. */
    public void use(BlobId set) {
        DataSet next = sets.computeIfAbsent(set, absent -> new DataSet());
        if (next == current) {
            return;
        }
        current = next;
        previousTurn = next.lastTurn == 0 ? turns + 1 : next.lastTurn;
        next.lastTurn = ++turns;
        if (sets.size() > MAX_SETS) {
            DataSet oldest = sets.remove(sets.keySet().iterator().next());
            while (oldest != null && !oldest.keys.isEmpty()) {
                evictFrom(oldest);
            }
        }
    }

    public Optional<float[]> find(K key) {
        return Optional.ofNullable(features.get(key));
    }

    /** Keeps the row, unless the current set has filled the whole store. */
    public void put(K key, float[] row) {
        if (features.containsKey(key)) {
            return;
        }
        long bytes = bytes(key, row);
        while (bytes > bytesLeft) {
            Optional<DataSet> victim = victim();
            if (victim.isEmpty()) {
                return;
            }
            evictFrom(victim.get());
        }
        features.put(key, row);
        current.keys.add(key);
        bytesLeft -= bytes;
    }

    /**
     * A set that was not used since the current one's previous turn is probably finished, so the oldest of those goes first.
     * Otherwise the sets take turns, as shards do, and the latest is the one that is needed last.
     */
    private Optional<DataSet> victim() {
        DataSet found = null;
        for (DataSet set : sets.values()) {
            if (set != current && !set.keys.isEmpty()) {
                found = set;
                if (set.lastTurn < previousTurn) {
                    break;
                }
            }
        }
        return Optional.ofNullable(found);
    }

    private void evictFrom(DataSet set) {
        K key = set.keys.removeLast();
        find(key).ifPresent(row -> bytesLeft += bytes(key, row));
        features.remove(key);
    }

    private long bytes(K key, float[] row) {
        return FeatureCache.entryBytes(keyValues.applyAsInt(key) + row.length);
    }
}
