package computer.autonet.protocol.learning;

import computer.autonet.protocol.learning.MalformedParameters.Reason;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.IntToLongFunction;

/**
 * The magic number, version and count that encoded parameters and deltas begin with (LEARN-01, LEARN-02).
 *
 * @param content names the format in errors
 * @param size the whole encoding's length in bytes, by the count
 */
record VectorHeader(String magic, String content, IntToLongFunction size) {
    static final int BYTES = 12;
    private static final int VERSION = 1;

    /** An array with the header, and room for {@code count} values. */
    byte[] allocate(int count) {
        return ByteBuffer.allocate(Math.toIntExact(size.applyAsLong(count)))
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(magic.getBytes(StandardCharsets.US_ASCII))
                .putInt(VERSION)
                .putInt(count)
                .array();
    }

    /** A view of the bytes, positioned after their header. */
    static ByteBuffer body(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(BYTES);
    }

    /** The number of values; throws {@link MalformedParameters} if the header is wrong or does not match the length. */
    int count(byte[] bytes) {
        if (bytes.length < BYTES) {
            throw new MalformedParameters(Reason.LENGTH, bytes.length + " bytes, fewer than the header's " + BYTES);
        }
        if (!magic.equals(new String(bytes, 0, magic.length(), StandardCharsets.US_ASCII))) {
            throw new MalformedParameters(Reason.MAGIC, "the bytes do not begin with " + magic + "; give " + content);
        }
        ByteBuffer in = body(bytes).position(magic.length());
        int version = in.getInt();
        if (version != VERSION) {
            throw new MalformedParameters(
                    Reason.VERSION,
                    "version " + Integer.toUnsignedString(version) + "; only " + VERSION + " is known here");
        }
        long count = Integer.toUnsignedLong(in.getInt());
        if (count > Parameters.MAX_COUNT) {
            throw new MalformedParameters(Reason.TOO_MANY, count + " parameters, at most " + Parameters.MAX_COUNT);
        }
        long expected = size.applyAsLong((int) count) - BYTES;
        if (in.remaining() != expected) {
            throw new MalformedParameters(
                    Reason.LENGTH,
                    in.remaining() + " bytes follow the header, and " + count + " parameters take " + expected);
        }
        return (int) count;
    }
}
