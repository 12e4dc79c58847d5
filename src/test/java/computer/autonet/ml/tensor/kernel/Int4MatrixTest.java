package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.Int8MatrixTest.product;
import static computer.autonet.ml.tensor.kernel.Int8MatrixTest.reader;
import static computer.autonet.ml.tensor.kernel.Int8MatrixTest.row;
import static computer.autonet.ml.tensor.quantized.WeightFormat.INT4;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** KERNEL-17 */
class Int4MatrixTest {
    private static final String KERNELS = "computer.autonet.ml.tensor.kernel.Int8MatrixTest#kernels";
    private static final int[] LEVELS = {-64, -51, -40, -30, -23, -16, -10, -5, 0, 5, 10, 16, 23, 30, 40, 51};

    private final SplittableRandom random = new SplittableRandom(1);

    private static FrozenMatrix quantized(FloatMatrix matrix) {
        return Int8MatrixTest.quantized(INT4, matrix);
    }

    /** Roughly normal values, which are the same on every JDK. */
    private FloatMatrix bell(int rows, int columns) {
        FloatMatrix matrix = FloatMatrix.zeros(rows, columns);
        for (int i = 0; i < 12 * rows * columns; i++) {
            matrix.values()[i / 12] += random.nextInt() * 0x1p-32f;
        }
        return matrix;
    }

    private static int nearestLevel(double value) {
        return IntStream.of(LEVELS)
                .boxed()
                .min(Comparator.<Integer>comparingDouble(level -> Math.abs(level - value))
                        .thenComparing(level -> -level))
                .orElseThrow();
    }

    private static float extreme(float[] values) {
        float[] sorted = values.clone();
        Arrays.sort(sorted);
        return -sorted[0] >= sorted[sorted.length - 1] ? sorted[0] : sorted[sorted.length - 1];
    }

    private static float specifiedScale(float[] weights) {
        float factor = 256 / extreme(weights);
        double best = 0;
        float scale = 0;
        for (int target : new int[] {-64, -61, -67, -58, -70, 52, 55, 58}) {
            double p = 0;
            double q = 0;
            for (float weight : weights) {
                double step = Math.rint(weight * factor);
                int level = nearestLevel(step * target / 256);
                p += step * level;
                q += level * level;
            }
            if (p * p / q > best) {
                best = p * p / q;
                scale = (float) p / (float) q / factor;
            }
        }
        double unit = Math.ulp(scale) * 65_536;
        return (float) Math.copySign(Math.floor(Math.abs(scale) / unit + 0.5) * unit, scale);
    }

    /** The specification's formulas, without the kernels' layout, tables and bit operations. */
    @Test
    void theQuantizerAndTheScalarKernelsFollowTheSpecification() {
        FloatMatrix w = bell(40, 150);
        float[] x = FloatMatrix.uniform(1, 150, 9, random).values();
        float[] expected = new float[40];
        for (int j = 0; j < 40; j++) {
            for (int from = 0; from < 150; from += 32) {
                float[] inputs = Arrays.copyOfRange(x, from, Math.min(150, from + 32));
                float[] weights = Arrays.copyOfRange(w.values(), j * 150 + from, j * 150 + from + inputs.length);
                float scale = specifiedScale(weights);
                float largest = Math.abs(extreme(inputs));
                double sum = IntStream.range(0, inputs.length)
                        .mapToDouble(k -> nearestLevel((Math.rint(weights[k] * (2 / scale) - 0.5f) + 0.5) / 2)
                                * Math.rint(inputs[k] * (127 / largest)))
                        .sum();
                expected[j] = Math.fma((float) sum, scale * (largest / 127), expected[j]);
            }
        }
        assertThat(product(ScalarKernels.INSTANCE, row(x), quantized(w), 1)).isEqualTo(expected);
    }

    /** Functions on a network are named by these bytes, so they must never change. */
    @Test
    void aMatrixHasItsRecordedBytesAlsoIfItIsWrittenInParts() {
        FloatMatrix w = bell(41, 70);
        ByteBuffer bytes = ByteBuffer.allocate((int) INT4.byteSize(41, 70));
        INT4.quantize(32, 70, reader(w, 0), bytes);
        INT4.quantize(9, 70, reader(w, 32), bytes);
        assertThat(bytes.hasRemaining()).isFalse();
        assertThat(Hash.of(Hash.sha256().digest(bytes.array())).toHex())
                .isEqualTo("d171ceb282dcce9976d1c96d8ec1f6104d31354524e3601bc85216191fdc75ba");
    }

    @Test
    void theSquaredErrorIsAFifthBelowThatOfEvenlySpacedLevels() {
        FloatMatrix w = bell(1_000, 32);
        float[] rounded = quantized(w).dense().values();
        double error = 0;
        double evenError = 0;
        for (int i = 0; i < rounded.length; i++) {
            float value = w.values()[i];
            float step = extreme(Arrays.copyOfRange(w.values(), i / 32 * 32, i / 32 * 32 + 32)) / -8;
            error += Math.pow(rounded[i] - value, 2);
            evenError += Math.pow(Math.min(7, Math.rint(value / step)) * step - value, 2);
        }
        assertThat(error / evenError).isBetween(0.6, 0.8);
    }

    @Test
    void multiplesOfTheLevelsAreKeptExactlyAtAnySizeAndSign() {
        for (float scale : new float[] {1, -3, 0x1p-100f, -0x1p120f}) {
            FloatMatrix w = FloatMatrix.zeros(1, LEVELS.length);
            IntStream.range(0, LEVELS.length).forEach(k -> w.values()[k] = LEVELS[k] * scale);
            assertThat(quantized(w).dense().values()).isEqualTo(w.values());
        }
    }

    @ParameterizedTest
    @MethodSource(KERNELS)
    void aValueThatIsNotFiniteSpoilsOnlyItsOwnResults(Kernels kernels) {
        for (float bad : new float[] {Float.NaN, Float.intBitsToFloat(-1), Float.NEGATIVE_INFINITY}) {
            FrozenMatrix weight = quantized(new FloatMatrix(3, 2, new float[] {64, 0, 1, bad, 0, 0x1p-101f}));
            var x = new FloatMatrix(2, 2, new float[] {1, bad, 127, 1});
            assertThat(product(kernels, x, weight, 1))
                    .isEqualTo(new float[] {Float.NaN, Float.NaN, Float.NaN, 64 * 127, Float.NaN, 0});
        }
    }

    @ParameterizedTest
    @MethodSource(KERNELS)
    void theLargestSumsAreExact(Kernels kernels) {
        FloatMatrix w = FloatMatrix.zeros(2, 32);
        FloatMatrix x = FloatMatrix.zeros(2, 32);
        Arrays.fill(w.values(), -64);
        Arrays.fill(w.values(), 33, 64, 51);
        Arrays.fill(x.values(), 127);
        Arrays.fill(x.values(), 32, 64, -127);
        int high = (31 * 51 - 64) * 127;
        assertThat(product(kernels, x, quantized(w), 1)).containsExactly(-64 * 127 * 32, high, 64 * 127 * 32, -high);
    }
}
