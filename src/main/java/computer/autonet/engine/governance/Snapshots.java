package computer.autonet.engine.governance;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.committee.Certificate;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves a machine's certified logs and restores them, so that a start does not read all history (CERT-19). For one thread. */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    /** So snapshots write about as much as the journal does, however large the states are. */
    private static final int BYTES_PER_ENTRY = 1_024;

    /** One is in memory three times while it is read or written. */
    private static final long MOST_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 16, 1 << 30);

    private final SnapshotStore store;

    /** Loaded, and waiting for the committee's log to show its certificate. */
    private Optional<LogsSnapshot> loaded = Optional.empty();

    private long entriesUntilNext;
    private boolean failing;

    Snapshots(SnapshotStore store) {
        this.store = store;
    }

    /** @param nextNumber of the certificate that the network makes next */
    void load(long nextNumber) {
        loaded = Optional.empty();
        try {
            Optional<byte[]> kept = store.load();
            entriesUntilNext = entriesAfter(kept.map(bytes -> bytes.length).orElse(0));
            loaded = kept.map(LogsSnapshot::decode);
        } catch (RuntimeException e) {
            // Also what the records of a state refuse, if another version wrote it.
            discard(String.valueOf(e.getMessage()));
        }
        if (loaded.filter(snapshot -> snapshot.number() >= nextNumber).isPresent()) {
            discard("the network does not have its checkpoint");
        }
    }

    /** Gives what was loaded to logs that have read nothing. Returns false while it has to be called again. */
    boolean restore(FollowedCommittee committee, CertifiedLogs logs) {
        if (loaded.isEmpty()) {
            return true;
        }
        LogsSnapshot snapshot = loaded.get();
        Optional<Certificate> certificate = committee.certificate(snapshot.number());
        if (certificate.isEmpty()) {
            return false;
        }
        loaded = Optional.empty();
        if (logs.restore(snapshot, certificate.get())) {
            committee.taken(snapshot.number());
        } else {
            discard("it differs from checkpoint " + snapshot.number());
        }
        return true;
    }

    private void discard(String why) {
        entriesUntilNext = 0;
        loaded = Optional.empty();
        LOG.warn("all certified logs are read again, because their snapshot is of no use: {}", why);
    }

    /** @param taken the certificates that the logs have just gone on to */
    void saveIfDue(List<Certificate> taken, CertifiedLogs logs) {
        entriesUntilNext -= taken.stream().mapToLong(Certificate::entries).sum();
        if (entriesUntilNext > 0) {
            return;
        }
        Optional<byte[]> snapshot =
                logs.snapshot(taken.get(taken.size() - 1).number()).encode(MOST_BYTES);
        entriesUntilNext = entriesAfter(snapshot.isPresent() ? snapshot.get().length : MOST_BYTES);
        snapshot.ifPresentOrElse(
                this::save, () -> notSaved("it would take over a sixteenth of the heap: raise AUTONET_HEAP"));
    }

    private static long entriesAfter(long bytes) {
        return bytes / BYTES_PER_ENTRY;
    }

    private void save(byte[] snapshot) {
        try {
            store.replace(snapshot);
            failing = false;
        } catch (UncheckedIOException e) {
            notSaved(String.valueOf(e.getMessage()));
        }
    }

    /** Warns once, and not of a write that the certifier's end has interrupted. */
    private void notSaved(String why) {
        if (!failing && !Thread.currentThread().isInterrupted()) {
            LOG.warn("no snapshot of the certified logs is kept, so the next start reads more of them: {}", why);
        }
        failing = true;
    }
}
