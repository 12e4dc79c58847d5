package computer.autonet.protocol.learning;

import computer.autonet.protocol.learning.MalformedParameters.Reason;
import java.nio.ByteBuffer;

/** The difference between two models, with one signed byte per parameter and one scale per block (LEARN-10). Immutable. */
public final class QuantizedDelta {
    private static final VectorHeader HEADER = new VectorHeader("ATND", "an eight-bit update", QuantizedDelta::size);
    private static final int BLOCK = 256;
    private static final int MAX_LEVEL = 127;

    private final float[] scales;
    private final byte[] levels;

    private QuantizedDelta(int count) {
        scales = new float[blocks(count)];
        levels = new byte[count];
    }

    /** The encoded size in bytes for {@code count} parameters. */
    public static long size(int count) {
        return VectorHeader.BYTES + (long) Float.BYTES * blocks(count) + count;
    }

    private static int blocks(int count) {
        return (int) ((count + BLOCK - 1L) / BLOCK);
    }

    private int end(int block) {
        return Math.min(levels.length, (block + 1) * BLOCK);
    }

    /** Quantises {@code trained - start}. A value's error is at most 1/254 of the largest change in its block. */
    public static QuantizedDelta between(Parameters start, Parameters trained) {
        start.requireCount(trained.count());
        var delta = new QuantizedDelta(start.count());
        for (int block = 0; block < delta.scales.length; block++) {
            delta.quantize(block, start, trained);
        }
        return delta;
    }

    private void quantize(int block, Parameters start, Parameters trained) {
        double largest = 0;
        for (int i = block * BLOCK; i < end(block); i++) {
            largest = Math.max(largest, Math.abs((double) trained.at(i) - start.at(i)));
        }
        float scale = (float) (largest / MAX_LEVEL);
        // A subnormal scale is too coarse to keep the levels in range.
        if (scale >= Float.MIN_NORMAL) {
            scales[block] = scale;
            for (int i = block * BLOCK; i < end(block); i++) {
                levels[i] = (byte) Math.rint(((double) trained.at(i) - start.at(i)) / scale);
            }
        }
    }

    /**
     * Parses untrusted bytes (LEARN-11).
     *
     * @throws MalformedParameters unless they are in the canonical form that {@link #encode} writes
     */
    public static QuantizedDelta decode(byte[] bytes) {
        var delta = new QuantizedDelta(HEADER.count(bytes));
        ByteBuffer body = VectorHeader.body(bytes);
        body.asFloatBuffer().get(delta.scales);
        body.get(bytes.length - delta.levels.length, delta.levels);
        for (int block = 0; block < delta.scales.length; block++) {
            delta.requireCanonical(block);
        }
        return delta;
    }

    private void requireCanonical(int block) {
        float scale = scales[block];
        if (!Float.isFinite(scale)) {
            throw new MalformedParameters(
                    Reason.NOT_FINITE, "block " + block + " has the scale " + scale + "; encode the update again");
        }
        int largest = 0;
        for (int i = block * BLOCK; i < end(block); i++) {
            largest = Math.max(largest, Math.abs(levels[i]));
        }
        boolean canonical =
                largest == 0 ? Float.floatToIntBits(scale) == 0 : largest == MAX_LEVEL && scale >= Float.MIN_NORMAL;
        if (!canonical) {
            throw new MalformedParameters(
                    Reason.NOT_CANONICAL,
                    "block " + block + " has the scale " + scale + " and levels up to " + largest
                            + "; encode the update again");
        }
    }

    public byte[] encode() {
        byte[] out = HEADER.allocate(levels.length);
        VectorHeader.body(out).asFloatBuffer().put(scales);
        System.arraycopy(levels, 0, out, out.length - levels.length, levels.length);
        return out;
    }

    /**
     * Adds this difference to {@code start}.
     *
     * @throws MalformedParameters if their sizes differ
     */
    public Parameters applyTo(Parameters start) {
        start.requireCount(levels.length);
        return start.moved(i -> (double) scales[i / BLOCK] * levels[i]);
    }
}
