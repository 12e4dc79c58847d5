package computer.autonet.port.journal;

import computer.autonet.base.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An ordered key-value store for recomputable state. Thread-safe; a disk failure throws {@link java.io.UncheckedIOException}.
 */
public interface SnapshotStore extends AutoCloseable {
    Optional<Bytes> get(Bytes key);

    /** The first rows strictly between two keys, as of one moment. Ends with the row that reaches {@code maxBytes}. */
    SortedMap<Bytes, Bytes> scan(Bytes after, Bytes before, int maxBytes);

    /** Writes all rows or none; an empty value deletes its row. A power cut may lose the latest writes, but keeps their order. */
    void write(Map<Bytes, Bytes> rows);

    /** The single file in which earlier releases kept the snapshot, if it exists. It is never changed, so a rollback can use it. */
    default Optional<byte[]> legacyFile() {
        return Optional.empty();
    }

    /** The signing records beside this store. They cannot be recomputed, so {@link #clear} keeps them. */
    SigningStore signingRecords();

    /** Deletes all rows, also from a damaged store. */
    void clear();

    @Override
    void close();
}
