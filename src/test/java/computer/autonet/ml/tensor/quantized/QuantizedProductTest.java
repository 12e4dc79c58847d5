package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.kernel.Int8MatrixTest.product;
import static computer.autonet.ml.tensor.kernel.Int8MatrixTest.quantized;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Int8MatrixTest;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** KERNEL-16, KERNEL-17 */
class QuantizedProductTest {
    /** Zeros, subnormal and huge values, infinities and NaNs, in BF16. */
    private static final int[] ODD_SCALES = {0, 0x8000, 1, 0x807F, 0x7F7F, 0xFF7F, 0x7F80, 0xFF80, 0x7F81, 0xFFFF};

    private final SplittableRandom random = new SplittableRandom(1);

    static Stream<Arguments> cases() {
        return Int8MatrixTest.kernels()
                .flatMap(kernels -> Stream.of(WeightFormat.values()).map(format -> Arguments.of(kernels, format)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aRowsResultDependsNeitherOnItsBatchNorOnTheThreads(Kernels kernels, WeightFormat format) {
        FrozenMatrix weight = quantized(format, FloatMatrix.uniform(290, 130, 1, random));
        FloatMatrix x = FloatMatrix.uniform(47, 130, 1, random);
        float[] expected = product(ScalarKernels.INSTANCE, x, weight, 1);
        for (int rows : new int[] {1, 2, 7, 33, 47}) {
            var last = new FloatMatrix(rows, 130, Arrays.copyOfRange(x.values(), (47 - rows) * 130, 47 * 130));
            assertThat(product(kernels, last, weight, 1 + rows / 2 % 3))
                    .isEqualTo(Arrays.copyOfRange(expected, (47 - rows) * 290, 47 * 290));
        }
    }

    /** A buyer chooses the bytes, and must not be able to make a provider and a juror disagree. */
    @ParameterizedTest
    @MethodSource("cases")
    void bytesThatNoQuantizerWritesGiveTheScalarBitsToo(Kernels kernels, WeightFormat format) {
        for (int trial = 0; trial < 12; trial++) {
            int columns = random.nextInt(1, 130);
            ByteBuffer bytes = ByteBuffer.allocateDirect((int) format.byteSize(150, columns))
                    .order(ByteOrder.LITTLE_ENDIAN);
            while (bytes.hasRemaining()) {
                boolean scale = bytes.position() % format.groupBytes < QuantizedMatrix.LINE;
                int value = trial % 3 == 0 && !scale ? 0x8080 : random.nextInt();
                bytes.putShort(
                        (short) (scale && value % 4 == 0 ? ODD_SCALES[random.nextInt(ODD_SCALES.length)] : value));
            }
            FrozenMatrix weight = format.view(150, columns, bytes.flip());
            FloatMatrix x = FloatMatrix.uniform(1 + trial % 2 * 4, columns, 1, random);
            Arrays.fill(x.values(), 0, random.nextInt(columns), trial % 4 < 2 ? -1 : 0);
            assertThat(product(kernels, x, weight, 1)).isEqualTo(product(ScalarKernels.INSTANCE, x, weight, 1));
        }
    }
}
