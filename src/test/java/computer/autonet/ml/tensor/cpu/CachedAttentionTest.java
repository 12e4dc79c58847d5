package computer.autonet.ml.tensor.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.KernelsTest;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-05 */
class CachedAttentionTest {
    private static final int TOKENS = 140;
    private static final int HEADS = 2;

    private final SplittableRandom random = new SplittableRandom(1);

    private static KeyValueCache cache(int heads, int headSize) {
        return new KeyValueCache(new HeapPages(new PageStore.Shape(1, heads, headSize), 1));
    }

    private static float[] rows(FloatMatrix matrix, int from, int to) {
        return Arrays.copyOfRange(matrix.values(), from * matrix.columns(), to * matrix.columns());
    }

    @ParameterizedTest
    @CsvSource({"10, 3, 999", "64, 1, 999", "40, 5, 999", "10, 1, 1", "10, 1, 5", "40, 4, 32", "10, 3, 71"})
    void anyDivisionAndForkGivesTheBitsOfTraining(int headSize, int group, int window) {
        FloatMatrix queries = FloatMatrix.uniform(TOKENS, HEADS * group * headSize, 2, random);
        FloatMatrix keys = FloatMatrix.uniform(TOKENS, HEADS * headSize, 2, random);
        FloatMatrix values = FloatMatrix.uniform(TOKENS, HEADS * headSize, 2, random);
        var ops = new CpuOps(1);
        FloatMatrix expected = ops.decoder()
                .causalAttention(
                        ops.constant(queries),
                        ops.constant(keys),
                        ops.constant(values),
                        headSize,
                        new int[] {TOKENS},
                        window)
                .matrix();
        for (Kernels kernels : KernelsTest.kernels().toList()) {
            var cache = cache(HEADS, headSize);
            int from = 0;
            for (int to : new int[] {1, 4, 38, 39, 66, TOKENS}) {
                var attention =
                        new CachedAttention(CacheStep.extend(List.of(cache), to - from), kernels, new ParallelLoop(2));
                assertThat(attention
                                .attend(
                                        0,
                                        window,
                                        rows(queries, from, to),
                                        rows(keys, from, to),
                                        rows(values, from, to))
                                .values())
                        .isEqualTo(rows(expected, from, to));
                from = Math.max(1, to - 2);
                cache = cache.prefix(from);
            }
        }
    }

    @Test
    void anOverflowDoesNotOutliveItsWindow() {
        float[] values = {Float.POSITIVE_INFINITY, 1, 2, 3, 4, 5};
        var attention = new CachedAttention(CacheStep.extend(List.of(cache(1, 2)), 3));
        assertThat(attention.attend(0, 2, new float[6], new float[6], values).values())
                .endsWith(3, 4);
    }

    @Test
    void anOverflowDoesNotReachEarlierTokens() {
        float[] values = {1, 2, Float.POSITIVE_INFINITY, 4};
        var attention = new CachedAttention(CacheStep.extend(List.of(cache(1, 2)), 2));
        assertThat(attention
                        .attend(0, DecoderOps.NO_WINDOW, new float[4], new float[4], values)
                        .values())
                .containsExactly(1, 2, Float.POSITIVE_INFINITY, 3);
    }
}
