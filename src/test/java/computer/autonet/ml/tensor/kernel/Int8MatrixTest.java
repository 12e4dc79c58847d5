package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.quantized.WeightFormat.INT8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.FrozenRows;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** KERNEL-16 */
public class Int8MatrixTest {
    private final SplittableRandom random = new SplittableRandom(1);

    public static Stream<Kernels> kernels() {
        assertThat(CpuFeatures.loadVectorModule()).isTrue();
        return Stream.concat(
                Stream.of(ScalarKernels.INSTANCE, new VectorKernels()), NativeKernelsTest.library().stream());
    }

    static FrozenMatrix.RowReader reader(FloatMatrix matrix, int first) {
        return (row, target, offset) ->
                System.arraycopy(matrix.values(), (first + row) * matrix.columns(), target, offset, matrix.columns());
    }

    private static FrozenMatrix quantized(FloatMatrix matrix) {
        return quantized(INT8, matrix);
    }

    public static FrozenMatrix quantized(WeightFormat format, FloatMatrix matrix) {
        ByteBuffer bytes = ByteBuffer.allocateDirect((int) format.byteSize(matrix.rows(), matrix.columns()));
        format.quantize(matrix.rows(), matrix.columns(), reader(matrix, 0), bytes);
        return format.view(matrix.rows(), matrix.columns(), bytes.flip());
    }

    public static float[] product(Kernels kernels, FloatMatrix x, FrozenMatrix weight, int threads) {
        FloatMatrix y = FloatMatrix.zeros(x.rows(), weight.rows());
        weight.project(kernels, x, y, new ParallelLoop(threads));
        return y.values();
    }

    static FloatMatrix row(float... values) {
        return new FloatMatrix(1, values.length, values);
    }

    @ParameterizedTest
    @MethodSource("kernels")
    void tiesRoundToEven(Kernels kernels) {
        FrozenMatrix weight = quantized(row(-127, 2.5f, 3.5f, -0.6f));
        assertThat(weight.dense().values()).containsExactly(-127, 2, 4, -1);
        assertThat(product(kernels, row(0.5f, -1.5f, 2047, 6.5f), weight, 1)).containsExactly(-2 * 2 + 2047 * 4 - 6);
    }

    /** The specification's formulas, without the kernels' layout and bit operations. */
    @Test
    void theScalarKernelsFollowTheSpecification() {
        FloatMatrix w = FloatMatrix.uniform(40, 150, 1, random);
        float[] x = FloatMatrix.uniform(1, 150, 9, random).values();
        float[] expected = new float[40];
        for (int j = 0; j < 40; j++) {
            for (int from = 0; from < 150; from += 64) {
                float[] inputs = Arrays.copyOfRange(x, from, Math.min(150, from + 64));
                float[] weights = Arrays.copyOfRange(w.values(), j * 150 + from, j * 150 + from + inputs.length);
                float unit = Math.ulp(largest(weights) / 127) * 65_536;
                float scale = (float) Math.ceil(largest(weights) / 127 / unit) * unit;
                double sum = IntStream.range(0, inputs.length)
                        .mapToDouble(k ->
                                Math.rint(weights[k] * (1 / scale)) * Math.rint(inputs[k] * (2047 / largest(inputs))))
                        .sum();
                expected[j] = Math.fma((float) sum, scale * (largest(inputs) / 2047), expected[j]);
            }
        }
        assertThat(product(ScalarKernels.INSTANCE, row(x), quantized(w), 1)).isEqualTo(expected);
    }

    private static float largest(float[] values) {
        return (float) IntStream.range(0, values.length)
                .mapToDouble(i -> Math.abs(values[i]))
                .max()
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("kernels")
    void aValueThatIsNotFiniteSpoilsOnlyItsOwnResults(Kernels kernels) {
        for (float bad : new float[] {Float.NaN, Float.intBitsToFloat(-1), Float.NEGATIVE_INFINITY}) {
            FrozenMatrix weight = quantized(new FloatMatrix(2, 2, new float[] {127, 0, 1, bad}));
            var x = new FloatMatrix(3, 2, new float[] {1, bad, 2047, 1, 0x1p-101f, 0});
            assertThat(product(kernels, x, weight, 1))
                    .isEqualTo(new float[] {Float.NaN, Float.NaN, 127 * 2047, Float.NaN, 0, Float.NaN});
        }
    }

    @ParameterizedTest
    @MethodSource("kernels")
    void theLargestSumIsExact(Kernels kernels) {
        FloatMatrix w = FloatMatrix.zeros(1, 64);
        FloatMatrix x = FloatMatrix.zeros(1, 64);
        Arrays.fill(w.values(), -127);
        Arrays.fill(x.values(), 2047);
        assertThat(product(kernels, x, quantized(w), 1)).containsExactly(-127 * 2047 * 64);
    }

    @Test
    void tokenLossesStayCloseToThoseOfTheOriginalWeights() {
        FloatMatrix w = FloatMatrix.uniform(50, 200, 0.1f, random);
        var ops = new CpuOps(1);
        CpuTensor x = ops.constant(FloatMatrix.uniform(3, 200, 1, random));
        int[] labels = {0, 33, 49};
        float[] exact = ops.decoder()
                .tokenLosses(x, new FrozenMatrix(50, 200, reader(w, 0)), labels)
                .values();
        assertThat(ops.decoder().tokenLosses(x, quantized(w), labels).values())
                .isNotEqualTo(exact)
                .containsExactly(exact, within(0.01f));
    }

    @ParameterizedTest
    @MethodSource("kernels")
    void aMatrixThatWasWrittenInPartsWorksFromAnyOffsetOfAMappedFile(Kernels kernels, @TempDir Path folder)
            throws IOException {
        FloatMatrix w = FloatMatrix.uniform(41, 70, 1, random);
        ByteBuffer bytes = ByteBuffer.allocate(3 + (int) INT8.byteSize(41, 70)).position(3);
        INT8.quantize(32, 70, reader(w, 0), bytes);
        INT8.quantize(9, 70, reader(w, 32), bytes);
        try (FileChannel file = FileChannel.open(Files.write(folder.resolve("weights"), bytes.array()))) {
            FrozenMatrix mapped = INT8.view(
                    41,
                    70,
                    file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()).position(3));
            assertThat(mapped.dense().values()).containsExactly(w.values(), within(0.51f / 127));
            assertThat(product(kernels, w, mapped, 1)).isEqualTo(product(ScalarKernels.INSTANCE, w, quantized(w), 1));
        }
    }

    @Test
    void unsuitableBuffersAndOtherUsesThanInferenceAreRefused() {
        int size = (int) INT8.byteSize(1, 1);
        assertThatThrownBy(() -> INT8.view(1, 1, ByteBuffer.allocate(size))).hasMessageContaining("direct buffer");
        assertThatThrownBy(() -> INT8.view(1, 1, ByteBuffer.allocateDirect(size - 1)))
                .hasMessageContaining(size + " bytes");
        FrozenMatrix weight = quantized(row(1));
        assertThatThrownBy(() -> new FrozenRows(weight)).hasMessageContaining("only inference");
        assertThatThrownBy(() -> CpuFeatures.kernels()
                        .backward(weight)
                        .multiplyAdd(row(1).view(), row(0).view(), ParallelLoop.SERIAL))
                .hasMessageContaining("only inference");
    }
}
