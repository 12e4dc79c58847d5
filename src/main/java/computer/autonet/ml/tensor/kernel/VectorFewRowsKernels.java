package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.FrozenBlock.HIGH_HALF;
import static computer.autonet.ml.tensor.FrozenBlock.PAIRS;
import static computer.autonet.ml.tensor.kernel.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.INT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.LANES;
import static computer.autonet.ml.tensor.kernel.VectorKernels.SPECIES;

import computer.autonet.ml.tensor.FrozenBlock;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link FewRowsKernels} on the Vector API. Weights are widened in registers. */
final class VectorFewRowsKernels extends FewRowsKernels {
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;

    /** AVX-512: a vector holds a whole column of a block, and there are registers for 16 sums. */
    private static final boolean WIDE = LANES == PAIRS;

    /** Narrower vectors need several passes over the words, which take turns so that all but the first find them in the L1 cache. */
    private static final int SEGMENT = WIDE ? 1 << 30 : 48;

    @Override
    void oneRow(int depth, float[] x, int from, int[] w0, int[] w1, int[] w2, int[] w3, float[] sums) {
        for (int start = 0; start < depth; start += SEGMENT) {
            for (int lane = 0; lane < PAIRS; lane += LANES) {
                oneByFour(start, Math.min(depth, start + SEGMENT), x, from, w0, w1, w2, w3, lane, sums);
            }
        }
    }

    @Override
    void fourRows(int depth, float[] x, int from, int[] w0, int[] w1, float[] sums) {
        if (WIDE) {
            fourByTwo(depth, x, from, w0, w1, sums);
            return;
        }
        for (int start = 0; start < depth; start += SEGMENT) {
            int end = Math.min(depth, start + SEGMENT);
            for (int lane = 0; lane < PAIRS; lane += LANES) {
                fourByOne(start, end, depth, x, from, w0, lane, sums, lane);
                fourByOne(start, end, depth, x, from, w1, lane, sums, FrozenBlock.ROWS + lane);
            }
        }
    }

