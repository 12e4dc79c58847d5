package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.RoundedInputs;
import computer.autonet.ml.tensor.quantized.ScalarRoundedInputs;
import computer.autonet.ml.tensor.quantized.WeightFormat;

/** The kernels in plain Java: the definition of their results, and the fallback without the Vector API (KERNEL-02). */
public final class ScalarKernels implements JavaKernels {
    public static final ScalarKernels INSTANCE = new ScalarKernels();

    /** Keeps results and their products clear of subnormal numbers, which are slow on some processors. */
    public static final float EXP_MIN = -50;

    static final float LOG2_E = (float) 1.4426950408889634;
    static final float LN2_HIGH = 355f / 512;
    static final float LN2_LOW = (float) (0.6931471805599453 - 355.0 / 512);

    /** Adding this rounds a small float to an integer, which lands in the low bits of the sum. */
    public static final float ROUNDER = 0x1.8p23f;

    // The normal distribution's tail: Abramowitz and Stegun, formula 26.2.17 (error below 7.5e-8).
    public static final float DENSITY = (float) 0.3989422804014327;
    static final float P = (float) 0.2316419;
    static final float B1 = (float) 0.319381530;
    static final float B2 = (float) -0.356563782;
    static final float B3 = (float) 1.781477937;
    static final float B4 = (float) -1.821255978;
    static final float B5 = (float) 1.330274429;

    private static final int TILE_COLUMNS = 8;

    private ScalarKernels() {}

    @Override
    public int vectorBits() {
        return 0;
    }

    @Override
    public RoundedInputs roundInputs(WeightFormat format, MatrixView x) {
        return ScalarRoundedInputs.of(format, x);
    }

    @Override
    public int tileRows() {
        return 3;
    }

    @Override
    public int tileColumns() {
        return TILE_COLUMNS;
    }

    @Override
    public void pack(MatrixView source, float[] panel) {
        source.copyTo(panel, TILE_COLUMNS);
    }

    @Override
    public void tile(int depth, float[] a, float[] b, float[] c, int cOffset, int cStride) {
        for (int j = 0; j < TILE_COLUMNS; j += 2) {
            int row0 = cOffset + j;
            int row1 = row0 + cStride;
            int row2 = row1 + cStride;
            float c00 = c[row0];
            float c01 = c[row0 + 1];
            float c10 = c[row1];
            float c11 = c[row1 + 1];
            float c20 = c[row2];
            float c21 = c[row2 + 1];
            for (int p = 0; p < depth; p++) {
                float a0 = a[p];
                float a1 = a[DEPTH + p];
                float a2 = a[2 * DEPTH + p];
                float b0 = b[p * TILE_COLUMNS + j];
                float b1 = b[p * TILE_COLUMNS + j + 1];
                c00 = Math.fma(a0, b0, c00);
                c01 = Math.fma(a0, b1, c01);
                c10 = Math.fma(a1, b0, c10);
                c11 = Math.fma(a1, b1, c11);
                c20 = Math.fma(a2, b0, c20);
                c21 = Math.fma(a2, b1, c21);
            }
            c[row0] = c00;
            c[row0 + 1] = c01;
            c[row1] = c10;
            c[row1 + 1] = c11;
            c[row2] = c20;
            c[row2 + 1] = c21;
        }
    }

    @Override
    public void exp(float[] values, int from, int to) {
        for (int i = from; i < to; i++) {
            values[i] = exp(values[i]);
        }
    }

    /** Splits x into n ln 2 + r, and multiplies the Taylor polynomial of exp(r) by 2ⁿ, so a NaN stays a NaN. */
    public static float exp(float value) {
        float x = value < EXP_MIN ? EXP_MIN : value;
        float rounded = Math.fma(x, LOG2_E, ROUNDER);
        float n = rounded - ROUNDER;
        float r = Math.fma(n, -LN2_LOW, Math.fma(n, -LN2_HIGH, x));
        float sum = Math.fma(r, 1f / 720, 1f / 120);
        sum = Math.fma(sum, r, 1f / 24);
        sum = Math.fma(sum, r, 1f / 6);
        sum = Math.fma(sum, r, 0.5f);
        sum = Math.fma(sum, r, 1f);
        sum = Math.fma(sum, r, 1f);
        return sum * Float.intBitsToFloat((Float.floatToRawIntBits(rounded) + 127) << 23);
    }

    @Override
    public void addTo(float[] source, int from, float[] sum, int to, int length) {
        for (int i = 0; i < length; i++) {
            sum[to + i] += source[from + i];
        }
    }

    @Override
    public void addProducts(float[] a, int aFrom, float[] b, int bFrom, float[] sum, int to, int length) {
        for (int i = 0; i < length; i++) {
            sum[to + i] = Math.fma(a[aFrom + i], b[bFrom + i], sum[to + i]);
        }
    }

    @Override
    public float max(float[] values, int from, int to) {
        float max = Float.NEGATIVE_INFINITY;
        for (int i = from; i < to; i++) {
            max = Math.max(max, values[i]);
        }
        return max;
    }

    @Override
    public void maxTo(float[] source, int from, float[] maxima, int to, int length) {
        for (int i = 0; i < length; i++) {
            maxima[to + i] = Math.max(maxima[to + i], source[from + i]);
        }
    }

    @Override
    public void shiftAndScale(float[] values, int from, int to, float shift, float scale) {
        for (int i = from; i < to; i++) {
            values[i] = (values[i] - shift) * scale;
        }
    }

    /** The probability that a standard normal variable exceeds |x|, given its density there. */
    public static float normalTail(float x, float density) {
        float t = 1 / Math.fma(Math.abs(x), P, 1f);
        return Math.fma(Math.fma(Math.fma(Math.fma(t, B5, B4), t, B3), t, B2), t, B1) * t * density;
    }

    @Override
    public void gelu(float[] x, float[] y, float[] slope, int from, int to) {
        for (int i = from; i < to; i++) {
            float value = x[i];
            float density = exp(value * value * -0.5f) * DENSITY;
            float tail = normalTail(value, density);
            float probability = value < 0 ? tail : 1 - tail;
            slope[i] = Math.fma(value, density, probability);
            y[i] = value * probability;
        }
    }
}
