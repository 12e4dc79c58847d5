package computer.autonet.adapter.tensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.training.DjlOps;
import computer.autonet.testkit.FloatAssertions;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** KERNEL-03: every operator against PyTorch, and against itself on other kernels and threads. */
class CpuOpsTest {
    private static final Set<String> NOT_OPERATORS = Set.of("constant", "parameter", "backward", "values", "gradient");
    private static final int[] LENGTHS = {1, 70, 5, 24};

    /** Read from the interface, so that a new operator fails until it has a case. */
    static Stream<String> cases() {
        return Stream.concat(
                Arrays.stream(Ops.class.getMethods())
                        .map(Method::getName)
                        .filter(name -> !NOT_OPERATORS.contains(name))
                        .sorted(),
                Stream.of("linear without bias", "shared operands", "ties"));
    }

    private static <T> T apply(String name, Ops<T> ops, BiFunction<Integer, Integer, T> random) {
        return switch (name) {
            case "linear" -> ops.linear(random.apply(50, 401), random.apply(101, 401), random.apply(1, 101));
            case "linear without bias" -> ops.linear(random.apply(601, 3), random.apply(1, 3), null);
            case "add" -> ops.add(random.apply(701, 301), random.apply(701, 301), -1.5f);
            case "relu" -> ops.relu(random.apply(9, 31));
            case "gelu" -> ops.gelu(random.apply(701, 301));
            case "layerNorm" -> ops.layerNorm(random.apply(301, 203), random.apply(1, 203), random.apply(1, 203), 0.1f);
            case "attention" ->
                ops.attention(random.apply(100, 39), random.apply(100, 39), random.apply(100, 39), 3, LENGTHS);
            case "selectRows" -> ops.selectRows(random.apply(5, 7), new int[] {4, -1, 0, 4});
            case "meanPool" -> ops.meanPool(random.apply(100, 7), LENGTHS);
            case "convolution" ->
                ops.convolution(random.apply(9 * 23 * 22, 5), random.apply(7, 45), random.apply(1, 7), 23, 22);
            case "maxPool" -> ops.maxPool(random.apply(9 * 23 * 21, 13), 23, 21);
            case "reshape" -> ops.linear(ops.reshape(random.apply(6, 4), 8), random.apply(2, 8), null);
            case "crossEntropy" -> ops.crossEntropy(random.apply(3, 77), new int[] {0, 76, 30});
            case "squaredError" -> ops.squaredError(random.apply(3, 1), new float[] {1, -2, 0});
            case "shared operands" -> {
                T x = ops.gelu(random.apply(6, 6));
                yield ops.add(ops.linear(x, x, null), ops.add(x, x, 2), 1);
            }
            case "ties" -> {
                T uniform = ops.constant(new FloatMatrix(4, 2, new float[] {1e9f, 0, 1e9f, 0, 1e9f, 0, 1e9f, 0}));
                yield ops.maxPool(ops.add(uniform, random.apply(4, 2), 1), 2, 2);
            }
            default -> throw new AssertionError("add a case for operator " + name);
        };
    }

    /** The value, then the gradient of each operand. */
    private static <T> List<float[]> run(String name, Ops<T> ops) {
        var random = new SplittableRandom(1);
        List<T> operands = new ArrayList<>();
        T y = apply(name, ops, (rows, columns) -> {
            T operand = ops.parameter(FloatMatrix.uniform(rows, columns, 4, random));
            operands.add(operand);
            return operand;
        });
        ops.backward(y, FloatMatrix.uniform(1, ops.values(y).length, 1, random).values());
        return Stream.concat(Stream.of(ops.values(y)), operands.stream().map(ops::gradient))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void valueAndGradientsMatchPyTorch(String name) {
        List<float[]> actual = run(name, new CpuOps(1));
        try (var djl = new DjlOps()) {
            List<float[]> expected = run(name, djl);
            for (int i = 0; i < expected.size(); i++) {
                FloatAssertions.assertClose(i == 0 ? "the value" : "gradient " + i, actual.get(i), expected.get(i));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void vectorsOnThreeThreadsGiveTheBitsOfScalarsOnOne(String name) {
        assertThat(CpuFeatures.loadVectorModule()).isTrue();
        assertThat(run(name, new CpuOps(new VectorKernels(), 3)))
                .containsExactlyElementsOf(run(name, new CpuOps(ScalarKernels.INSTANCE, 1)));
    }

    @Test
    void aFailureOnAnotherThreadReachesTheCaller() {
        assertThatThrownBy(() -> new ParallelLoop(4).run(4, Long.MAX_VALUE, (from, to) -> Objects.checkIndex(from, 3)))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }
}