    private static void oneByFour(
            int start, int end, float[] x, int from, int[] w0, int[] w1, int[] w2, int[] w3, int lane, float[] sums) {
        var mask = INT.cast(IntVector.broadcast(INTS, HIGH_HALF));
        var c00 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane));
        var c01 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + PAIRS));
        var c02 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + 2 * PAIRS));
        var c03 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + 3 * PAIRS));
        var c04 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + 4 * PAIRS));
        var c05 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + 5 * PAIRS));
        var c06 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + 6 * PAIRS));
        var c07 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, lane + 7 * PAIRS));
        for (int k = start; k < end; k++) {
            var words0 = INT.cast(IntVector.fromArray(INTS, w0, k * PAIRS + lane));
            var low0 = FLOAT.cast(words0.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high0 = FLOAT.cast(words0.and(mask).reinterpretAsFloats());
            var words1 = INT.cast(IntVector.fromArray(INTS, w1, k * PAIRS + lane));
            var low1 = FLOAT.cast(words1.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high1 = FLOAT.cast(words1.and(mask).reinterpretAsFloats());
            var words2 = INT.cast(IntVector.fromArray(INTS, w2, k * PAIRS + lane));
            var low2 = FLOAT.cast(words2.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high2 = FLOAT.cast(words2.and(mask).reinterpretAsFloats());
            var words3 = INT.cast(IntVector.fromArray(INTS, w3, k * PAIRS + lane));
            var low3 = FLOAT.cast(words3.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high3 = FLOAT.cast(words3.and(mask).reinterpretAsFloats());
            var x0 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + k]));
            c00 = x0.fma(low0, c00);
            c01 = x0.fma(high0, c01);
            c02 = x0.fma(low1, c02);
            c03 = x0.fma(high1, c03);
            c04 = x0.fma(low2, c04);
            c05 = x0.fma(high2, c05);
            c06 = x0.fma(low3, c06);
            c07 = x0.fma(high3, c07);
        }
        FLOAT.cast(c00).intoArray(sums, lane);
        FLOAT.cast(c01).intoArray(sums, lane + PAIRS);
        FLOAT.cast(c02).intoArray(sums, lane + 2 * PAIRS);
        FLOAT.cast(c03).intoArray(sums, lane + 3 * PAIRS);
        FLOAT.cast(c04).intoArray(sums, lane + 4 * PAIRS);
        FLOAT.cast(c05).intoArray(sums, lane + 5 * PAIRS);
        FLOAT.cast(c06).intoArray(sums, lane + 6 * PAIRS);
        FLOAT.cast(c07).intoArray(sums, lane + 7 * PAIRS);
    }

    static void fourByTwo(int depth, float[] x, int from, int[] w0, int[] w1, float[] sums) {
        var mask = INT.cast(IntVector.broadcast(INTS, HIGH_HALF));
        var c00 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 0));
        var c01 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, PAIRS));
        var c02 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 2 * PAIRS));
        var c03 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 3 * PAIRS));
        var c10 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, COLUMNS));
        var c11 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, COLUMNS + PAIRS));
        var c12 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, COLUMNS + 2 * PAIRS));
        var c13 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, COLUMNS + 3 * PAIRS));
        var c20 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 2 * COLUMNS));
        var c21 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 2 * COLUMNS + PAIRS));
        var c22 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 2 * COLUMNS + 2 * PAIRS));
        var c23 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 2 * COLUMNS + 3 * PAIRS));
        var c30 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 3 * COLUMNS));
        var c31 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 3 * COLUMNS + PAIRS));
        var c32 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 3 * COLUMNS + 2 * PAIRS));
        var c33 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, 3 * COLUMNS + 3 * PAIRS));
        for (int k = 0; k < depth; k++) {
            var words0 = INT.cast(IntVector.fromArray(INTS, w0, k * PAIRS));
            var low0 = FLOAT.cast(words0.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high0 = FLOAT.cast(words0.and(mask).reinterpretAsFloats());
            var words1 = INT.cast(IntVector.fromArray(INTS, w1, k * PAIRS));
            var low1 = FLOAT.cast(words1.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high1 = FLOAT.cast(words1.and(mask).reinterpretAsFloats());
            var x0 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + k]));
            c00 = x0.fma(low0, c00);
            c01 = x0.fma(high0, c01);
            c02 = x0.fma(low1, c02);
            c03 = x0.fma(high1, c03);
            var x1 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + depth + k]));
            c10 = x1.fma(low0, c10);
            c11 = x1.fma(high0, c11);
            c12 = x1.fma(low1, c12);
            c13 = x1.fma(high1, c13);
            var x2 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + 2 * depth + k]));
            c20 = x2.fma(low0, c20);
            c21 = x2.fma(high0, c21);
            c22 = x2.fma(low1, c22);
            c23 = x2.fma(high1, c23);
            var x3 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + 3 * depth + k]));
            c30 = x3.fma(low0, c30);
            c31 = x3.fma(high0, c31);
            c32 = x3.fma(low1, c32);
            c33 = x3.fma(high1, c33);
        }
        FLOAT.cast(c00).intoArray(sums, 0);
        FLOAT.cast(c01).intoArray(sums, PAIRS);
        FLOAT.cast(c02).intoArray(sums, 2 * PAIRS);
        FLOAT.cast(c03).intoArray(sums, 3 * PAIRS);
        FLOAT.cast(c10).intoArray(sums, COLUMNS);
        FLOAT.cast(c11).intoArray(sums, COLUMNS + PAIRS);
        FLOAT.cast(c12).intoArray(sums, COLUMNS + 2 * PAIRS);
        FLOAT.cast(c13).intoArray(sums, COLUMNS + 3 * PAIRS);
        FLOAT.cast(c20).intoArray(sums, 2 * COLUMNS);
        FLOAT.cast(c21).intoArray(sums, 2 * COLUMNS + PAIRS);
        FLOAT.cast(c22).intoArray(sums, 2 * COLUMNS + 2 * PAIRS);
        FLOAT.cast(c23).intoArray(sums, 2 * COLUMNS + 3 * PAIRS);
        FLOAT.cast(c30).intoArray(sums, 3 * COLUMNS);
        FLOAT.cast(c31).intoArray(sums, 3 * COLUMNS + PAIRS);
        FLOAT.cast(c32).intoArray(sums, 3 * COLUMNS + 2 * PAIRS);
        FLOAT.cast(c33).intoArray(sums, 3 * COLUMNS + 3 * PAIRS);
    }

    private static void fourByOne(
            int start, int end, int depth, float[] x, int from, int[] w0, int lane, float[] sums, int to) {
        var mask = INT.cast(IntVector.broadcast(INTS, HIGH_HALF));
        var c00 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to));
        var c01 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + PAIRS));
        var c10 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + COLUMNS));
        var c11 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + COLUMNS + PAIRS));
        var c20 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + 2 * COLUMNS));
        var c21 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + 2 * COLUMNS + PAIRS));
        var c30 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + 3 * COLUMNS));
        var c31 = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, to + 3 * COLUMNS + PAIRS));
        for (int k = start; k < end; k++) {
            var words0 = INT.cast(IntVector.fromArray(INTS, w0, k * PAIRS + lane));
            var low0 = FLOAT.cast(words0.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats());
            var high0 = FLOAT.cast(words0.and(mask).reinterpretAsFloats());
            var x0 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + k]));
            c00 = x0.fma(low0, c00);
            c01 = x0.fma(high0, c01);
            var x1 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + depth + k]));
            c10 = x1.fma(low0, c10);
            c11 = x1.fma(high0, c11);
            var x2 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + 2 * depth + k]));
            c20 = x2.fma(low0, c20);
            c21 = x2.fma(high0, c21);
            var x3 = FLOAT.cast(FloatVector.broadcast(SPECIES, x[from + 3 * depth + k]));
            c30 = x3.fma(low0, c30);
            c31 = x3.fma(high0, c31);
        }
        FLOAT.cast(c00).intoArray(sums, to);
        FLOAT.cast(c01).intoArray(sums, to + PAIRS);
        FLOAT.cast(c10).intoArray(sums, to + COLUMNS);
        FLOAT.cast(c11).intoArray(sums, to + COLUMNS + PAIRS);
        FLOAT.cast(c20).intoArray(sums, to + 2 * COLUMNS);
        FLOAT.cast(c21).intoArray(sums, to + 2 * COLUMNS + PAIRS);
        FLOAT.cast(c30).intoArray(sums, to + 3 * COLUMNS);
        FLOAT.cast(c31).intoArray(sums, to + 3 * COLUMNS + PAIRS);
    }
}
