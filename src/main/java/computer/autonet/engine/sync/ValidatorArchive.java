package computer.autonet.engine.sync;

import computer.autonet.base.Bytes;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.committee.Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Proofs of the validator set at recent checkpoints, from which workers start (SYNC-06). */
public record ValidatorArchive(SnapshotStore store) {
    /** Checkpoints between two stored proofs. A worker replays the committee's entries from the earlier one. */
    private static final int SPACING = 32;

    /** About two months with a checkpoint every ten seconds, and longer on a quieter network. */
    static final int CHECKPOINTS_KEPT = 500_000;

    /** Adds consecutive checkpoints, with the proof for the last of them. */
    public void add(List<Certificate> checkpoints, Bytes proof) {
        Map<Bytes, Bytes> write = new HashMap<>();
        for (Certificate checkpoint : checkpoints) {
            Bytes slot = Bytes.join(SnapshotKeys.ID_RING, SnapshotKeys.bytes(checkpoint.number() % CHECKPOINTS_KEPT));
            Bytes id = Bytes.join(
                    SnapshotKeys.NUMBER_BY_ID, Bytes.of(checkpoint.id().toArray()));
            store.get(slot).filter(old -> !old.equals(id)).ifPresent(old -> {
                write.put(old, Bytes.EMPTY);
                store.get(old).ifPresent(number -> write.put(key(SnapshotKeys.number(number)), Bytes.EMPTY));
            });
            write.put(slot, id);
            write.put(id, SnapshotKeys.bytes(checkpoint.number()));
        }
        long number = checkpoints.get(checkpoints.size() - 1).number();
        Bytes numbered = Bytes.join(SnapshotKeys.bytes(number), proof);
        write.put(SnapshotKeys.NEWEST_VALIDATORS, numbered);
        if (older(number)
                .filter(row -> number - SnapshotKeys.number(row) < SPACING)
                .isEmpty()) {
            write.put(key(number), numbered);
        }
        store.write(write);
    }

    /** The proof at or before the checkpoint with this id; the newest for an empty id. */
    Optional<Bytes> find(Bytes id) {
        Optional<Bytes> newest = store.get(SnapshotKeys.NEWEST_VALIDATORS);
        Optional<Bytes> found = id.isEmpty()
                ? newest
                : store.get(Bytes.join(SnapshotKeys.NUMBER_BY_ID, id))
                        .map(SnapshotKeys::number)
                        .flatMap(number -> newest.filter(row -> SnapshotKeys.number(row) <= number)
                                .or(() -> older(number)));
        return found.map(row -> Bytes.of(Arrays.copyOfRange(row.toArray(), Long.BYTES, row.size())));
    }

    private Optional<Bytes> older(long number) {
        return store.scan(key(number + 1), SnapshotKeys.end(SnapshotKeys.OLDER_VALIDATORS), 1).values().stream()
                .findFirst();
    }

    /** Newest first, so that a forward scan finds the proof before a checkpoint. */
    private static Bytes key(long number) {
        return Bytes.join(SnapshotKeys.OLDER_VALIDATORS, SnapshotKeys.bytes(Long.MAX_VALUE - number));
    }
}
