package computer.autonet.testkit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.journal.SigningStore;
import computer.autonet.port.journal.SnapshotStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The disk of a machine that a test starts and stops. */
public class MemorySnapshot implements SnapshotStore, SigningStore {
    private final TreeMap<Bytes, Bytes> kept = new TreeMap<>();
    private final Map<Hash, String> signed = new HashMap<>();

    @Override
    public SigningStore signingRecords() {
        return this;
    }

    @Override
    public synchronized Optional<String> read(Hash network) {
        return Optional.ofNullable(signed.get(network));
    }

    @Override
    public synchronized void update(Hash network, Function<Optional<String>, String> change) {
        signed.put(network, change.apply(read(network)));
    }

    @Override
    public String location(Hash network) {
        return "the record in memory";
    }

    @Override
    public synchronized Optional<Bytes> get(Bytes key) {
        return Optional.ofNullable(kept.get(key));
    }

    @Override
    public synchronized SortedMap<Bytes, Bytes> scan(Bytes after, Bytes before, int maxBytes) {
        var rows = new TreeMap<Bytes, Bytes>();
        long bytes = 0;
        for (var row = kept.higherEntry(after);
                row != null && row.getKey().compareTo(before) < 0 && bytes < maxBytes;
                row = kept.higherEntry(row.getKey())) {
            rows.put(row.getKey(), row.getValue());
            bytes += row.getKey().size() + row.getValue().size();
        }
        return rows;
    }

    @Override
    public synchronized void write(Map<Bytes, Bytes> rows) {
        rows.forEach((key, value) -> kept.compute(key, (same, old) -> value.isEmpty() ? null : value));
    }

    /** A copy of the content. */
    public synchronized SortedMap<Bytes, Bytes> rows() {
        return new TreeMap<>(kept);
    }

    @Override
    public synchronized void clear() {
        kept.clear();
    }

    @Override
    public void close() {}
}
