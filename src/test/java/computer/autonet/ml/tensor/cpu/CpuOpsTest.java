package computer.autonet.ml.tensor.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.tensor.ArrayOps;
import computer.autonet.ml.tensor.BinaryFunction;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.StridedView;
import computer.autonet.ml.tensor.UnaryFunction;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import computer.autonet.ml.tensor.kernel.VectorKernels;
import computer.autonet.ml.training.djl.DjlOps;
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
    /** Instead of {@code apply}, each elementwise function has a case. */
    private static final Set<String> NOT_OPERATORS = Set.of(
            "constant",
            "parameter",
            "backward",
            "values",
            "evaluate",
            "gradient",
            "arrays",
            "decoder",
            "transformer",
            "apply");

    private static final int[] LENGTHS = {1, 70, 5, 24};

    /** Read from the interface, so that a new operator fails until it has a case. */
    static Stream<String> cases() {
        return Stream.of(
                        operators(Ops.class),
                        operators(ArrayOps.class).map(name -> "arrays." + name),
                        operators(DecoderOps.class).map(name -> "decoder." + name),
                        Arrays.stream(UnaryFunction.values()).map(function -> "unary." + function),
                        Arrays.stream(BinaryFunction.values()).map(function -> "binary." + function),
                        Stream.of(
                                "linear without bias",
                                "shared operands",
                                "ties",
                                "mean of one sequence",
                                "arrays.concat of one part",
                                "arrays.log softmax",
                                "decoder.long attention"))
                .flatMap(names -> names);
    }

    private static Stream<String> operators(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .map(Method::getName)
                .filter(name -> !NOT_OPERATORS.contains(name))
                .sorted();
    }

    private static <T> T apply(String name, Ops<T> ops, BiFunction<Integer, Integer, T> random) {
        int start = name.indexOf('.') + 1;
        String operator = name.substring(start);
        return switch (name.substring(0, start)) {
            case "arrays." -> array(operator, ops, random);
            case "decoder." -> decoder(operator, ops.decoder(), random);
            case "unary." -> unary(UnaryFunction.valueOf(operator), ops, random.apply(9, 31));
            case "binary." -> binary(BinaryFunction.valueOf(operator), ops, random.apply(9, 31), random.apply(9, 31));
            default -> basic(operator, ops, random);
        };
    }

    /** A step function is added to its operand, so that there is a gradient to compare. */
    private static <T> T unary(UnaryFunction function, Ops<T> ops, T x) {
        ArrayOps<T> arrays = ops.arrays();
        return switch (function) {
            case SQRT, LOG -> arrays.apply(function, arrays.apply(UnaryFunction.ABS, x));
            case FLOOR, TRUNCATE -> ops.add(ops.reshape(x, 1), ops.reshape(arrays.apply(function, x), 1), 1);
            default -> arrays.apply(function, x);
        };
    }

    private static <T> T binary(BinaryFunction function, Ops<T> ops, T a, T b) {
        ArrayOps<T> arrays = ops.arrays();
        if (function.isComparison()) {
            return arrays.select(arrays.apply(function, ops.relu(a), ops.relu(b)), a, b);
        }
        return arrays.apply(
                function,
                function == BinaryFunction.POWER
                        ? arrays.apply(UnaryFunction.SQRT, arrays.apply(UnaryFunction.ABS, a))
                        : a,
                b);
    }

    private static <T> T array(String name, Ops<T> ops, BiFunction<Integer, Integer, T> random) {
        ArrayOps<T> arrays = ops.arrays();
        var strided = new SlidingWindow.Axis(10, 3, 2, 1, 1, 5);
        var window = new SlidingWindow(strided, new SlidingWindow.Axis(10, 2, 1, 2, 0, 9), 11);
        return switch (name) {
            case "copy" ->
                arrays.copy(
                        random.apply(5, 7),
                        StridedView.of(5, 7).permute(1, 0).slice(0, 6, 3, -2).repeat(2, 0));
            case "takeRows" -> arrays.takeRows(random.apply(5, 7), 7, new int[] {4, 0, 4});
            case "concat of one part" -> arrays.concat(List.of(random.apply(5, 7)), 5);
            case "concat" -> arrays.concat(List.of(random.apply(5, 7), random.apply(5, 2)), 5);
            case "select" -> arrays.select(ops.relu(ops.constant(fixed(5, 7))), random.apply(5, 7), random.apply(5, 7));
            case "scaleAndShift" -> arrays.scaleAndShift(random.apply(9, 31), random.apply(1, 31), random.apply(1, 31));
            case "sumOfEachRow" -> arrays.sumOfEachRow(random.apply(9, 62), 31);
            case "softmax" -> arrays.softmax(random.apply(9, 62), 31, false);
            case "log softmax" -> arrays.softmax(random.apply(9, 62), 31, true);
            case "matmul" -> arrays.matmul(random.apply(3 * 7, 19), random.apply(3 * 19, 21), 7, 19, 21);
            case "convolution" -> arrays.convolution(random.apply(300, 11), random.apply(7, 66), window);
            case "depthwiseConvolution" ->
                arrays.depthwiseConvolution(random.apply(300, 11), random.apply(6, 11), window);
            case "maxPool" -> arrays.maxPool(random.apply(300, 11), new SlidingWindow(strided, strided, 11));
            default -> throw new AssertionError("add a case for array operator " + name);
        };
    }

    private static <T> T decoder(String name, DecoderOps<T> ops, BiFunction<Integer, Integer, T> random) {
        FrozenMatrix weight = frozen(101, 39);
        return switch (name) {
            case "project" ->
                ops.project(random.apply(50, 39), weight, fixed(1, 101).values());
            case "rmsNorm" -> ops.rmsNorm(random.apply(50, 39), fixed(1, 39).values(), 0.1f);
            case "rotate" ->
                ops.rotate(random.apply(3, 12), RotaryAngles.of(new int[] {0, 1, 70}, new float[] {1, 0.1f, 0.01f}));
            case "causalAttention" ->
                ops.causalAttention(random.apply(100, 24), random.apply(100, 12), random.apply(100, 12), 6, LENGTHS);
            case "long attention" -> {
                int tokens = DecoderOps.MAX_KEPT_ATTENTION + 3;
                yield ops.causalAttention(
                        random.apply(tokens, 12), random.apply(tokens, 6), random.apply(tokens, 6), 6, new int[] {tokens
                        });
            }
            case "multiply" -> ops.multiply(random.apply(9, 31), random.apply(9, 31));
            case "swiGlu" -> ops.swiGlu(random.apply(9, 31), random.apply(9, 31));
            case "tanhGelu" -> ops.tanhGelu(random.apply(9, 31));
            case "recomputed" -> {
                T x = random.apply(9, 31);
                yield ops.swiGlu(x, ops.recomputed(() -> ops.swiGlu(ops.tanhGelu(x), x)));
            }
            case "tokenLosses" -> ops.tokenLosses(random.apply(3, 39), weight, new int[] {0, 100, 30});
            default -> throw new AssertionError("add a case for decoder operator " + name);
        };
    }

    private static FrozenMatrix frozen(int rows, int columns) {
        float[] values = fixed(rows, columns).values();
        return new FrozenMatrix(
                rows,
                columns,
                (row, target, offset) -> System.arraycopy(values, row * columns, target, offset, columns));
    }

    private static FloatMatrix fixed(int rows, int columns) {
        return FloatMatrix.uniform(rows, columns, 1, new SplittableRandom(2));
    }

    private static <T> T basic(String name, Ops<T> ops, BiFunction<Integer, Integer, T> random) {
        return switch (name) {
            case "linear" -> ops.linear(random.apply(50, 401), random.apply(101, 401), random.apply(1, 101));
            case "linear without bias" -> ops.linear(random.apply(601, 3), random.apply(1, 3), null);
            case "add" -> ops.add(random.apply(701, 301), random.apply(701, 301), -1.5f);
            case "frozen" -> ops.linear(random.apply(5, 7), ops.frozen(fixed(3, 7)), null);
            case "relu" -> ops.relu(random.apply(9, 31));
            case "gelu" -> ops.gelu(random.apply(701, 301));
            case "layerNorm" -> ops.layerNorm(random.apply(301, 203), random.apply(1, 203), random.apply(1, 203), 0.1f);
            case "attention" ->
                ops.attention(random.apply(100, 39), random.apply(100, 39), random.apply(100, 39), 3, LENGTHS);
            case "selectRows" -> ops.selectRows(random.apply(5, 7), new int[] {4, -1, 0, 4});
            case "mean of one sequence" -> ops.meanPool(random.apply(5, 7), new int[] {5});
            case "meanPool" -> ops.meanPool(random.apply(100, 7), LENGTHS);
            case "convolution" ->
                ops.convolution(random.apply(9 * 23 * 22, 5), random.apply(7, 45), random.apply(1, 7), 23, 22);
            case "maxPool" -> ops.maxPool(random.apply(9 * 23 * 21, 13), 23, 21);
            case "frozenConvolution" -> {
                var axis = new SlidingWindow.Axis(10, 3, 2, 1, 1, 5);
                T features = ops.frozenConvolution(
                        ops.constant(fixed(300, 11)),
                        frozen(7, 99),
                        fixed(1, 7).values(),
                        new SlidingWindow(axis, axis, 11));
                yield ops.linear(features, random.apply(2, 7), null);
            }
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
