package computer.autonet.port.journal;

import java.util.Optional;

/**
 * Stores the latest snapshot of recomputable state. Not thread-safe; both methods throw {@link
 * java.io.UncheckedIOException} on a disk failure.
 */
public interface SnapshotStore {
    /** The caller owns the array. */
    Optional<byte[]> load();

    /** A crash leaves the old one or the new. */
    void replace(byte[] snapshot);
}
