package computer.autonet.testkit;

import computer.autonet.port.storage.IndexStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** An index in memory, which counts its use and can fail as a killed program does. */
public final class MemoryIndex implements IndexStore {
    public final NavigableMap<String, String> rows = new ConcurrentSkipListMap<>();

    /** Calls, plus the rows that scans have returned. */
    public long cost;

    /** Every write after this many fails. */
    public long writesLeft = Long.MAX_VALUE;

    @Override
    public Optional<String> get(String key) {
        cost++;
        return Optional.ofNullable(rows.get(key));
    }

    @Override
    public void put(String key, String value) {
        write();
        rows.put(key, value);
    }

    @Override
    public void remove(String key) {
        write();
        rows.remove(key);
    }

    @Override
    public SortedMap<String, String> scan(String prefix, String after, int limit) {
        SortedMap<String, String> found = new TreeMap<>();
        for (var row = rows.higherEntry(prefix + after);
                row != null && row.getKey().startsWith(prefix) && found.size() < limit;
                row = rows.higherEntry(row.getKey())) {
            found.put(row.getKey().substring(prefix.length()), row.getValue());
        }
        cost += 1 + found.size();
        return found;
    }

    @Override
    public void sync() {
        write();
    }

    private void write() {
        cost++;
        if (writesLeft-- <= 0) {
            throw new UncheckedIOException(new IOException("killed"));
        }
    }
}
