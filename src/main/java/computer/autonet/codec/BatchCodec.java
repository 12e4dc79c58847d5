package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.v1.CertifiedBatch;

/** The batches of certificates as blobs: protobuf, in the one form that a batch has. */
public final class BatchCodec {
    private static final RecordMapper<Batch> MAPPER = RecordMapper.of(Batch.class, CertifiedBatch.getDescriptor());

    /** More than the row of a log has. */
    private static final long BYTES_PER_LOG = 256;

    /** Of a batch with some thousands of logs. Decoding can take twenty times as much memory. */
    public static final long USUAL_BYTES = 1 << 20;

    private BatchCodec() {}

    /** No honest batch is larger in a network with so many logs. */
    public static long mostBytes(int logs) {
        return USUAL_BYTES + BYTES_PER_LOG * logs;
    }

    public static byte[] encode(Batch batch) {
        return MAPPER.write(batch, CertifiedBatch.newBuilder()).build().toByteArray();
    }

    /** A batch without its logs, which take most of the time to decode. */
    public static Batch decodeHeader(byte[] bytes) {
        return MAPPER.read(parse(bytes).toBuilder().clearLogs().build());
    }

    /** @throws CodecException if the bytes are no batch */
    public static Batch decode(byte[] bytes) {
        return MAPPER.read(parse(bytes));
    }

    private static CertifiedBatch parse(byte[] bytes) {
        try {
            return ProtoParser.parse(CertifiedBatch.parser(), bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("the bytes are not a checkpoint batch", e);
        }
    }
}
