package computer.autonet.ml.tensor;

import java.util.Arrays;

/** The keys and values of one attention layer for the tokens of a sequence so far. */
public final class KeyValueCache {
    private static final int GROWTH_TOKENS = 64;

    private final CausalAttentionOp attention;
    private float[] keys = new float[0];
    private float[] values = new float[0];
    private int length;
    private int width;

    public KeyValueCache(int headSize, int threads) {
        this.attention = new CausalAttentionOp(new Tape(CpuFeatures.KERNELS, new ParallelLoop(threads)), headSize);
    }

    /** Adds the next tokens and returns their attention output, with the values of {@link DecoderOps#causalAttention}. */
    public FloatMatrix attend(FloatMatrix queries, FloatMatrix newKeys, FloatMatrix newValues) {
        append(newKeys, newValues);
        return attention.continueFrom(this, queries);
    }

    private void append(FloatMatrix newKeys, FloatMatrix newValues) {
        width = newKeys.columns();
        int end = length + newKeys.rows();
        if (end * width > keys.length) {
            keys = Arrays.copyOf(keys, (end + GROWTH_TOKENS) * width);
            values = Arrays.copyOf(values, keys.length);
        }
        System.arraycopy(newKeys.values(), 0, keys, length * width, newKeys.values().length);
        System.arraycopy(newValues.values(), 0, values, length * width, newValues.values().length);
        length = end;
    }

    MatrixView keys() {
        return new MatrixView(keys, 0, length, width, width, 1);
    }

    MatrixView values() {
        return new MatrixView(values, 0, length, width, width, 1);
    }
}
