package computer.autonet.port.storage;

import java.util.Optional;
import java.util.SortedMap;

/**
 * Sorted rows of ASCII text on disk. A crash keeps a prefix of the writes, which includes all before the last {@link #sync}. Thread-safe; a
 * failing disk throws {@link java.io.UncheckedIOException}.
 */
public interface IndexStore {
    Optional<String> get(String key);

    void put(String key, String value);

    void remove(String key);

    /** The first {@code limit} rows with this prefix whose remaining key is greater than {@code after}, by that remaining key. */
    SortedMap<String, String> scan(String prefix, String after, int limit);

    void sync();
}
