package computer.autonet.ml.tensor.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.tensor.EncoderLayers;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.cpu.EncoderComparison.Trial;
import computer.autonet.ml.tensor.kernel.KernelChoice;
import computer.autonet.ml.tensor.kernel.KernelLibraries;
import computer.autonet.ml.tensor.kernel.NativeCalls;
import computer.autonet.ml.tensor.kernel.NativeLibrary;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** KERNEL-19, and the native encoder. */
class EncoderStackTest {
    @Test
    void theNativeEncoderGivesTheScalarBitsWithAndWithoutVnni() {
        KernelLibraries.assumeLoaded();
        assertThat(EncoderComparison.passed()).isTrue();
        assertThat(EncoderTrials.differences(60)).isEmpty();
        if (NativeLibrary.platform().endsWith("x86_64")) {
            NativeCalls.chooseVnni(false);
            try {
                assertThat(EncoderTrials.differences(30)).isEmpty();
            } finally {
                NativeCalls.chooseVnni(true);
            }
        }
    }

    @Test
    void theVectorKernelsGiveTheScalarBitsAtEightBits() {
        var comparison = new EncoderComparison(new Trial(2, 3, 50, 300, new int[] {5, 70, 1}, true, false), 1);
        assertThat(comparison.byOperators(new CpuOps(KernelChoice.javaKernels(), 3)))
                .isEqualTo(comparison.byOperators(CpuOps.scalar()));
    }

    @Test
    void aRoundedLayerIsItsDefinitionInIntegers() {
        // The largest weight is 127 steps of 1/64, and the inputs span 255 steps of 1/8 from -2. Ties go to even
        // levels.
        var weight = new FloatMatrix(1, 4, new float[] {127f / 64, -2.5f / 64, 3.5f / 64, 10f / 64});
        var x = new FloatMatrix(1, 4, new float[] {-2, -2 + 255f / 8, -2 + 0.5f / 8, -2 + 7.4f / 8});
        int dot = -2 * 255 + 10 * 7;
        int sum = 127 - 2 + 4 + 10;
        for (CpuOps ops : List.of(CpuOps.scalar(), new CpuOps(2))) {
            assertThat(apply(new Linear(FrozenMatrix.rounded(weight), new float[] {3}), ops, x))
                    .containsExactly(3 + (dot / 8f - 2 * sum) / 64);
        }
    }

    @Test
    void anOutlierCoarsensOnlyItsOwnGroup() {
        var random = new SplittableRandom(1);
        FloatMatrix weight = FloatMatrix.uniform(1, 384, 0.1, random);
        Arrays.fill(weight.values(), 0, RoundedMatrix.GROUP, 0);
        FloatMatrix x = FloatMatrix.uniform(1, 384, 1, random);
        x.values()[5] = 1e6f;
        CpuOps scalar = CpuOps.scalar();
        float exact =
                scalar.linear(scalar.constant(x), scalar.frozen(weight), null).values()[0];
        assertThat(apply(new Linear(FrozenMatrix.rounded(weight), new float[1]), new CpuOps(1), x)[0])
                .isCloseTo(exact, within(0.02f));
    }

    @Test
    void unusualInputsOfARoundedLayerGiveTheScalarBits() {
        float max = Float.MAX_VALUE;
        float[][] rows = {
            {0f, -0f, 0f},
            {-0f, -0f, -0f},
            {7, 7, 7},
            {1e-40f, -1e-41f, 0},
            {1e-30f, 3e-30f, 0},
            {max, -max, 0},
            {max, 0, 1},
            {1, Float.NaN, 2},
            {Float.NaN, 1, 2},
            {1, 2, Float.POSITIVE_INFINITY},
            {Float.NEGATIVE_INFINITY, 1, 2}
        };
        var weight = new FloatMatrix(3, 3, new float[] {1, -2, 0.5f, 0, -0f, 1e-35f, max, -max, 1});
        var layer = new Linear(FrozenMatrix.rounded(weight), new float[] {-0f, -0f, 1});
        for (float[] row : rows) {
            var x = new FloatMatrix(1, 3, row);
            assertThat(Arrays.toString(apply(layer, new CpuOps(1), x)))
                    .as(Arrays.toString(row))
                    .isEqualTo(Arrays.toString(apply(layer, CpuOps.scalar(), x)));
        }
    }

    @Test
    void tensorsThatDoNotFitTogetherNeverReachNativeCode() {
        var square = new Linear(FrozenMatrix.of(FloatMatrix.zeros(4, 4)), new float[4]);
        var wide = new Linear(FrozenMatrix.of(FloatMatrix.zeros(4, 5)), new float[4]);
        var norm = new Norm(new float[4], new float[4], 1);
        var layer = new EncoderLayers.Layer(square, square, square, square, norm, square, wide, norm);
        assertThatIllegalArgumentException().isThrownBy(() -> new EncoderLayers(norm, List.of(layer), 2, null));
    }

    private static float[] apply(Linear layer, CpuOps ops, FloatMatrix x) {
        return ops.decoder()
                .project(ops.constant(x), layer.weight(), layer.bias())
                .values();
    }
}
