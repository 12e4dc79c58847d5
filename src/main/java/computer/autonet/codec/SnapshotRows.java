package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.HostSnapshot;
import computer.autonet.v1.OwedMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a process with its long tables stored by row, so that the next snapshot writes only what has changed. Short
 * tables are part of the head, because writing them whole is cheaper than adding and removing rows.
 */
public final class SnapshotRows {
    /** Rows up to which a table is short. */
    static final int SHORT = 512;

    private static final String TAG = "autonet/snapshot/1";
    private static final String OWED = "owed";

    /** A state without any of its tables. */
    private final Bytes bare;

    private final SortedMap<String, StateTable<?, ?>> tables = new TreeMap<>();

    public SnapshotRows(ProcessState<?> state, Outbox outbox) {
        StateCodec.Parts parts = StateCodec.parts(state);
        this.bare = parts.rest();
        parts.tables().forEach(table -> tables.put(table.name(), table));
        tables.put(
                OWED,
                new StateTable<>(
                        OWED,
                        outbox.owed(),
                        (place, message) -> OwedMessage.newBuilder()
                                .setReceiver(Ids.toProto(place.receiver()))
                                .setMessage(PayloadCodec.toProto(message))
                                .build()
                                .toByteArray()));
    }

    private static boolean isLong(StateTable<?, ?> table) {
        return table.rows().size() > SHORT;
    }

    /** An {@code autonet.v1.HostSnapshot} without the long tables. */
    public Bytes rest() {
        Map<String, List<Bytes>> rows = new HashMap<>();
        tables.forEach((name, table) -> {
            if (!isLong(table)) {
                rows.put(
                        name,
                        table.page(0, SHORT).stream().map(StateTable.Row::row).toList());
            }
        });
        HostSnapshot.Builder rest = compose(bare, rows);
        if (tables.values().stream().anyMatch(SnapshotRows::isLong)) {
            rest.setTables(Ids.bytes(root()));
        }
        return Bytes.of(rest.build().toByteArray());
    }

    /** Over all tables, so that a store which lost a row, or brought one back, is found out. */
    private Hash root() {
        return Commitment.tagged(TAG)
                .withAll(tables.values().stream().map(StateTable::root).toList())
                .hash();
    }

    /**
     * Reports the rows of long tables in which this differs from an earlier snapshot of the same process.
     *
     * @param before null: all rows that there are
     * @param told called with a row's key and its content; null if it was removed, or its table is a short one now
     */
    public void changes(@Nullable SnapshotRows before, BiConsumer<Bytes, @Nullable Bytes> told) {
        Map<String, StateTable<?, ?>> old = before == null ? Map.of() : before.tables;
        tables.forEach((name, table) -> changes(old.getOrDefault(name, table.emptied()), table, told));
        old.forEach((name, table) -> {
            if (!tables.containsKey(name)) {
                changes(table, table.emptied(), told);
            }
        });
    }

    private static void changes(
            StateTable<?, ?> before, StateTable<?, ?> now, BiConsumer<Bytes, @Nullable Bytes> told) {
        Bytes name = Bytes.of((now.name() + '\0').getBytes(StandardCharsets.UTF_8));
        (isLong(now) ? now : now.emptied())
                .changes(
                        isLong(before) ? before : before.emptied(),
                        (key, row) -> told.accept(Bytes.join(name, key), row));
    }

    /**
     * The state and outbox of a process from what was kept.
     *
     * @param rows by rising key
     * @throws CodecException if it is none of this process, or some rows are missing or too many
     */
    public static OutboxCodec.Snapshot join(ProcessId process, Bytes rest, List<StateTable.Row> rows) {
        HostSnapshot snapshot;
        try {
            snapshot = ProtoParser.parse(HostSnapshot.parser(), rest.toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are no snapshot of " + process, e);
        }
        Map<String, List<Bytes>> tables = new HashMap<>();
        rows.forEach(row -> tables.computeIfAbsent(table(row.key()), any -> new ArrayList<>())
                .add(row.row()));
        var whole = compose(Bytes.of(snapshot.getState().toByteArray()), tables).addAllOwed(snapshot.getOwedList());
        OutboxCodec.Snapshot found = OutboxCodec.fromProto(process, whole.build());
        if (snapshot.getTables().isEmpty()
                ? !rows.isEmpty()
                : !new SnapshotRows(found.state(), found.outbox()).root().equals(Ids.hash(snapshot.getTables()))) {
            throw new CodecException("the stored rows of " + process + " do not match its state");
        }
        return found;
    }

    private static HostSnapshot.Builder compose(Bytes state, Map<String, List<Bytes>> rows) {
        var snapshot = HostSnapshot.newBuilder();
        Map<String, List<Bytes>> ofState = new HashMap<>(rows);
        List<Bytes> owed = ofState.remove(OWED);
        if (owed != null) {
            owed.forEach(row -> snapshot.addOwed(owed(row)));
        }
        return snapshot.setState(StateCodec.compose(state, ofState));
    }

    private static OwedMessage owed(Bytes row) {
        try {
            return ProtoParser.parse(OwedMessage.parser(), row.toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are no message that is owed", e);
        }
    }

    private static String table(Bytes key) {
        String text = new String(key.toArray(), StandardCharsets.ISO_8859_1);
        return text.substring(0, Math.max(0, text.indexOf('\0')));
    }
}
