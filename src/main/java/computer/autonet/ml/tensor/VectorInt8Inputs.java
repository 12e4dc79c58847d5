package computer.autonet.ml.tensor;

import static computer.autonet.ml.tensor.Int8Matrix.BLOCK_ROWS;
import static computer.autonet.ml.tensor.Int8Matrix.GROUP;
import static computer.autonet.ml.tensor.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.VectorKernels.INT;
import static computer.autonet.ml.tensor.VectorKernels.LANES;
import static computer.autonet.ml.tensor.VectorKernels.SPECIES;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.XOR;

import java.nio.IntBuffer;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link ScalarInt8Inputs} on the Vector API, which has no integer multiply-add. The sums are taken in floats, where they are exact
 * too. A word of weights has two rows, so the buffers hold a block's even rows and then its odd ones.
 */
record VectorInt8Inputs(float[] levels, float[] scales) implements Int8Inputs {
    private static final int LINE_WORDS = Int8Matrix.LINE / Integer.BYTES;
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
    private static final PageKernel PRODUCT = new VectorPageKernel();

    /** The XOR of a signed byte with the bits of this value gives their sum as a float. */
    private static final float BIAS = 0x1p23f + 128;

    static Int8Inputs of(MatrixView x) {
        ScalarInt8Inputs rounded = ScalarInt8Inputs.of(x);
        if (LANES > LINE_WORDS) {
            return rounded;
        }
        // The page kernel reads whole tiles.
        float[] levels = new float[rounded.levels().length + PageKernel.ROWS * GROUP];
        for (int i = 0; i < rounded.levels().length; i++) {
            levels[i] = rounded.levels()[i];
        }
        return new VectorInt8Inputs(levels, rounded.scales());
    }

    @Override
    public void multiplyAdd(Int8Matrix weight, int firstBlock, MatrixView c) {
        int rows = c.rows();
        IntBuffer source =
                weight.bytes().asIntBuffer().position(weight.offset(firstBlock * BLOCK_ROWS, 0) / Integer.BYTES);
        int[] words = new int[Int8Matrix.GROUP_BYTES / Integer.BYTES];
        float[] panel = new float[rows == 1 ? 0 : GROUP * BLOCK_ROWS];
        float[] sums = new float[Gemm.ceilDiv(rows, PageKernel.ROWS) * PageKernel.ROWS * BLOCK_ROWS];
        float[] results = new float[rows * BLOCK_ROWS];
        for (int column = 0; column < c.columns(); column += BLOCK_ROWS) {
            MatrixView block = c.block(0, column, rows, Math.min(BLOCK_ROWS, c.columns() - column));
            swap(block, results);
            for (int input = 0; input < scales.length; input += rows) {
                source.get(words);
                if (rows == 1) {
                    sumRow(input * GROUP, words, sums);
                } else {
                    widen(words, panel);
                    Arrays.fill(sums, 0);
                    PRODUCT.multiplyRows(rows, GROUP, levels, input * GROUP, GROUP, panel, 0, sums, 0, BLOCK_ROWS);
                }
                addScaled(input, rows, words, sums, results);
            }
            swap(block, results);
        }
    }

    private static void swap(MatrixView block, float[] buffer) {
        for (int i = 0; i < block.rows(); i++) {
            for (int j = 0; j < block.columns(); j++) {
                int index = i * BLOCK_ROWS + j % 2 * LINE_WORDS + j / 2;
                float value = buffer[index];
                buffer[index] = block.values()[block.index(i, j)];
                block.values()[block.index(i, j)] = value;
            }
        }
    }

    void sumRow(int from, int[] words, float[] sums) {
        var mask = INT.cast(IntVector.broadcast(INTS, 0xFF));
        var exponent = INT.cast(IntVector.broadcast(INTS, Float.floatToRawIntBits(BIAS)));
        var bias = FLOAT.cast(FloatVector.broadcast(SPECIES, BIAS));
        for (int lane = 0; lane < LINE_WORDS; lane += LANES) {
            var even = FLOAT.cast(FloatVector.broadcast(SPECIES, 0f));
            var odd = even;
            for (int pair = 0; pair < GROUP / 2; pair++) {
                var word = INT.cast(IntVector.fromArray(INTS, words, (1 + pair) * LINE_WORDS + lane));
                var w0 = FLOAT.cast(word.and(mask).lanewise(XOR, exponent).reinterpretAsFloats())
                        .sub(bias);
                var w1 = FLOAT.cast(word.lanewise(LSHR, 8)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias);
                var w2 = FLOAT.cast(word.lanewise(LSHR, 16)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias);
                var w3 = FLOAT.cast(word.lanewise(LSHR, 24)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias);
                var x0 = FLOAT.cast(FloatVector.broadcast(SPECIES, levels[from + 2 * pair]));
                var x1 = FLOAT.cast(FloatVector.broadcast(SPECIES, levels[from + 2 * pair + 1]));
                even = x1.fma(w1, x0.fma(w0, even));
                odd = x1.fma(w3, x0.fma(w2, odd));
            }
            FLOAT.cast(even).intoArray(sums, lane);
            FLOAT.cast(odd).intoArray(sums, LINE_WORDS + lane);
        }
    }

    static void widen(int[] words, float[] panel) {
        var mask = INT.cast(IntVector.broadcast(INTS, 0xFF));
        var exponent = INT.cast(IntVector.broadcast(INTS, Float.floatToRawIntBits(BIAS)));
        var bias = FLOAT.cast(FloatVector.broadcast(SPECIES, BIAS));
        for (int lane = 0; lane < LINE_WORDS; lane += LANES) {
            for (int pair = 0; pair < GROUP / 2; pair++) {
                var word = INT.cast(IntVector.fromArray(INTS, words, (1 + pair) * LINE_WORDS + lane));
                int to = 2 * pair * BLOCK_ROWS + lane;
                FLOAT.cast(word.and(mask).lanewise(XOR, exponent).reinterpretAsFloats())
                        .sub(bias)
                        .intoArray(panel, to);
                FLOAT.cast(word.lanewise(LSHR, 8)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias)
                        .intoArray(panel, to + BLOCK_ROWS);
                FLOAT.cast(word.lanewise(LSHR, 16)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias)
                        .intoArray(panel, to + LINE_WORDS);
                FLOAT.cast(word.lanewise(LSHR, 24)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias)
                        .intoArray(panel, to + BLOCK_ROWS + LINE_WORDS);
            }
        }
    }

    void addScaled(int input, int rows, int[] words, float[] sums, float[] results) {
        var mask = INT.cast(IntVector.broadcast(INTS, FrozenBlock.HIGH_HALF));
        for (int lane = 0; lane < BLOCK_ROWS; lane += LANES) {
            var word = INT.cast(IntVector.fromArray(INTS, words, lane % LINE_WORDS));
            var weightScales = FLOAT.cast(
                    word.lanewise(LSHL, lane < LINE_WORDS ? 16 : 0).and(mask).reinterpretAsFloats());
            for (int i = 0; i < rows; i++) {
                var inputScale = FLOAT.cast(FloatVector.broadcast(SPECIES, scales[input + i]));
                var sum = FLOAT.cast(FloatVector.fromArray(SPECIES, sums, i * BLOCK_ROWS + lane));
                var result = FLOAT.cast(FloatVector.fromArray(SPECIES, results, i * BLOCK_ROWS + lane));
                sum.fma(weightScales.mul(inputScale), result).intoArray(results, i * BLOCK_ROWS + lane);
            }
        }
    }
}
