package computer.autonet.ml.weights;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The values of a tensor in a file's little-endian encoding, decoded on request. Thread-safe. */
public record StoredTensor(Encoding encoding, ByteBuffer bytes) {
    /** A safetensors {@code dtype}. */
    public enum Encoding {
        F32,
        F16,
        BF16;

        public int width() {
            return this == F32 ? Float.BYTES : Short.BYTES;
        }
    }

    public StoredTensor {
        bytes = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    public static StoredTensor of(float[] values) {
        return new StoredTensor(
                Encoding.F32,
                ByteBuffer.wrap(new NamedTensor("", new int[] {values.length}, values).littleEndianBytes()));
    }

    /** These values rounded towards zero to BF16. */
    public static StoredTensor truncated(float[] values) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        for (float value : values) {
            bytes.putShort((short) (Float.floatToRawIntBits(value) >>> 16));
        }
        return new StoredTensor(Encoding.BF16, bytes.flip());
    }

    public int size() {
        return bytes.limit() / encoding.width();
    }

    public StoredTensor slice(int first, int count) {
        return new StoredTensor(encoding, bytes.slice(first * encoding.width(), count * encoding.width()));
    }

    public float[] values() {
        float[] values = new float[size()];
        decode(0, values.length, values, 0);
        return values;
    }

    /** Widens {@code count} values exactly. */
    public void decode(int first, int count, float[] target, int offset) {
        if (encoding == Encoding.F32) {
            bytes.asFloatBuffer().get(first, target, offset, count);
            return;
        }
        boolean half = encoding == Encoding.F16;
        for (int i = 0; i < count; i++) {
            short bits = bytes.getShort(Short.BYTES * (first + i));
            target[offset + i] = half ? fromHalf(bits) : Float.intBitsToFloat(bits << 16);
        }
    }

    private static float fromHalf(short bits) {
        float magnitude = Float.intBitsToFloat((bits & 0x7fff) << 13) * 0x1p112f;
        return bits < 0 ? -magnitude : magnitude;
    }

    /** The exponent is in the last two bytes of a value, and is all ones for infinity and NaN. */
    public boolean isFinite() {
        int exponent = encoding == Encoding.F16 ? 0x7c00 : 0x7f80;
        int width = encoding.width();
        // Eight bytes at a time: adding one to a full exponent carries into the place of the sign.
        long lanes = encoding == Encoding.F32 ? 0x0001_0000_0001_0000L : 0x0001_0001_0001_0001L;
        long exponents = lanes * exponent;
        long ones = lanes * Integer.lowestOneBit(exponent);
        int words = bytes.limit() / Long.BYTES;
        long carries = 0;
        for (int i = 0; i < words; i++) {
            carries |= (bytes.getLong(i * Long.BYTES) & exponents) + ones;
        }
        for (int at = words * Long.BYTES + width - Short.BYTES; at < bytes.limit(); at += width) {
            if ((bytes.getShort(at) & exponent) == exponent) {
                return false;
            }
        }
        return (carries & (lanes << 15)) == 0;
    }
}
