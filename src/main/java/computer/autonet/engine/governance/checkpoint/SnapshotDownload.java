package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.Ids;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.engine.sync.SnapshotKeys;
import computer.autonet.engine.sync.SnapshotRecord;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.Owed;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the states that changed since the stored snapshot (SYNC-01, SYNC-02). A state that changes meanwhile moves to the end of
 * the source's rows and arrives again, so the states are those of one checkpoint when the manifest is reached.
 */
final class SnapshotDownload {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownload.class);

    /** Decoding takes several times a record's size. */
    private static final long MAX_RECORD_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 32, 1 << 30);

    /** A head takes less than a KiB while a snapshot is verified. */
    private static final long MAX_STATES = Runtime.getRuntime().maxMemory() >> 10;

    private final NetworkClient network;
    private final Genesis genesis;
    private final SnapshotStore store;
    private int sources = 1;
    private long newestCheckpoint;

    SnapshotDownload(NetworkClient network, Genesis genesis, SnapshotStore store) {
        this.network = network;
        this.genesis = genesis;
        this.store = store;
    }

    /** Tries one source after another, and returns whether the store now has a newer snapshot. */
    boolean run() {
        for (int source = 0; source < sources; source++) {
            int tried = source;
            try {
                if (UnusableSnapshotException.guard(() -> download(tried))) {
                    return true;
                }
            } catch (UnusableSnapshotException e) {
                LOG.warn("the snapshot of source {} is refused: {}", source, e.getMessage());
            } catch (CompletionException e) {
                LOG.debug("source {} does not serve a snapshot", source, e);
            }
        }
        return false;
    }

    private boolean download(int source) {
        var update = new SnapshotUpdate(store);
        Optional<LogsSnapshot> manifest = readRecords(source, update);
        if (manifest.isEmpty()) {
            return false;
        }
        update.verify(manifest.get(), network, genesis);
        manifest.get().underWay().stream()
                .collect(Collectors.groupingBy(LogsSnapshot.UnderWay::source, TreeMap::new, Collectors.toList()))
                .forEach((sender, ways) -> requireSent(update.state(sender, genesis), ways, update));
        update.commit(manifest.get());
        LOG.info(
                "downloaded {} states of checkpoint {}",
                update.addedStates(),
                manifest.get().number());
        return true;
    }

    /** Returns the manifest; empty if the rows end before it. */
    private Optional<LogsSnapshot> readRecords(int source, SnapshotUpdate update) {
        Bytes after = SnapshotKeys.recordsAfter(update.committed());
        SnapshotRecord current = SnapshotRecord.manifest(0);
        var content = new ByteArrayOutputStream();
        for (var rows = chunk(source, after); !rows.isEmpty(); rows = chunk(source, after)) {
            for (GetCertifiedStateResponse.Row row : rows) {
                Bytes key = Ids.bytes(row.getKey());
                require(key.compareTo(after) > 0, "its rows are out of order");
                after = key;
                SnapshotRecord record = SnapshotRecord.of(key);
                if (!record.equals(current)) {
                    requireCheckpoint(record.number());
                    current = record;
                    content.reset();
                }
                require(
                        (long) content.size() + row.getValue().size() <= MAX_RECORD_BYTES
                                && update.addedStates() < MAX_STATES,
                        "it is too large for this heap (AUTONET_HEAP)");
                if (!SnapshotRecord.append(Ids.bytes(row.getValue()), content)) {
                    continue;
                }
                if (record.process().isEmpty()) {
                    LogsSnapshot manifest = LogsSnapshot.ofManifest(content.toByteArray());
                    require(manifest.number() == record.number(), "its manifest is of another checkpoint");
                    return Optional.of(manifest);
                }
                update.add(record.number(), StateCodec.decode(record.process().get(), Bytes.of(content.toByteArray())));
            }
        }
        return Optional.empty();
    }

    private List<GetCertifiedStateResponse.Row> chunk(int source, Bytes after) {
        GetCertifiedStateResponse response = NetworkLogs.await(
                network,
                network.certifiedState(GetCertifiedStateRequest.newBuilder()
                        .setSource(source)
                        .setRowsAfter(Ids.bytes(after))
                        .build()));
        sources = Math.min(response.getSources(), StateServer.MAX_SOURCES);
        return response.getRowsList();
    }

    private void requireCheckpoint(long number) {
        if (number > newestCheckpoint) {
            newestCheckpoint = NetworkLogs.await(network, network.committee())
                            .state()
                            .certification()
                            .number()
                    - 1;
        }
        require(number > 0 && number <= newestCheckpoint, "the network does not have its checkpoint");
    }

    /** A checkpoint fixes how many messages are in flight. Only the sender's entries tell what they say. */
    private void requireSent(ProcessState<?> sender, List<LogsSnapshot.UnderWay> ways, SnapshotUpdate update) {
        String why = "its messages in flight differ from the log of " + sender.id();
        Map<Owed, Hash> claimed = new HashMap<>();
        for (LogsSnapshot.UnderWay way : ways) {
            long sequence = update.state(way.receiver(), genesis).received().getOrDefault(sender.id(), 0L);
            for (Hash message : way.messages()) {
                require(claimed.put(new Owed(way.receiver(), ++sequence), message) == null, why);
            }
            require(sequence == sender.sent().getOrDefault(way.receiver(), 0L), why);
        }
        var log = new BackwardLog(network, sender);
        while (!claimed.isEmpty()) {
            require(log.hasPrevious(), why);
            SealedEntry entry = log.previous();
            Outbox.EMPTY.after(sender.id(), entry.draft(), entry.hash()).owed().forEach((place, message) -> {
                Hash hash = claimed.remove(place);
                require(hash == null || hash.equals(CertifiedLogs.digest(message)), why);
            });
        }
    }

    private static void require(boolean condition, String why) {
        if (!condition) {
            throw new UnusableSnapshotException(why);
        }
    }
}
