package computer.autonet.port.training;

import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.Optional;

/**
 * Durable write-once storage for a participant's held-out sets, updates and votes, so that none is made twice after a
 * crash. A second write to a key is ignored, and old keys may be evicted. Thread-safe.
 */
public interface WorkStore {
    /** Starts the keys of trace points. They are many and can be recomputed, so they must not evict other keys. */
    String TRACE_PREFIX = "trace-";

    /** Starts the keys of copies of an owner's blobs, which the owner may have withdrawn since. */
    String COPY_PREFIX = "blob-";

    /** What was first saved under the key; the caller owns the array. */
    Optional<byte[]> load(String key);

    /**
     * Returns when the bytes would survive a crash.
     *
     * @param key letters, digits and dashes, at most 200
     */
    void save(String key, byte[] content);

    /** Frees the space of a key that is no longer needed. A store may ignore this. */
    default void remove(String key) {}

    /** How many more bytes fit. */
    default long freeBytes() {
        return Long.MAX_VALUE;
    }

    /** A view of this store that records each key that it saves or loads as used by the project. A store may ignore this. */
    default WorkStore forProject(ProcessId project) {
        return this;
    }

    /** The projects with recorded keys. */
    default List<ProcessId> projects() {
        return List.of();
    }

    /** Forgets which keys a project has used, so that they are the first to be evicted. */
    default void release(ProcessId project) {}

    /** Removes the keys that only this project has used, and releases the others. */
    default void erase(ProcessId project) {}
}
