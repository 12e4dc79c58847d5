package computer.autonet.process.host;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.OutboxCodec;
import computer.autonet.codec.SnapshotRows;
import computer.autonet.codec.StateTable;
import computer.autonet.port.journal.ProcessSnapshot;
import computer.autonet.protocol.process.ProcessState;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots of one process: state and outbox (HOST-10). A store that supports {@link ProcessSnapshot} gets only the changes since
 * the last one, any other the whole.
 */
final class Checkpoints<S> implements SnapshotAdapter<Hosted<S>> {
    private final ProcessId id;
    private final BooleanSupplier holds;
    private @Nullable SnapshotRows stored;
    private long storedNumber;
    private @Nullable SnapshotRows underWay;

    /** @param holds whether the last write counts */
    Checkpoints(ProcessId id, BooleanSupplier holds) {
        this.id = id;
        this.holds = holds;
    }

    /**
     * A snapshot on its way to a store.
     *
     * @param before the one that is there, as far as the host knows
     */
    record Taken(
            Hosted<?> hosted, SnapshotRows rows, @Nullable SnapshotRows before, long follows, boolean counts)
            implements ProcessSnapshot {
        @Override
        public Bytes rest() {
            return rows.rest();
        }

        @Override
        public void rows(boolean all, BiConsumer<Bytes, @Nullable Bytes> told) {
            rows.changes(all ? null : before, told);
        }

        /** An {@code autonet.v1.HostSnapshot}. */
        Bytes whole() {
            if (!counts) {
                throw new IllegalStateException("a state is not kept whose host may not write");
            }
            return OutboxCodec.encode(hosted.state(), hosted.outbox());
        }
    }

    /** HOST-11. It does not fail: Pekko also takes one at the end of a recovery, which would begin again, and again. */
    @Override
    public Object toJournal(Hosted<S> hosted) {
        var rows = new SnapshotRows(hosted.state(), hosted.outbox());
        boolean counts = holds.getAsBoolean();
        underWay = counts ? rows : null;
        return new Taken(hosted, rows, stored, storedNumber, counts);
    }

    /** The snapshot that was taken last is there. */
    void stored(long number) {
        if (underWay != null) {
            stored = underWay;
            storedNumber = number;
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the codec gives the state of the id's kind
    public Hosted<S> fromJournal(Object from) {
        if (!(from instanceof ProcessSnapshot.Kept kept)) {
            var snapshot = OutboxCodec.decode(id, ((JournalRecord.Checkpoint) from).snapshot());
            return new Hosted<>((ProcessState<S>) snapshot.state(), snapshot.outbox());
        }
        var snapshot = SnapshotRows.join(
                id,
                kept.rest(),
                kept.rows().stream()
                        .map(row -> new StateTable.Row(row.key(), row.content()))
                        .toList());
        stored = new SnapshotRows(snapshot.state(), snapshot.outbox());
        storedNumber = kept.number();
        return new Hosted<>((ProcessState<S>) snapshot.state(), snapshot.outbox());
    }
}
