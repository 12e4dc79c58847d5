package computer.autonet.adapter.journal;

import computer.autonet.base.Bytes;
import computer.autonet.base.Tables;
import computer.autonet.port.journal.ProcessSnapshot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/** Numbers under numbers: the least that has its state kept by row as a process host does. */
final class Register extends EventSourcedBehavior<Register.Command, byte[], SortedMap<Long, Long>>
        implements SnapshotAdapter<SortedMap<Long, Long>> {
    private static final int SNAPSHOT_EVERY = 10;

    sealed interface Command {}

    /** Adds one to the numbers under so many keys from one on, in one write; removes those that are then even. */
    record Count(long from, int keys, ActorRef<Boolean> replyTo) implements Command {}

    record Look(ActorRef<Seen> replyTo) implements Command {}

    record Seen(SortedMap<Long, Long> numbers, int replayed) {}

    private final String store;
    private SortedMap<Long, Long> stored = Tables.empty();
    private long storedNumber;
    private SortedMap<Long, Long> underWay = Tables.empty();
    private int replayed;

    private Register(String id, String store) {
        super(PersistenceId.ofUniqueId(id));
        this.store = store;
    }

    static Behavior<Command> create(String id, String store) {
        return new Register(id, store);
    }

    private record Taken(SortedMap<Long, Long> before, SortedMap<Long, Long> now, long follows)
            implements ProcessSnapshot {
        @Override
        public boolean counts() {
            return true;
        }

        @Override
        public Bytes rest() {
            return Bytes.of(bytes(now.size()));
        }

        @Override
        public void rows(boolean all, BiConsumer<Bytes, @Nullable Bytes> told) {
            Tables.changes(
                    all ? Tables.<Long, Long>empty() : before,
                    now,
                    (key, value) -> told.accept(Bytes.of(bytes(key)), value == null ? null : row(key, value)));
        }

        /** Rows with negative keys are padded to a KiB. */
        private static Bytes row(long key, long value) {
            return Bytes.of(Arrays.copyOf(bytes(value), key < 0 ? 1_024 : Long.BYTES));
        }
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    @Override
    public Object toJournal(SortedMap<Long, Long> numbers) {
        underWay = numbers;
        return new Taken(stored, numbers, storedNumber);
    }

    @Override
    public SortedMap<Long, Long> fromJournal(Object from) {
        var kept = (ProcessSnapshot.Kept) from;
        SortedMap<Long, Long> numbers = Tables.empty();
        for (ProcessSnapshot.Row row : kept.rows()) {
            numbers = Tables.with(
                    numbers, number(row.key().toArray()), number(row.content().toArray()));
        }
        if (number(kept.rest().toArray()) != numbers.size()) {
            throw new IllegalStateException("rows and rest are of two snapshots");
        }
        stored = numbers;
        storedNumber = kept.number();
        return numbers;
    }

    @Override
    public SortedMap<Long, Long> emptyState() {
        return Tables.empty();
    }

    @Override
    public CommandHandler<Command, byte[], SortedMap<Long, Long>> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(
                        Count.class,
                        count -> Effect()
                                .persist(ByteBuffer.allocate(12)
                                        .putLong(count.from())
                                        .putInt(count.keys())
                                        .array())
                                .thenRun(numbers -> count.replyTo().tell(true)))
                .onCommand(Look.class, (numbers, look) -> {
                    look.replyTo().tell(new Seen(numbers, replayed));
                    return Effect().none();
                })
                .build();
    }

    @Override
    public EventHandler<SortedMap<Long, Long>, byte[]> eventHandler() {
        return (numbers, event) -> {
            replayed++;
            ByteBuffer read = ByteBuffer.wrap(event);
            long from = read.getLong();
            int keys = read.getInt();
            SortedMap<Long, Long> after = numbers;
            for (long key = from; key < from + keys; key++) {
                long next = after.getOrDefault(key, 0L) + 1;
                after = next % 2 == 0 ? Tables.without(after, key) : Tables.with(after, key, next);
            }
            return after;
        };
    }

    @Override
    public SignalHandler<SortedMap<Long, Long>> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(SnapshotCompleted.class, (numbers, done) -> {
                    stored = underWay;
                    storedNumber = done.getSnapshotMetadata().sequenceNr();
                })
                .build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 2);
    }

    @Override
    public SnapshotAdapter<SortedMap<Long, Long>> snapshotAdapter() {
        return this;
    }

    @Override
    public String snapshotPluginId() {
        return store;
    }
}
