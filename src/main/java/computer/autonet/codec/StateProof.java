package computer.autonet.codec;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.RowProof;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.AskedRow;
import computer.autonet.v1.ProofStep;
import computer.autonet.v1.ProvedRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Proves to anybody who knows a state root the state without its tables, and what one table has under one key (PROC-17).
 *
 * @param rest an {@code autonet.v1.StateSnapshot} without the tables
 * @param tables their roots, in the order of PROC-16
 */
public record StateProof(Bytes rest, List<Hash> tables, Optional<Asked> asked) {
    private static final String TAG = "autonet/state/1";

    /**
     * A key that was asked for.
     *
     * @param table its {@link StateTable#name}
     * @param found the row to which the table leads the key; absent if it has none at all
     */
    public record Asked(String table, Bytes key, Optional<RowProof> found) {
        private boolean holds(Hash root) {
            return found.isEmpty()
                    ? root.equals(RowProof.EMPTY)
                    : found.get().root().equals(root) && found.get().answers(key);
        }

        private Optional<RowProof> own() {
            return found.filter(row -> row.key().equals(key));
        }
    }

    /**
     * What a proof shows.
     *
     * @param root of the only states for which it holds
     * @param state whose tables have no rows but the one that was asked for, if it is there
     * @param there whether there is a row under the key that was asked for
     */
    public record Shown(Hash root, ProcessState<?> state, boolean there) {}

    public StateProof {
        tables = List.copyOf(tables);
    }

    /** PROC-16. */
    static Hash root(Bytes rest, List<Hash> tables) {
        Commitment root = Commitment.tagged(TAG).with(Hash.digest(rest.toArray()));
        tables.forEach(root::with);
        return root.hash();
    }

    /** Shows a state apart from its tables. */
    public static StateProof of(ProcessState<?> state) {
        return of(StateCodec.parts(state), Optional.empty());
    }

    /** Shows also what stands under a key; absent if the state has no such table. */
    public static Optional<StateProof> of(ProcessState<?> state, String table, Bytes key) {
        StateCodec.Parts parts = StateCodec.parts(state);
        return parts.tables().stream()
                .filter(any -> any.name().equals(table))
                .findFirst()
                .map(any -> of(parts, Optional.of(new Asked(table, key, any.proof(key)))));
    }

    private static StateProof of(StateCodec.Parts parts, Optional<Asked> asked) {
        return new StateProof(
                parts.rest(), parts.tables().stream().map(StateTable::root).toList(), asked);
    }

    private static int place(StateCodec.Parts parts, String table) {
        List<String> names = parts.tables().stream().map(StateTable::name).toList();
        if (!names.contains(table)) {
            throw new CodecException("the state has no table '" + table + "' but " + names);
        }
        return names.indexOf(table);
    }

    /**
     * What this shows to whoever knows that the returned root is a state root of the process.
     *
     * @throws CodecException if it shows nothing, because its parts do not fit together
     */
    public Shown check() {
        ProcessState<?> bare = StateCodec.decode(rest);
        StateCodec.Parts parts = StateCodec.parts(bare);
        if (!parts.rest().equals(rest) || parts.tables().size() != tables.size()) {
            throw new CodecException("the proof's state is not in canonical form");
        }
        Hash root = root(rest, tables);
        if (asked.isEmpty()) {
            return new Shown(root, bare, false);
        }
        if (!asked.get().holds(tables.get(place(parts, asked.get().table())))) {
            throw new CodecException("the proof's row does not lead to the root of "
                    + asked.get().table());
        }
        return asked.get()
                .own()
                .map(row ->
                        new Shown(root, StateCodec.join(rest, Map.of(asked.get().table(), List.of(row.row()))), true))
                .orElseGet(() -> new Shown(root, bare, false));
    }

    public Bytes encode() {
        return Bytes.of(message().toByteArray());
    }

    computer.autonet.v1.StateProof message() {
        var proof = computer.autonet.v1.StateProof.newBuilder().setRest(Ids.bytes(rest));
        tables.forEach(table -> proof.addTables(Ids.bytes(table)));
        asked.ifPresent(question -> {
            var row = AskedRow.newBuilder().setTable(question.table()).setKey(Ids.bytes(question.key()));
            question.found().ifPresent(found -> row.setFound(toProto(found)));
            proof.setAsked(row);
        });
        return proof.build();
    }

    private static ProvedRow toProto(RowProof found) {
        return ProvedRow.newBuilder()
                .setKey(Ids.bytes(found.key()))
                .setRow(Ids.bytes(found.row()))
                .addAllPath(found.path().stream()
                        .map(step -> ProofStep.newBuilder()
                                .setBit(step.bit())
                                .setSibling(Ids.bytes(step.sibling()))
                                .build())
                        .toList())
                .build();
    }

    /** @throws CodecException if the bytes are no proof */
    public static StateProof decode(Bytes bytes) {
        return read(ProofLimits.parse(computer.autonet.v1.StateProof.getDefaultInstance(), Ids.bytes(bytes)));
    }

    static StateProof read(computer.autonet.v1.StateProof proof) {
        return new StateProof(
                Ids.bytes(proof.getRest()),
                proof.getTablesList().stream().map(Ids::hash).toList(),
                proof.hasAsked() ? Optional.of(asked(proof.getAsked())) : Optional.empty());
    }

    private static Asked asked(AskedRow row) {
        return new Asked(
                row.getTable(),
                Ids.bytes(row.getKey()),
                row.hasFound() ? Optional.of(fromProto(row.getFound())) : Optional.empty());
    }

    private static RowProof fromProto(ProvedRow found) {
        return new RowProof(
                Ids.bytes(found.getKey()),
                Ids.bytes(found.getRow()),
                found.getPathList().stream().map(StateProof::step).toList());
    }

    static RowProof.Step step(ProofStep step) {
        if (step.getBit() < 0) {
            throw new CodecException("keys have no bit " + step.getBit());
        }
        return new RowProof.Step(step.getBit(), Ids.hash(step.getSibling()));
    }
}
