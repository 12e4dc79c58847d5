package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.ScalarKernels.B1;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.B2;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.B3;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.B4;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.B5;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.DENSITY;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.EXP_MIN;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.LN2_HIGH;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.LN2_LOW;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.LOG2_E;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.P;
import static computer.autonet.ml.tensor.kernel.ScalarKernels.ROUNDER;

import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.RoundedInputs;
import computer.autonet.ml.tensor.quantized.VectorRoundedInputs;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * The kernels on the Vector API. Each lane does exactly what {@link ScalarKernels} does for one element, and only
 * the maximum combines lanes (KERNEL-02).
 *
 * <p>Vectors are never passed to or returned from a method here: where C2 does not inline one, it allocates them.
 *
 * <p>In all vector kernels, a vector that is loaded, broadcast, reinterpreted or carried through a loop is cast to its exact class,
 * {@link #FLOAT} or {@link #INT}. Otherwise C2 takes the class from type profiles inside the Vector API. If those are immature when
 * it compiles a kernel, the calls stay virtual and allocate their vectors for the rest of the run.
 */
public final class VectorKernels implements JavaKernels {
    public static final VectorSpecies<Float> SPECIES = FloatVector.SPECIES_PREFERRED;
    public static final int LANES = SPECIES.length();
    public static final Class<? extends FloatVector> FLOAT =
            FloatVector.zero(SPECIES).getClass();
    public static final Class<? extends IntVector> INT =
            IntVector.zero(IntVector.SPECIES_PREFERRED).getClass();
    private static final boolean TALL_TILES = LANES >= 16;
    static final int STRIPS = TALL_TILES ? VectorTallTile.STRIPS : 3;

    /** A panel consists of strips, each one vector wide: JDK 17 removes the bounds checks for a stride of 8, but not of 24. */
    static final int STRIP = DEPTH * LANES;

    /** Values per pass of a function with several passes, so that they stay in the L1 cache. */
    private static final int CHUNK = 1024;

    @Override
    public int vectorBits() {
        return SPECIES.vectorBitSize();
    }

    @Override
    public RoundedInputs roundInputs(WeightFormat format, MatrixView x) {
        return VectorRoundedInputs.of(format, x);
    }

    @Override
    public int tileRows() {
        return TALL_TILES ? VectorTallTile.ROWS : 3;
    }

    @Override
    public int tileColumns() {
        return STRIPS * LANES;
    }

    @Override
    public void pack(MatrixView source, float[] panel) {
        int j = 0;
        for (; source.columnStride() == 1 && j + LANES <= source.columns(); j += LANES) {
            packStrip(source.values(), source.index(0, j), source.rowStride(), source.rows(), panel, position(j));
        }
        for (; source.rowStride() == 1 && LANES >= 4 && j + 4 <= source.columns(); j += 4) {
            packFourColumns(
                    source.values(), source.index(0, j), source.columnStride(), source.rows(), panel, position(j));
        }
        for (; j < source.columns(); j++) {
            for (int p = 0; p < source.rows(); p++) {
                panel[position(j) + p * LANES] = source.values()[source.index(p, j)];
            }
        }
    }

    private static int position(int column) {
        return column / LANES * STRIP + column % LANES;
    }

    private static void packStrip(float[] source, int from, int stride, int depth, float[] panel, int to) {
        for (int p = 0; p < depth; p++) {
            FLOAT.cast(FloatVector.fromArray(SPECIES, source, from + p * stride))
                    .intoArray(panel, to + p * LANES);
        }
    }

    private static void packFourColumns(float[] source, int from, int stride, int depth, float[] panel, int to) {
        for (int p = 0; p < depth; p++) {
            panel[to + p * LANES] = source[from + p];
            panel[to + p * LANES + 1] = source[from + stride + p];
            panel[to + p * LANES + 2] = source[from + 2 * stride + p];
            panel[to + p * LANES + 3] = source[from + 3 * stride + p];
        }
    }

    @Override
    public void tile(int depth, float[] a, float[] b, float[] c, int cOffset, int cStride) {
        if (TALL_TILES) {
            VectorTallTile.multiplyAdd(depth, a, b, c, cOffset, cStride);
        } else {
            squareTile(depth, a, b, c, cOffset, cStride);
        }
    }

    /** Nine accumulators and six operands fit AVX2's registers in any order. Larger tiles spill on some JDKs, at half the speed. */
    private static void squareTile(int depth, float[] a, float[] b, float[] c, int cOffset, int cStride) {
        int row1 = cOffset + cStride;
        int row2 = row1 + cStride;
        var c00 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cOffset));
        var c01 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cOffset + LANES));
        var c02 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cOffset + 2 * LANES));
        var c10 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, row1));
        var c11 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, row1 + LANES));
        var c12 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, row1 + 2 * LANES));
        var c20 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, row2));
        var c21 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, row2 + LANES));
        var c22 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, row2 + 2 * LANES));
        for (int p = 0; p < depth; p++) {
            var b0 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, p * LANES));
            var b1 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, p * LANES + STRIP));
            var b2 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, p * LANES + 2 * STRIP));
            var a0 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[p]));
            c00 = a0.fma(b0, c00);
            c01 = a0.fma(b1, c01);
            c02 = a0.fma(b2, c02);
            var a1 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[DEPTH + p]));
            c10 = a1.fma(b0, c10);
            c11 = a1.fma(b1, c11);
            c12 = a1.fma(b2, c12);
            var a2 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[2 * DEPTH + p]));
            c20 = a2.fma(b0, c20);
            c21 = a2.fma(b1, c21);
            c22 = a2.fma(b2, c22);
        }
        FLOAT.cast(c00).intoArray(c, cOffset);
        FLOAT.cast(c01).intoArray(c, cOffset + LANES);
        FLOAT.cast(c02).intoArray(c, cOffset + 2 * LANES);
        FLOAT.cast(c10).intoArray(c, row1);
        FLOAT.cast(c11).intoArray(c, row1 + LANES);
        FLOAT.cast(c12).intoArray(c, row1 + 2 * LANES);
        FLOAT.cast(c20).intoArray(c, row2);
        FLOAT.cast(c21).intoArray(c, row2 + LANES);
        FLOAT.cast(c22).intoArray(c, row2 + 2 * LANES);
    }

    @Override
    public void exp(float[] values, int from, int to) {
        int end = from + SPECIES.loopBound(to - from);
        expVectors(values, from, end);
        ScalarKernels.INSTANCE.exp(values, end, to);
    }

    private static void expVectors(float[] values, int from, int to) {
        var min = FLOAT.cast(FloatVector.broadcast(SPECIES, EXP_MIN));
        var one = FLOAT.cast(FloatVector.broadcast(SPECIES, 1f));
        for (int i = from; i < to; i += LANES) {
            var x = FLOAT.cast(FloatVector.fromArray(SPECIES, values, i));
            x = x.blend(min, x.lt(min));
            var rounded = x.fma(LOG2_E, ROUNDER);
            var n = rounded.sub(ROUNDER);
            var r = n.fma(
                    FLOAT.cast(FloatVector.broadcast(SPECIES, -LN2_LOW)),
                    n.fma(FLOAT.cast(FloatVector.broadcast(SPECIES, -LN2_HIGH)), x));
            var power = FLOAT.cast(INT.cast(rounded.reinterpretAsInts())
                    .add(127)
                    .lanewise(VectorOperators.LSHL, 23)
                    .reinterpretAsFloats());
            r.fma(1f / 720, 1f / 120)
                    .fma(r, FLOAT.cast(FloatVector.broadcast(SPECIES, 1f / 24)))
                    .fma(r, FLOAT.cast(FloatVector.broadcast(SPECIES, 1f / 6)))
                    .fma(r, FLOAT.cast(FloatVector.broadcast(SPECIES, 0.5f)))
                    .fma(r, one)
                    .fma(r, one)
                    .mul(power)
                    .intoArray(values, i);
        }
    }

    @Override
    public void addTo(float[] source, int from, float[] sum, int to, int length) {
        int end = SPECIES.loopBound(length);
        for (int i = 0; i < end; i += LANES) {
            FLOAT.cast(FloatVector.fromArray(SPECIES, sum, to + i))
                    .add(FLOAT.cast(FloatVector.fromArray(SPECIES, source, from + i)))
                    .intoArray(sum, to + i);
        }
        ScalarKernels.INSTANCE.addTo(source, from + end, sum, to + end, length - end);
    }

    @Override
    public void addProducts(float[] a, int aFrom, float[] b, int bFrom, float[] sum, int to, int length) {
        int end = SPECIES.loopBound(length);
        for (int i = 0; i < end; i += LANES) {
            FLOAT.cast(FloatVector.fromArray(SPECIES, a, aFrom + i))
                    .fma(
                            FLOAT.cast(FloatVector.fromArray(SPECIES, b, bFrom + i)),
                            FLOAT.cast(FloatVector.fromArray(SPECIES, sum, to + i)))
                    .intoArray(sum, to + i);
        }
        ScalarKernels.INSTANCE.addProducts(a, aFrom + end, b, bFrom + end, sum, to + end, length - end);
    }

    @Override
    public float max(float[] values, int from, int to) {
        int end = from + SPECIES.loopBound(to - from);
        float rest = ScalarKernels.INSTANCE.max(values, end, to);
        return end == from ? rest : Math.max(maxOfVectors(values, from, end), rest);
    }

    private static float maxOfVectors(float[] values, int from, int to) {
        var max = FLOAT.cast(FloatVector.fromArray(SPECIES, values, from));
        for (int i = from + LANES; i < to; i += LANES) {
            max = FLOAT.cast(max).max(FLOAT.cast(FloatVector.fromArray(SPECIES, values, i)));
        }
        return ScalarKernels.INSTANCE.max(FLOAT.cast(max).toArray(), 0, LANES);
    }

    @Override
    public void maxTo(float[] source, int from, float[] maxima, int to, int length) {
        int end = SPECIES.loopBound(length);
        for (int i = 0; i < end; i += LANES) {
            FLOAT.cast(FloatVector.fromArray(SPECIES, maxima, to + i))
                    .max(FLOAT.cast(FloatVector.fromArray(SPECIES, source, from + i)))
                    .intoArray(maxima, to + i);
        }
        ScalarKernels.INSTANCE.maxTo(source, from + end, maxima, to + end, length - end);
    }

    @Override
    public void shiftAndScale(float[] values, int from, int to, float shift, float scale) {
        int end = from + SPECIES.loopBound(to - from);
        for (int i = from; i < end; i += LANES) {
            FLOAT.cast(FloatVector.fromArray(SPECIES, values, i))
                    .sub(shift)
                    .mul(scale)
                    .intoArray(values, i);
        }
        ScalarKernels.INSTANCE.shiftAndScale(values, end, to, shift, scale);
    }

    @Override
    public void gelu(float[] x, float[] y, float[] slope, int from, int to) {
        int end = from + SPECIES.loopBound(to - from);
        for (int start = from; start < end; start += CHUNK) {
            int stop = Math.min(end, start + CHUNK);
            for (int i = start; i < stop; i++) {
                y[i] = x[i] * x[i] * -0.5f;
            }
            expVectors(y, start, stop);
            finishGelu(x, y, slope, start, stop);
        }
        ScalarKernels.INSTANCE.gelu(x, y, slope, end, to);
    }

    /** On entry {@code y} holds exp(-x²/2). */
    private static void finishGelu(float[] x, float[] y, float[] slope, int from, int to) {
        var one = FLOAT.cast(FloatVector.broadcast(SPECIES, 1f));
        for (int i = from; i < to; i += LANES) {
            var value = FLOAT.cast(FloatVector.fromArray(SPECIES, x, i));
            var density = FLOAT.cast(FloatVector.fromArray(SPECIES, y, i)).mul(DENSITY);
            var t = one.div(value.abs().fma(P, 1f));
            var tail = t.fma(B5, B4)
                    .fma(t, FLOAT.cast(FloatVector.broadcast(SPECIES, B3)))
                    .fma(t, FLOAT.cast(FloatVector.broadcast(SPECIES, B2)))
                    .fma(t, FLOAT.cast(FloatVector.broadcast(SPECIES, B1)))
                    .mul(t)
                    .mul(density);
            var probability = one.sub(tail).blend(tail, value.lt(0f));
            value.fma(density, probability).intoArray(slope, i);
            value.mul(probability).intoArray(y, i);
        }
    }
}
