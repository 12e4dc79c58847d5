package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.kernel.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.INT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.LANES;
import static computer.autonet.ml.tensor.kernel.VectorKernels.SPECIES;
import static computer.autonet.ml.tensor.quantized.Int8Matrix.GROUP;
import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.XOR;

import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.PageKernel;
import computer.autonet.ml.tensor.kernel.VectorPageKernel;
import java.nio.IntBuffer;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link ScalarRoundedInputs} on the Vector API, which has no integer multiply-add. The sums are taken in floats, where they are exact
 * too. A word of weights has two rows, so the buffers hold the rows of the words' low parts, and then those of their high parts.
 */
public record VectorRoundedInputs(float[] levels, float[] scales) implements RoundedInputs {
    private static final int LINE_WORDS = QuantizedMatrix.LINE / Integer.BYTES;
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
    private static final PageKernel PRODUCT = new VectorPageKernel();

    /** The XOR of a signed byte with the bits of this value gives their sum as a float. */
    private static final float BIAS = 0x1p23f + 128;

    public static RoundedInputs of(WeightFormat format, MatrixView x) {
        ScalarRoundedInputs rounded = ScalarRoundedInputs.of(format, x);
        if (LANES > LINE_WORDS) {
            return rounded;
        }
        // The page kernel reads whole tiles.
        float[] levels = new float[rounded.levels().length + PageKernel.ROWS * format.group];
        for (int i = 0; i < rounded.levels().length; i++) {
            levels[i] = rounded.levels()[i];
        }
        return new VectorRoundedInputs(levels, rounded.scales());
    }

    @Override
    public void multiplyAdd(QuantizedMatrix weight, int firstBlock, MatrixView c) {
        int rows = c.rows();
        int group = weight.format().group;
        boolean int4 = weight.format() == WeightFormat.INT4;
        IntBuffer source =
                weight.bytes().asIntBuffer().position(weight.offset(firstBlock * BLOCK_ROWS, 0) / Integer.BYTES);
        int[] words = new int[weight.format().groupBytes / Integer.BYTES];
        float[] panel = new float[group * BLOCK_ROWS];
        float[] sums = new float[Gemm.ceilDiv(rows, PageKernel.ROWS) * PageKernel.ROWS * BLOCK_ROWS];
        float[] results = new float[rows * BLOCK_ROWS];
        for (int column = 0; column < c.columns(); column += BLOCK_ROWS) {
            MatrixView block = c.block(0, column, rows, Math.min(BLOCK_ROWS, c.columns() - column));
            swap(weight, block, results);
            for (int input = 0; input < scales.length; input += rows) {
                source.get(words);
                if (int4) {
                    VectorInt4Levels.widen(words, panel);
                } else if (rows > 1) {
                    widen(words, panel);
                }
                if (rows > 1) {
                    Arrays.fill(sums, 0);
                    PRODUCT.multiplyRows(rows, group, levels, input * group, group, panel, 0, sums, 0, BLOCK_ROWS);
                } else if (int4) {
                    VectorInt4Levels.sumRow(levels, input * group, panel, sums);
                } else {
                    sumRow(input * group, words, sums);
                }
                addScaled(input, rows, words, sums, results);
            }
            swap(weight, block, results);
        }
    }

    private static void swap(QuantizedMatrix weight, MatrixView block, float[] buffer) {
        for (int i = 0; i < block.rows(); i++) {
            for (int j = 0; j < block.columns(); j++) {
                int half = weight.scaleIndex(j);
                int index = i * BLOCK_ROWS + half % 2 * LINE_WORDS + half / 2;
                float value = buffer[index];
                buffer[index] = block.values()[block.index(i, j)];
                block.values()[block.index(i, j)] = value;
            }
        }
    }

    public void sumRow(int from, int[] words, float[] sums) {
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

    public static void widen(int[] words, float[] panel) {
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

    public void addScaled(int input, int rows, int[] words, float[] sums, float[] results) {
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
