package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Applied;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.v1.AppliedMessage;
import computer.autonet.v1.StateSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes and reads process states in their canonical protobuf form (fields in order, tables by ascending key, no unknown
 * fields), and computes their roots.
 */
public final class StateCodec {
    /** How the names of the tables begin that stand in the kind's own part. */
    private static final String DOMAIN = "domain.";

    private StateCodec() {}

    /**
     * A state in the parts that its root is made of.
     *
     * @param rest an {@code autonet.v1.StateSnapshot} without the tables
     */
    public record Parts(Bytes rest, List<StateTable<?, ?>> tables) {
        /** PROC-16: from the hash of the rest and the tables' roots. */
        public Hash root() {
            return StateProof.root(rest, tables.stream().map(StateTable::root).toList());
        }

        /** The kind's own part, such as an {@code autonet.v1.TaskState}, with these rows of each of its tables. */
        public Bytes domain(int fromRow, int maxRows) {
            Map<String, List<Bytes>> rows = new LinkedHashMap<>();
            ownTables()
                    .forEach(table -> rows.put(
                            table.name(),
                            table.page(fromRow, maxRows).stream()
                                    .map(StateTable.Row::row)
                                    .toList()));
            return Ids.bytes(compose(rest, rows).getDomain());
        }

        /** Rows of the longest table of the kind's own part. */
        public int longest() {
            return ownTables().mapToInt(table -> table.rows().size()).max().orElse(0);
        }

        Stream<StateTable<?, ?>> ownTables() {
            return tables.stream().filter(table -> table.name().startsWith(DOMAIN));
        }
    }

    /** The state's tables, those of every process first, and what remains. */
    public static Parts parts(ProcessState<?> state) {
        List<StateTable<?, ?>> tables = new ArrayList<>();
        tables.add(new StateTable<>(
                "nonces",
                state.nonces().newer(),
                (sender, last) -> nonce(sender, last).toByteArray()));
        tables.add(new StateTable<>(
                "older_nonces",
                state.nonces().older(),
                (sender, last) -> nonce(sender, last).toByteArray()));
        tables.add(new StateTable<>(
                "applied",
                state.applied().byMessage(),
                (message, where) -> applied(message, where).toByteArray()));
        tables.add(new StateTable<>(
                "received",
                state.received(),
                (source, last) -> pair(source, last).toByteArray()));
        tables.add(new StateTable<>(
                "sent", state.sent(), (receiver, last) -> pair(receiver, last).toByteArray()));
        Message domain = KindCodec.of(state.id().kind()).stateApart(state.domain(), tables);
        return new Parts(
                Bytes.of(head(state).setDomain(domain.toByteString()).build().toByteArray()), List.copyOf(tables));
    }

    /** The state root (PROC-16). */
    public static Hash root(ProcessState<?> state) {
        return parts(state).root();
    }

    public static Bytes encode(ProcessState<?> state) {
        return Bytes.of(toProto(state).toByteArray());
    }

    /** @throws CodecException if the bytes are no state of this process */
    public static ProcessState<?> decode(ProcessId process, Bytes bytes) {
        return fromProto(process, parse(bytes));
    }

    /** @throws CodecException if the bytes are no state */
    static ProcessState<?> decode(Bytes bytes) {
        return fromProto(parse(bytes));
    }

    /**
     * A state from its parts.
     *
     * @param rest as {@link #parts} gives it
     * @param tables the rows by rising key of those tables that have some
     * @throws CodecException if they are no state
     */
    static ProcessState<?> join(Bytes rest, Map<String, List<Bytes>> tables) {
        return fromProto(compose(rest, tables));
    }

    /** A state's message with more rows than it has. */
    static StateSnapshot compose(Bytes rest, Map<String, List<Bytes>> tables) {
        StateSnapshot snapshot = parse(rest);
        var kind = KindCodec.of(Ids.fromProto(snapshot.getProcess()).kind());
        var whole = ByteString.newOutput();
        var domain = ByteString.newOutput();
        try {
            snapshot.getDomain().writeTo(domain);
            for (Map.Entry<String, List<Bytes>> table : tables.entrySet()) {
                List<String> path = List.of(table.getKey().split("\\."));
                if (path.size() == 1) {
                    written(StateSnapshot.getDescriptor(), path, table.getValue())
                            .writeTo(whole);
                } else {
                    written(kind.stateType(), path.subList(1, path.size()), table.getValue())
                            .writeTo(domain);
                }
            }
            return snapshot.toBuilder()
                    .setDomain(domain.toByteString())
                    .mergeFrom(ProtoParser.parse(StateSnapshot.parser(), whole.toByteString()))
                    .build();
        } catch (IOException e) {
            throw new CodecException("the rows are not those of " + tables.keySet(), e);
        }
    }

    /** Rows as the message has them that has their table, however deep. */
    private static ByteString written(Descriptor message, List<String> path, List<Bytes> rows) throws IOException {
        FieldDescriptor field = message.findFieldByName(path.get(0));
        if (field == null || field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            throw new CodecException(message.getFullName() + " has no table " + path);
        }
        List<Bytes> contents = path.size() == 1
                ? rows
                : List.of(Ids.bytes(written(field.getMessageType(), path.subList(1, path.size()), rows)));
        ByteString.Output bytes = ByteString.newOutput();
        var out = CodedOutputStream.newInstance(bytes);
        for (Bytes content : contents) {
            out.writeByteArray(field.getNumber(), content.toArray());
        }
        out.flush();
        return bytes.toByteString();
    }

