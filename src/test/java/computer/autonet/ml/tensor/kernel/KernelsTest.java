package computer.autonet.ml.tensor.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

public class KernelsTest {
    public static Stream<Kernels> kernels() {
        assertThat(CpuFeatures.loadVectorModule()).isTrue();
        return Stream.concat(
                Stream.of(ScalarKernels.INSTANCE, new VectorKernels()), NativeKernelsTest.library().stream());
    }

    /** KERNEL-01 */
    @ParameterizedTest
    @MethodSource("kernels")
    void eachElementOfAProductIsOneAscendingChainOfFusedMultiplyAdds(Kernels kernels) {
        var random = new SplittableRandom(1);
        for (int[] size :
                new int[][] {{1, 1, 1}, {12, 192, 48}, {5, 400, 49}, {530, 7, 25}, {2, 193, 100}, {19, 30, 8}}) {
            MatrixView a =
                    FloatMatrix.uniform(size[1], size[0], 1, random).view().transpose();
            MatrixView b = FloatMatrix.uniform(size[1], size[2], 1, random).view();
            MatrixView c = FloatMatrix.uniform(size[0] + 2, size[2] + 2, 1, random)
                    .view()
                    .block(1, 1, size[0], size[2]);
            float[] expected = c.values().clone();
            for (int i = 0; i < c.rows(); i++) {
                for (int j = 0; j < c.columns(); j++) {
                    for (int p = 0; p < b.rows(); p++) {
                        expected[c.index(i, j)] =
                                Math.fma(a.values()[a.index(i, p)], b.values()[b.index(p, j)], expected[c.index(i, j)]);
                    }
                }
            }
            kernels.operand(b).multiplyAdd(a, c, ParallelLoop.SERIAL);
            assertThat(c.values()).as(Arrays.toString(size)).isEqualTo(expected);
        }
    }

    /** KERNEL-02 */
    @ParameterizedTest
    @MethodSource("kernels")
    void theExponentialIsAccurateOverItsRange(Kernels kernels) {
        float[] x = FloatMatrix.uniform(1, 5_001, 50, new SplittableRandom(1)).values();
        float[] y = x.clone();
        kernels.exp(y, 0, y.length);
        assertThat(IntStream.range(0, x.length)
                        .mapToDouble(i -> Math.abs(y[i] / StrictMath.exp(x[i]) - 1))
                        .max()
                        .orElseThrow())
                .isLessThan(3e-7);
    }

    /** KERNEL-02 */
    @ParameterizedTest
    @MethodSource("kernels")
    void aMaximumIsFoundAtEveryPositionAlsoAmongZerosAndNaNs(Kernels kernels) {
        for (float[] pair : new float[][] {{-2, -1}, {-0f, 0}, {1, Float.NaN}, {Float.NEGATIVE_INFINITY, -0f}}) {
            for (int i = 0; i < 37; i++) {
                float[] smaller = new float[37];
                Arrays.fill(smaller, pair[0]);
                float[] values = smaller.clone();
                values[i] = pair[1];
                assertThat(Float.compare(kernels.max(values, 0, 37), pair[1])).isZero();
                kernels.maxTo(values, 0, smaller, 0, 37);
                assertThat(smaller).isEqualTo(values);
            }
        }
    }

    /** KERNEL-01: the sizes give several blocks of rows and of depth, partial tiles, and rows too long to be summed in place. */
    @ParameterizedTest
    @MethodSource("kernels")
    void aFrozenConvolutionGivesTheBitsOfATrainableOne(Kernels kernels) {
        var random = new SplittableRandom(1);
        var ops = new CpuOps(kernels, 1);
        for (int[] size : new int[][] {{23, 2, 3, 33}, {3, 70, 3, 35}, {9, 5, 7, 8}, {5, 1, 1, 4_100}}) {
            int side = size[0];
            int kernel = size[2];
            var axis = new SlidingWindow.Axis(side, kernel, 2, 1, kernel / 2, (side + 1) / 2);
            var window = new SlidingWindow(axis, axis, size[1]);
            int depth = window.taps() * window.channels();
            CpuTensor images = ops.constant(FloatMatrix.uniform(2 * side * side, window.channels(), 1, random));
            FloatMatrix weight = FloatMatrix.uniform(size[3], depth, 1, random);
            var frozen = new FrozenMatrix(
                    weight.rows(),
                    depth,
                    (row, target, offset) -> System.arraycopy(weight.values(), row * depth, target, offset, depth));
            assertThat(ops.frozenConvolution(images, frozen, new float[weight.rows()], window)
                            .values())
                    .as(Arrays.toString(size))
                    .isEqualTo(ops.arrays()
                            .convolution(images, ops.constant(weight), window)
                            .values());
        }
    }

    /** KERNEL-02: whether a run diverged must not depend on the machine either. */
    @Test
    void extremeValuesGiveTheSameResultsOnVectorsAndScalars() {
        var random = new SplittableRandom(1);
        float[] x = Arrays.copyOf(
                new float[] {Float.NaN, 0, -0f, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY, Float.MIN_VALUE},
                10_000);
        for (int i = 6; i < x.length; i++) {
            x[i] = Float.intBitsToFloat(random.nextInt());
        }
        List<float[][]> results = kernels()
                .map(kernels -> {
                    float[][] result = new float[2][x.length];
                    kernels.gelu(x, result[0], result[1], 0, x.length);
                    return result;
                })
                .toList();
        assertThat(results.get(0)[0][0]).isNaN();
        assertThat(results).allMatch(result -> Arrays.deepEquals(results.get(0), result));
    }
}
