package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.PendingLogs;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.ValidatorsProof;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.engine.sync.SnapshotKeys;
import computer.autonet.engine.sync.SnapshotRecord;
import computer.autonet.engine.sync.ValidatorArchive;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a machine loads, downloads and saves its certified states (CERT-19). For one thread. */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    /** So snapshots write about as much as the journal does, however large the states are. */
    private static final int BYTES_PER_ENTRY = 1_024;

    /** Bounds what a restart replays after a large save. */
    private static final int MAX_UNSAVED_CHECKPOINTS = 32;

    /** Fewer checkpoints are replayed, because a source's snapshot may be no newer. */
    private static final int FAR_BEHIND = 2 * MAX_UNSAVED_CHECKPOINTS;

    /** A node that has just started may not know the other sources yet. */
    private static final long FIRST_RETRY_MILLIS = 5_000;

    private static final long LONGEST_RETRY_MILLIS = 600_000;

    private final NetworkClient network;
    private final SnapshotStore store;
    private long savedNumber;
    private long entriesUntilNext;
    private long nextDownloadMillis = Long.MIN_VALUE;
    private long retryMillis = FIRST_RETRY_MILLIS;

    /** Whether the store has to be cleared before its next use. */
    private boolean discarded;

    private boolean failing;

    Snapshots(NetworkClient network, SnapshotStore store) {
        this.network = network;
        this.store = store;
    }

    long savedNumber() {
        return savedNumber;
    }

    /** Starts logs that have read nothing at the stored snapshot; empty if there is no valid one, and they start at genesis. */
    Optional<CommitteeStart> restore(Genesis genesis, CertifiedLogs logs) {
        Optional<SnapshotUpdate.Verified> found = Optional.empty();
        try {
            if (!discarded) {
                found = UnusableSnapshotException.guard(() -> load(genesis, logs.pending()));
            }
        } catch (UnusableSnapshotException e) {
            discard(e);
        }
        savedNumber = found.map(snapshot -> snapshot.manifest().number()).orElse(0L);
        entriesUntilNext = 0;
        logs.resume(
                found.map(SnapshotUpdate.Verified::heads).orElse(CertifiedHeads.NONE),
                found.map(snapshot -> snapshot.manifest().underWay()).orElse(List.of()),
                process -> SnapshotUpdate.load(store, process, logs.heads()));
        found.ifPresent(snapshot ->
                archive(genesis, List.of(snapshot.start().checkpoint().certificate()), logs));
        return found.map(SnapshotUpdate.Verified::start);
    }

    private Optional<SnapshotUpdate.Verified> load(Genesis genesis, PendingLogs pending) {
        var stored = new SnapshotUpdate(store);
        if (stored.committed() == 0) {
            Optional<SnapshotUpdate.Verified> imported =
                    store.legacyFile().map(LogsSnapshot::ofLegacyFile).map(legacy -> importLegacy(legacy, genesis));
            // Nothing is known about the origin of its other rows.
            discarded = imported.isEmpty();
            return imported;
        }
        SnapshotUpdate.Verified verified = stored.verify(
                LogsSnapshot.ofManifest(
                        SnapshotRecord.manifest(stored.committed()).read(store)),
                network,
                genesis);
        store.get(SnapshotKeys.CURSOR)
                .map(row -> ByteBuffer.wrap(row.toArray()))
                .ifPresent(in -> {
                    Bytes cursor = SnapshotKeys.take(in, in.getChar());
                    List<ProcessId> logs = new ArrayList<>();
                    while (in.hasRemaining()) {
                        logs.add(SnapshotKeys.process(in));
                    }
                    pending.resume(cursor, logs);
                });
        return Optional.of(verified);
    }

    /** Without this, all validators of an upgraded network would replay its whole history at once. */
    private SnapshotUpdate.Verified importLegacy(LogsSnapshot legacy, Genesis genesis) {
        store.clear();
        var update = new SnapshotUpdate(store);
        legacy.states().forEach(state -> update.add(legacy.number(), state));
        SnapshotUpdate.Verified verified = update.verify(legacy, network, genesis);
        update.commit(legacy);
        LOG.info("imported {} states of checkpoint {}", update.addedStates(), legacy.number());
        return verified;
    }

    /** Logs that were restored before must not be used afterwards. */
    void discard(UnusableSnapshotException why) {
        discarded = true;
        nextDownloadMillis = Long.MIN_VALUE;
        LOG.warn("the certified state is rebuilt, because its snapshot is of no use: {}", why.getMessage());
    }

    /** Returns whether a newer snapshot was stored, from which new logs have to be restored. */
    boolean downloadIfBehind(Genesis genesis, long checkpoints) {
        if (checkpoints <= FAR_BEHIND || network.timer().millis() < nextDownloadMillis || !write(() -> {})) {
            return false;
        }
        if (new SnapshotDownload(network, genesis, store).run()) {
            return true;
        }
        nextDownloadMillis = network.timer().millis() + retryMillis;
        retryMillis = Math.min(LONGEST_RETRY_MILLIS, 2 * retryMillis);
        return false;
    }

    /** @param taken the certificates that the logs have just gone on to */
    void saveIfDue(Genesis genesis, List<Certificate> taken, CertifiedLogs logs) {
        long number = taken.get(taken.size() - 1).number();
        entriesUntilNext -= taken.stream().mapToLong(Certificate::entries).sum();
        if (entriesUntilNext <= 0 || number - savedNumber >= MAX_UNSAVED_CHECKPOINTS) {
            write(() -> save(number, logs));
        }
        archive(genesis, taken, logs);
    }

    private void save(long number, CertifiedLogs logs) {
        LogsSnapshot changed = logs.snapshot(number);
        var update = new SnapshotUpdate(store);
        long bytes = 0;
        for (ProcessState<?> state : changed.states()) {
            bytes += update.add(number, state);
        }
        update.commit(changed);
        logs.saved();
        savedNumber = number;
        entriesUntilNext = bytes / BYTES_PER_ENTRY;
        failing = false;
    }

    private void archive(Genesis genesis, List<Certificate> taken, CertifiedLogs logs) {
        ProcessState<?> committee = logs.certified(ProcessId.committee(genesis.networkId()));
        if (committee.nextSlot() > 0) {
            Bytes proof = ValidatorsProof.encode(taken.get(taken.size() - 1).number(), committee, logs.heads());
            write(() -> new ValidatorArchive(store).add(taken, proof));
        }
    }

    /** CERT-17: lets a restart list only the logs that changed since now. */
    void saveCursor(PendingLogs pending) {
        Bytes cursor = pending.cursor();
        List<ProcessId> logs = pending.logs();
        ByteBuffer out = ByteBuffer.allocate(Character.BYTES + cursor.size() + logs.size() * SnapshotKeys.PROCESS_BYTES)
                .putChar((char) cursor.size())
                .put(cursor.toArray());
        logs.forEach(process -> out.put(SnapshotKeys.name(process).toArray()));
        write(() -> store.write(Map.of(SnapshotKeys.CURSOR, Bytes.of(out.array()))));
    }

    /** Returns whether it succeeded. Warns once, and not of a write that the certifier's end has interrupted. */
    private boolean write(Runnable writing) {
        try {
            if (discarded) {
                store.clear();
                discarded = false;
            }
            writing.run();
            return true;
        } catch (UncheckedIOException e) {
            if (!failing && !Thread.currentThread().isInterrupted()) {
                LOG.warn("certified states stay in memory, and the next start reads them again: {}", e.getMessage());
            }
            failing = true;
            return false;
        }
    }
}