    private static StateSnapshot parse(Bytes bytes) {
        try {
            return ProtoParser.parse(StateSnapshot.parser(), bytes.toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are no state", e);
        }
    }

    /**
     * The kind's own part from its bytes, as its message.
     *
     * @throws CodecException if the bytes are none
     */
    public static Message domain(Kind kind, Bytes bytes) {
        return KindCodec.of(kind).parseState(bytes.toArray());
    }

    /** The kind's own part of a state as its message. */
    public static Message domain(ProcessState<?> state) {
        return KindCodec.of(state.id().kind()).stateToProto(state.domain());
    }

    static StateSnapshot toProto(ProcessState<?> state) {
        var proto = head(state).setDomain(domain(state).toByteString());
        state.nonces().newer().forEach((sender, nonce) -> proto.addNonces(nonce(sender, nonce)));
        state.nonces().older().forEach((sender, nonce) -> proto.addOlderNonces(nonce(sender, nonce)));
        state.applied().byMessage().forEach((message, where) -> proto.addApplied(applied(message, where)));
        state.received().forEach((source, sequence) -> proto.addReceived(pair(source, sequence)));
        state.sent().forEach((receiver, sequence) -> proto.addSent(pair(receiver, sequence)));
        return proto.build();
    }

    /** Where a state stands in its log. */
    private static StateSnapshot.Builder head(ProcessState<?> state) {
        return StateSnapshot.newBuilder()
                .setProcess(Ids.toProto(state.id()))
                .setLaw(LawCodec.toProto(state.law()))
                .setNextSlot(state.nextSlot())
                .setEpoch(state.epoch())
                .setTimestampMillis(state.timestampMillis())
                .setHead(Ids.bytes(state.head()))
                .setNoncesSinceMillis(state.nonces().sinceMillis());
    }

    private static StateSnapshot.NoncePair nonce(Identity sender, long last) {
        return StateSnapshot.NoncePair.newBuilder()
                .setKey(Ids.bytes(sender.address()))
                .setValue(last)
                .build();
    }

    private static StateSnapshot.AppliedPair applied(Hash message, Applied where) {
        return StateSnapshot.AppliedPair.newBuilder()
                .setKey(Ids.bytes(message))
                .setValue(AppliedMessage.newBuilder()
                        .setSlot(where.slot())
                        .setTimestampMillis(where.timestampMillis())
                        .setEntryHash(Ids.bytes(where.entryHash()))
                        .addAllCreated(
                                where.created().stream().map(Ids::toProto).toList()))
                .build();
    }

    private static StateSnapshot.SequencePair pair(ProcessId process, long sequence) {
        return StateSnapshot.SequencePair.newBuilder()
                .setKey(Ids.toProto(process))
                .setValue(sequence)
                .build();
    }

    static ProcessState<?> fromProto(ProcessId process, StateSnapshot proto) {
        if (!Ids.fromProto(proto.getProcess()).equals(process)) {
            throw new CodecException("this is the state of " + Ids.fromProto(proto.getProcess()) + ", not " + process);
        }
        return fromProto(proto);
    }

    private static ProcessState<?> fromProto(StateSnapshot proto) {
        ProcessId process = Ids.fromProto(proto.getProcess());
        var nonces = new Nonces(
                nonces(proto.getNoncesList()), nonces(proto.getOlderNoncesList()), proto.getNoncesSinceMillis());
        SortedMap<Hash, Applied> applied = new TreeMap<>();
        proto.getAppliedList()
                .forEach(p -> applied.put(
                        Ids.hash(p.getKey()),
                        new Applied(
                                p.getValue().getSlot(),
                                p.getValue().getTimestampMillis(),
                                Ids.hash(p.getValue().getEntryHash()),
                                p.getValue().getCreatedList().stream()
                                        .map(Ids::fromProto)
                                        .toList())));
        return state(process, proto, nonces, applied, KindCodec.of(process.kind()));
    }

    private static <S> ProcessState<S> state(
            ProcessId process,
            StateSnapshot proto,
            Nonces nonces,
            SortedMap<Hash, Applied> applied,
            KindCodec<S, ?, ?> kind) {
        return new ProcessState<>(
                process,
                LawCodec.fromProto(proto.getLaw()),
                proto.getNextSlot(),
                proto.getEpoch(),
                proto.getTimestampMillis(),
                Ids.hash(proto.getHead()),
                nonces,
                Receipts.of(applied),
                sequences(proto.getReceivedList()),
                sequences(proto.getSentList()),
                kind.stateFromProto(kind.parseState(proto.getDomain().toByteArray())));
    }

    private static SortedMap<Identity, Long> nonces(List<StateSnapshot.NoncePair> pairs) {
        SortedMap<Identity, Long> table = new TreeMap<>();
        pairs.forEach(p -> table.put(new Identity(Ids.hash(p.getKey())), p.getValue()));
        return table;
    }

    private static SortedMap<ProcessId, Long> sequences(List<StateSnapshot.SequencePair> pairs) {
        SortedMap<ProcessId, Long> table = new TreeMap<>();
        pairs.forEach(p -> table.put(Ids.fromProto(p.getKey()), p.getValue()));
        return table;
    }
}
