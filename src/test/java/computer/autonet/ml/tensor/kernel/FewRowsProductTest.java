package computer.autonet.ml.tensor.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KERNEL-01 */
class FewRowsProductTest {
    private final SplittableRandom random = new SplittableRandom(1);

    @ParameterizedTest
    @CsvSource({"1, 5, 1", "1, 601, 203", "2, 65, 49", "4, 64, 7", "5, 161, 130", "8, 97, 100", "11, 33, 20"})
    void eachOutputIsOneChainFromItsBias(int rows, int outputs, int depth) {
        float[] w = FloatMatrix.uniform(outputs, depth, 1, random).values();
        for (int i = 0; i < w.length; i++) {
            w[i] = Float.intBitsToFloat(Float.floatToRawIntBits(w[i]) & FrozenBlock.HIGH_HALF);
        }
        var weight = new FrozenMatrix(
                outputs, depth, (row, target, offset) -> System.arraycopy(w, row * depth, target, offset, depth));
        FloatMatrix x = FloatMatrix.uniform(rows, depth, 1, random);
        float[] bias = FloatMatrix.uniform(rows, outputs, 1, random).values();
        float[] expected = bias.clone();
        for (int i = 0; i < expected.length; i++) {
            for (int k = 0; k < depth; k++) {
                expected[i] = Math.fma(x.values()[i / outputs * depth + k], w[i % outputs * depth + k], expected[i]);
            }
        }
        assertThat(FewRowsProduct.supports(weight, rows)).isTrue();
        for (Kernels kernels : KernelsTest.kernels().toList()) {
            for (int threads : new int[] {1, 3}) {
                var y = new FloatMatrix(rows, outputs, bias.clone());
                kernels.project(x, weight, y, new ParallelLoop(threads));
                assertThat(y.values()).isEqualTo(expected);
            }
        }
    }
}
