package computer.autonet.ml.tensor.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.KernelsTest;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.weights.StoredTensor;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** KERNEL-01, LLAMA-01 */
class FrozenMatrixTest {
    private final SplittableRandom random = new SplittableRandom(1);

    static Stream<Arguments> kernelsAndFormats() {
        return KernelsTest.kernels()
                .flatMap(
                        kernels -> Stream.of(FrozenBlock.Format.values()).map(format -> Arguments.of(kernels, format)));
    }

    private static FrozenMatrix freeze(FloatMatrix weight) {
        int columns = weight.columns();
        return new FrozenMatrix(
                weight.rows(),
                columns,
                (row, target, offset) -> System.arraycopy(weight.values(), row * columns, target, offset, columns));
    }

    private static float[] halves(int[] bits) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES * bits.length).order(ByteOrder.LITTLE_ENDIAN);
        IntStream.of(bits).forEach(value -> bytes.putShort((short) value));
        return new StoredTensor(StoredTensor.Encoding.F16, bytes.flip()).values();
    }

    private FloatMatrix weight(FrozenBlock.Format format, int rows, int columns) {
        float[] values = FloatMatrix.uniform(rows, columns, 1, random).values();
        return new FloatMatrix(
                rows,
                columns,
                switch (format) {
                    case F32 -> values;
                    case BF16 -> StoredTensor.truncated(values).values();
                    case F16 ->
                        halves(random.ints(values.length)
                                .map(bits -> bits & 0xBFFF)
                                .toArray());
                });
    }

    /** The sizes give several blocks of rows and of depth, and partial tiles, strips and blocks. */
    @ParameterizedTest
    @MethodSource("kernelsAndFormats")
    void bothProductsHaveTheBitsOfATrainableLayer(Kernels kernels, FrozenBlock.Format format) {
        for (int[] size : new int[][] {{1, 33, 7}, {9, 70, 610}, {5, 610, 37}, {270, 17, 19}}) {
            FloatMatrix weight = weight(format, size[1], size[2]);
            FrozenMatrix frozen = freeze(weight);
            FloatMatrix input = FloatMatrix.uniform(size[0], size[2], 1, random);
            float[] gradient = FloatMatrix.uniform(size[0], size[1], 1, random).values();
            var ops = new CpuOps(kernels, 2);
            CpuTensor x = ops.parameter(input);
            CpuTensor y = ops.decoder().project(x, frozen, null);
            ops.backward(y, gradient);
            CpuTensor expectedX = ops.parameter(input);
            CpuTensor expectedY = ops.linear(expectedX, ops.constant(weight), null);
            ops.backward(expectedY, gradient);

            assertThat(frozen.block(0).format()).isEqualTo(format);
            assertThat(frozen.dense().values()).isEqualTo(weight.values());
            assertThat(y.values()).isEqualTo(expectedY.values());
            assertThat(ops.gradient(x)).isEqualTo(ops.gradient(expectedX));
        }
    }

    @Test
    void everyFiniteF16ValueIsHeldInSixteenBitsAndAnyOtherValueWidensOnlyItsBlock() {
        float[] values = halves(IntStream.range(0, 1 << 16)
                .filter(bits -> (bits & 0x7C00) != 0x7C00)
                .toArray());
        var weight = new FloatMatrix(2 * FrozenBlock.ROWS, values.length / (2 * FrozenBlock.ROWS), values);
        assertThat(freeze(weight).dense().values()).isEqualTo(values);
        assertThat(freeze(weight).block(0).words()).hasSize(values.length / 4);

        for (float other : new float[] {65_536, 131_072, 0x1p-25f, 1 + 0x1p-11f, Float.POSITIVE_INFINITY}) {
            values[1] = other;
            FrozenMatrix frozen = freeze(weight);
            assertThat(frozen.dense().values()).isEqualTo(values);
            assertThat(frozen.block(0).format()).isEqualTo(FrozenBlock.Format.F32);
            assertThat(frozen.block(1).format()).isEqualTo(FrozenBlock.Format.F16);
        }
    }

    @Test
    void chunksOfLogitsChangeNoBitOfTheLossesOrTheGradient() {
        FrozenMatrix head = freeze(weight(FrozenBlock.Format.BF16, 301, 20));
        FloatMatrix input = FloatMatrix.uniform(11, 20, 1, random);
        int[] labels = random.ints(11, 0, 301).toArray();
        float[] weights = FloatMatrix.uniform(11, 1, 1, random).values();
        float[][][] results = IntStream.of(DecoderOps.MAX_LOGITS, 4 * 301, 1)
                .mapToObj(maxLogits -> {
                    var tape = new Tape(CpuFeatures.kernels(), ParallelLoop.SERIAL);
                    var x = new CpuTensor(input, true);
                    CpuTensor losses = new TokenLossOp(tape, x, head, labels).apply(maxLogits);
                    losses.accumulate(weights.clone());
                    tape.backward();
                    return new float[][] {losses.values(), x.gradient().values()};
                })
                .toArray(float[][][]::new);
        assertThat(results[1]).isDeepEqualTo(results[0]);
        assertThat(results[2]).isDeepEqualTo(results[0]);
    }
}
