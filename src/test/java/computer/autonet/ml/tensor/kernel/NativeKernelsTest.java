package computer.autonet.ml.tensor.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.Int8Matrix;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NativeKernelsTest {
    static Optional<Kernels> library() {
        try {
            return Optional.of(NativeLibrary.load());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Kernels assumeLibrary() {
        try {
            return NativeLibrary.load();
        } catch (IOException e) {
            return abort("no native kernels: " + e.getMessage());
        }
    }

    /** KERNEL-01, KERNEL-02 */
    @Test
    void nativeKernelsGiveTheScalarBitsOnRandomShapes() {
        assertThat(RandomTrials.differences(assumeLibrary(), 300, 3_000)).isEmpty();
    }

    /** The kernels with and without VNNI have the same bits, so tests on other threads do not notice the switch. */
    @Test
    void processorsWithoutVnniGiveTheScalarBits() {
        Kernels kernels = assumeLibrary();
        assumeTrue(kernels.vectorBits() > 128, "VNNI exists only on x86-64");
        try {
            assertThat(NativeCalls.chooseVnni(false)).isFalse();
            assertThat(RandomTrials.differences(kernels, 60, 300)).isEmpty();
        } finally {
            NativeCalls.chooseVnni(true);
        }
    }

    @Test
    void theJvmsInstructionSetSelectsAVariantWithTheScalarBits() throws Exception {
        for (var variant : KernelLibraries.variants().entrySet()) {
            assertThat(KernelLibraries.trials(
                            100,
                            KernelLibraries.CLASS_PATH,
                            KernelLibraries.JAVA,
                            "-XX:TieredStopAtLevel=1",
                            variant.getValue()))
                    .isEqualTo("native " + variant.getKey() + " []");
        }
    }

    @Test
    void vectorKernelsGiveTheScalarBitsOnRandomShapes() {
        assertThat(CpuFeatures.loadVectorModule()).isTrue();
        assertThat(RandomTrials.differences(new VectorKernels(), 48, 300)).isEmpty();
    }

    /** With -Xbatch the trials cannot end before C2 has compiled the kernels. */
    @Test
    @Tag("models")
    void compiledVectorKernelsGiveTheScalarBitsWithEachInstructionSet() throws Exception {
        for (String option : KernelLibraries.variants().values()) {
            assertThat(KernelLibraries.trials(
                            200,
                            KernelLibraries.CLASS_PATH,
                            "AUTONET_KERNELS=java",
                            KernelLibraries.JAVA,
                            "--add-modules=jdk.incubator.vector",
                            "-Xbatch",
                            option))
                    .contains("-bit vectors")
                    .endsWith(" []");
        }
    }

    @Test
    void workThatIsSplitIntoSeveralCallsKeepsItsBits() {
        var trial =
                new KernelComparison.Trial(520, 5, 530, KernelComparison.Values.ORDINARY, FrozenBlock.Format.BF16, 1);
        assertThat(new KernelComparison(trial).difference(assumeLibrary(), new ParallelLoop(2)))
                .isEmpty();
    }

    @Test
    void aWeightMayChangeItsFormatFromBlockToBlock() {
        var random = new SplittableRandom(1);
        var weight = new FrozenMatrix(
                230,
                1,
                (row, target, offset) -> target[offset] = random.nextInt(1 << new int[] {8, 11, 20, 8}[row / 64]));
        FloatMatrix y = FloatMatrix.zeros(1, weight.rows());
        assumeLibrary().project(new FloatMatrix(1, 1, new float[] {1}), weight, y, ParallelLoop.SERIAL);
        assertThat(y.values()).isEqualTo(weight.dense().values());
    }

    @Test
    void aRangeOutsideItsArrayNeverReachesTheLibrary() {
        Kernels kernels = assumeLibrary();
        float[] fits = new float[64];
        float[] small = new float[63];
        var square = new MatrixView(fits, 0, 8, 8, 8, 1);
        var int8 = new Int8Matrix(8, 8, ByteBuffer.allocateDirect(Int8Matrix.GROUP_BYTES));
        for (MatrixView bad : List.of(
                new MatrixView(small, 0, 8, 8, 8, 1),
                new MatrixView(fits, -1, 8, 8, 8, 1),
                new MatrixView(fits, 0, 8, 8, -1, 1),
                new MatrixView(fits, 0, 8, 8, 613_566_757, 1))) {
            refused(() -> kernels.operand(bad).multiplyAdd(square, square, ParallelLoop.SERIAL));
            refused(() -> kernels.operand(square).multiplyAdd(bad, square, ParallelLoop.SERIAL));
            refused(() -> kernels.operand(square).multiplyAdd(square, bad, ParallelLoop.SERIAL));
            refused(() -> kernels.roundInputs(WeightFormat.INT8, bad));
            refused(() -> kernels.roundInputs(WeightFormat.INT8, square).multiplyAdd(int8, 0, bad));
            refused(() -> kernels.softmax(bad, false, 1));
        }
        refused(() -> kernels.softmax(square.block(0, 0, 8, 7), true, 1));
        refused(() -> kernels.roundInputs(WeightFormat.INT8, square).multiplyAdd(int8, 1, square));
        refused(() -> kernels.roundInputs(WeightFormat.INT8, new MatrixView(fits, 0, 64, 1, 1, 1)));
        refused(() -> kernels.exp(small, 0, 64));
        refused(() -> kernels.max(fits, -1, 64));
        refused(() -> kernels.shiftAndScale(small, 0, 64, 0, 1));
        refused(() -> kernels.reluGradient(fits, small));
        refused(() -> kernels.gelu(fits, fits, small, 0, 64));
        refused(() -> kernels.swiGlu(fits, small, fits, 0, 64));
        refused(() -> kernels.swiGluGradient(fits, fits, fits, small, 0, 64));
        refused(() -> kernels.pageKernel().multiplyRows(2, 2, fits, 0, 2, small, 0, fits, 0, 32));
    }

    private static void refused(Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
