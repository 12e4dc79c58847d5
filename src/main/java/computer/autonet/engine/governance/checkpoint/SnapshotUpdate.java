package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.StateCodec;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.engine.sync.SnapshotKeys;
import computer.autonet.engine.sync.SnapshotRecord;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A stored snapshot, and the states that will replace parts of it. New states are written beside the old ones, and one atomic
 * write makes them current, so a kill leaves the old snapshot or the new (SYNC-03).
 */
final class SnapshotUpdate {
    /**
     * What is known of a state without reading it.
     *
     * @param number of the checkpoint at which it was saved
     * @param surplus messages sent minus messages received; the sum over all processes is in flight
     */
    private record Index(LogHead head, long number, long surplus) {
        static Index decode(Bytes row) {
            ByteBuffer in = ByteBuffer.wrap(row.toArray());
            return new Index(
                    new LogHead(in.getLong(), SnapshotKeys.hash(in), SnapshotKeys.hash(in)),
                    in.getLong(),
                    in.getLong());
        }

        Bytes encode() {
            return Bytes.of(ByteBuffer.allocate(3 * Long.BYTES + 2 * Hash.SIZE)
                    .putLong(head.entries())
                    .put(head.head().toArray())
                    .put(head.stateRoot().toArray())
                    .putLong(number)
                    .putLong(surplus)
                    .array());
        }

        SnapshotRecord record(ProcessId process) {
            return new SnapshotRecord(number, Optional.of(process));
        }
    }

    /** A snapshot whose heads and states are those of a checkpoint in the gateway's log. */
    record Verified(CertifiedHeads heads, LogsSnapshot manifest, CommitteeStart start) {}

    private final SnapshotStore store;
    private final long committed;
    private final Map<ProcessId, Index> added = new HashMap<>();

    /** Removes what an unfinished update has left. */
    SnapshotUpdate(SnapshotStore store) {
        this.store = store;
        this.committed =
                store.get(SnapshotKeys.COMMITTED).map(SnapshotKeys::number).orElse(0L);
        forEachRow(SnapshotKeys.recordsAfter(committed), (key, value) -> store.write(Map.of(key, Bytes.EMPTY)));
    }

    /** The checkpoint of the stored snapshot; 0 if there is none. */
    long committed() {
        return committed;
    }

    int addedStates() {
        return added.size();
    }

    private void forEachRow(Bytes after, BiConsumer<Bytes, Bytes> action) {
        Bytes end = SnapshotKeys.end(after);
        for (var rows = store.scan(after, end, SnapshotKeys.CHUNK_BYTES);
                !rows.isEmpty();
                rows = store.scan(rows.lastKey(), end, SnapshotKeys.CHUNK_BYTES)) {
            rows.forEach(action);
        }
    }

    /** Writes a state under a checkpoint after {@link #committed}, and returns its size. */
    int add(long number, ProcessState<?> state) {
        var index = new Index(CertifiedLogs.headOf(state), number, sum(state.sent()) - sum(state.received()));
        Map<Bytes, Bytes> write = new HashMap<>();
        Index replaced = added.put(state.id(), index);
        if (replaced != null) {
            replaced.record(state.id()).delete(store, write);
        }
        byte[] content = StateCodec.encode(state).toArray();
        index.record(state.id()).put(content, write);
        store.write(write);
        return content.length;
    }

    private static long sum(Map<ProcessId, Long> sequences) {
        return sequences.values().stream().mapToLong(Long::longValue).sum();
    }

    void commit(LogsSnapshot manifest) {
        Map<Bytes, Bytes> write = new HashMap<>();
        added.forEach((process, index) -> {
            stored(store, process).ifPresent(old -> old.record(process).delete(store, write));
            write.put(key(process), index.encode());
        });
        SnapshotRecord.manifest(committed).delete(store, write);
        SnapshotRecord.manifest(manifest.number()).put(manifest.manifest(), write);
        write.put(SnapshotKeys.COMMITTED, SnapshotKeys.bytes(manifest.number()));
        store.write(write);
    }

    private static Bytes key(ProcessId process) {
        return Bytes.join(SnapshotKeys.HEADS, SnapshotKeys.name(process));
    }

    private static Optional<Index> stored(SnapshotStore store, ProcessId process) {
        return store.get(key(process)).map(Index::decode);
    }

    /** The added state, else the stored one, else the initial one. */
    ProcessState<?> state(ProcessId process, Genesis genesis) {
        return Optional.ofNullable(added.get(process))
                .or(() -> stored(store, process))
                .<ProcessState<?>>map(index -> read(store, process, index))
                .orElseGet(() -> Replica.of(process, genesis).process());
    }

    /** Reads a stored state, which must have this certified head. */
    static ProcessState<?> load(SnapshotStore store, ProcessId process, CertifiedHeads heads) {
        return UnusableSnapshotException.guard(() -> read(
                store,
                process,
                stored(store, process)
                        .filter(index -> index.head().stateRoot().equals(Tables.at(heads.states(), process)))
                        .orElseThrow(() -> new UnusableSnapshotException("it lacks the state of " + process))));
    }

    private static ProcessState<?> read(SnapshotStore store, ProcessId process, Index index) {
        ProcessState<?> state =
                StateCodec.decode(process, Bytes.of(index.record(process).read(store)));
        if (!CertifiedLogs.headOf(state).equals(index.head())) {
            throw new UnusableSnapshotException("its state of " + process + " is damaged");
        }
        return state;
    }

    /** SYNC-02: compares the stored and added states with the manifest's checkpoint. It reads only the committee's state. */
    Verified verify(LogsSnapshot manifest, NetworkClient network, Genesis genesis) {
        ProcessState<?> committee = state(ProcessId.committee(genesis.networkId()), genesis);
        CommitteeStart start = NetworkLogs.await(
                        network, CommitteeStart.read(network, genesis, committee, manifest.number()))
                .orElseThrow(() -> new UnusableSnapshotException("the network does not have its checkpoint"));
        Map<ProcessId, Index> all = new HashMap<>(added);
        forEachRow(
                SnapshotKeys.HEADS,
                (key, row) -> all.putIfAbsent(
                        SnapshotKeys.process(ByteBuffer.wrap(key.toArray()).position(1)), Index.decode(row)));
        CertifiedHeads heads = CertifiedHeads.of(Tables.mapValues(all, Index::head));
        long inFlight = all.values().stream().mapToLong(Index::surplus).sum();
        if (!heads.match(start.checkpoint().certificate())) {
            throw new UnusableSnapshotException("it differs from checkpoint " + manifest.number());
        }
        if (inFlight
                != manifest.underWay().stream()
                        .mapToLong(way -> way.messages().size())
                        .sum()) {
            throw new UnusableSnapshotException("it does not list the " + inFlight + " messages in flight");
        }
        return new Verified(heads, manifest, start);
    }
}
