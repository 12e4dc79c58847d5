package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.protocol.committee.Certificate;

/** A checkpoint without its signatures, as an {@code autonet.v1.Certificate}. */
public final class CertificateCodec {
    private static final RecordMapper<Certificate> MAPPER =
            RecordMapper.of(Certificate.class, computer.autonet.v1.Certificate.getDescriptor());

    private CertificateCodec() {}

    public static byte[] encode(Certificate certificate) {
        return MAPPER.write(certificate, computer.autonet.v1.Certificate.newBuilder())
                .build()
                .toByteArray();
    }

    /** @throws CodecException if the bytes are no checkpoint */
    public static Certificate decode(byte[] bytes) {
        try {
            return MAPPER.read(ProtoParser.parse(computer.autonet.v1.Certificate.parser(), bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are not a checkpoint", e);
        }
    }
}
