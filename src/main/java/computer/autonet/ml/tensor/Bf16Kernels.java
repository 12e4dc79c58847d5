package computer.autonet.ml.tensor;

/**
 * Inner loops over panels of BF16 weights, in plain Java. A float panel consists of strips of {@code lanes} columns. Its
 * narrow form has two consecutive rows of a strip in the low and high halves of {@code lanes} ints. Widening is exact.
 */
class Bf16Kernels {
    static final int HIGH_HALF = 0xFFFF0000;

    private final int lanes;

    Bf16Kernels(int lanes) {
        this.lanes = lanes;
    }

    static Bf16Kernels of(Kernels kernels) {
        return kernels.vectorBits() == 0 ? new Bf16Kernels(kernels.tileColumns()) : new VectorBf16Kernels();
    }

    void narrow(float[] panel, int[] pairs) {
        for (int start = 0; start < pairs.length; start += lanes) {
            for (int i = start; i < start + lanes; i++) {
                pairs[i] = (Float.floatToRawIntBits(panel[start + i]) >>> 16)
                        | Float.floatToRawIntBits(panel[start + i + lanes]);
            }
        }
    }

    void widen(int[] pairs, float[] panel) {
        for (int start = 0; start < pairs.length; start += lanes) {
            for (int i = start; i < start + lanes; i++) {
                panel[start + i] = Float.intBitsToFloat(pairs[i] << 16);
                panel[start + i + lanes] = Float.intBitsToFloat(pairs[i] & HIGH_HALF);
            }
        }
    }

    /** {@code c += a b} for a single row of even length {@code depth}, with the chains of {@link Kernels#tile}. */
    void multiplyRow(int depth, float[] a, int aOffset, int[] b, float[] c, int cOffset) {
        for (int p = 0; p < depth / 2; p++) {
            for (int j = 0; j < lanes; j++) {
                int pair = b[p * lanes + j];
                float sum = Math.fma(a[aOffset + 2 * p], Float.intBitsToFloat(pair << 16), c[cOffset + j]);
                c[cOffset + j] = Math.fma(a[aOffset + 2 * p + 1], Float.intBitsToFloat(pair & HIGH_HALF), sum);
            }
        }
    }
}
