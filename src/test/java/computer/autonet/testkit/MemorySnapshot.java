package computer.autonet.testkit;

import computer.autonet.port.journal.SnapshotStore;
import java.util.Optional;

/** The disk of a machine that a test starts and stops. */
public final class MemorySnapshot implements SnapshotStore {
    private Optional<byte[]> kept = Optional.empty();

    @Override
    public Optional<byte[]> load() {
        return kept.map(byte[]::clone);
    }

    @Override
    public void replace(byte[] snapshot) {
        kept = Optional.of(snapshot.clone());
    }
}
