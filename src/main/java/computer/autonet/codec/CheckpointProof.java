package computer.autonet.codec;

import com.google.protobuf.ByteString;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.CertifiedCheckpoint;

/** A checkpoint with the committee's state under its state root. Its signatures are not checked here. */
public record CheckpointProof(SignedCertificate signed, ProcessState<?> committee, Bytes encoded) {
    private static final RecordMapper<SignedCertificate> MAPPER =
            RecordMapper.of(SignedCertificate.class, computer.autonet.v1.SignedCertificate.getDescriptor());

    /** The largest committee that the law allows. Each signature costs a key recovery. */
    private static final int MAX_SIGNATURES = 100;

    /** An {@code autonet.v1.CertifiedCheckpoint}. */
    public static ByteString encode(SignedCertificate signed, ProcessState<?> committee, CertifiedHeads heads) {
        var proto = CertifiedCheckpoint.newBuilder()
                .setValidators(ValidatorsProof.message(signed.certificate().number(), committee, heads));
        MAPPER.write(signed, proto.getSignedBuilder());
        return proto.build().toByteString();
    }

    /** @throws CodecException if the bytes are malformed, or the state is not that of this network's committee at the checkpoint */
    public static CheckpointProof decode(Hash network, Bytes bytes) {
        CertifiedCheckpoint proto = ProofLimits.parse(CertifiedCheckpoint.getDefaultInstance(), Ids.bytes(bytes));
        if (proto.getSigned().getSignaturesCount() > MAX_SIGNATURES) {
            throw new CodecException("the checkpoint has more than " + MAX_SIGNATURES + " signatures");
        }
        SignedCertificate signed = MAPPER.read(proto.getSigned());
        var validators = ValidatorsProof.decode(
                ProcessId.committee(network), Ids.bytes(proto.getValidators().toByteString()));
        if (!validators.stateRoot().equals(signed.certificate().stateRoot())) {
            throw new CodecException("the validator set differs from its checkpoint");
        }
        return new CheckpointProof(signed, validators.state(), bytes);
    }

    public CommitteeState validators() {
        return (CommitteeState) committee.domain();
    }
}
