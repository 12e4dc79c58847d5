package computer.autonet.codec;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.RowProof;
import computer.autonet.base.Tables;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.v1.CertifiedValidators;
import computer.autonet.v1.ProofStep;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The committee's state at a checkpoint, without the tables that grow with the network's age (SYNC-06).
 *
 * @param number of the checkpoint
 * @param state without nonces, receipts and sequences; entries can still be applied to it
 * @param stateRoot that the checkpoint must have for this state to be genuine
 */
public record ValidatorsProof(long number, ProcessState<?> state, Hash stateRoot) {
    /** The tables that every process has, which come first (PROC-16). */
    private static final int OMITTED_TABLES = 5;

    /** Several times the size of a full committee with a full queue. */
    private static final int MAX_BYTES = 1 << 20;

    /** An {@code autonet.v1.CertifiedValidators}. The heads must include the committee. */
    public static Bytes encode(long number, ProcessState<?> committee, CertifiedHeads heads) {
        return Ids.bytes(message(number, committee, heads).toByteString());
    }

    static CertifiedValidators message(long number, ProcessState<?> committee, CertifiedHeads heads) {
        var proto = CertifiedValidators.newBuilder()
                .setNumber(number)
                .setState(Ids.bytes(StateCodec.encode(bare(committee))));
        StateProof.of(committee)
                .tables()
                .subList(0, OMITTED_TABLES)
                .forEach(root -> proto.addOmittedTables(Ids.bytes(root)));
        Tables.proof(heads.states(), Tables.keyBytes(committee.id()), (process, root) -> root.toArray())
                .orElseThrow()
                .path()
                .forEach(step ->
                        proto.addPath(ProofStep.newBuilder().setBit(step.bit()).setSibling(Ids.bytes(step.sibling()))));
        return proto.build();
    }

    /** @throws CodecException if the bytes are no proof for this committee */
    public static ValidatorsProof decode(ProcessId committee, Bytes bytes) {
        CertifiedValidators proto = parse(bytes);
        if (proto.getOmittedTablesCount() != OMITTED_TABLES) {
            throw new CodecException("the proof omits " + proto.getOmittedTablesCount() + " tables");
        }
        ProcessState<?> state = StateCodec.decode(committee, Ids.bytes(proto.getState()));
        StateProof parts = StateProof.of(state);
        Hash root = StateProof.root(
                parts.rest(),
                Stream.concat(
                                proto.getOmittedTablesList().stream().map(Ids::hash),
                                parts.tables().stream().skip(OMITTED_TABLES))
                        .toList());
        var row = new RowProof(
                Tables.keyBytes(committee),
                Bytes.of(root.toArray()),
                proto.getPathList().stream().map(StateProof::step).toList());
        return new ValidatorsProof(proto.getNumber(), bare(state), row.root());
    }

    /** Without the omitted tables, whose rows the proof does not certify. */
    private static ProcessState<?> bare(ProcessState<?> committee) {
        return new ProcessState<>(
                committee.id(),
                committee.law(),
                committee.nextSlot(),
                committee.epoch(),
                committee.timestampMillis(),
                committee.head(),
                new Nonces(Tables.empty(), Tables.empty(), committee.nonces().sinceMillis()),
                Receipts.of(new TreeMap<>()),
                Tables.empty(),
                Tables.empty(),
                committee.domain());
    }

    private static CertifiedValidators parse(Bytes bytes) {
        if (bytes.size() > MAX_BYTES) {
            throw new CodecException("the proof has more than " + MAX_BYTES + " bytes");
        }
        return ProofLimits.parse(CertifiedValidators.getDefaultInstance(), Ids.bytes(bytes));
    }
}
