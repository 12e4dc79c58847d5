package computer.autonet.port;

import java.util.Optional;

/**
 * Keeps the newest snapshot of something that can be computed again. For one thread; both methods throw
 * {@link java.io.UncheckedIOException} where the disk fails.
 */
public interface SnapshotStore {
    /** The caller owns the array. */
    Optional<byte[]> load();

    /** A crash leaves the old one or the new. */
    void replace(byte[] snapshot);
}
