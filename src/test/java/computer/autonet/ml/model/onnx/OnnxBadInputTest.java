package computer.autonet.ml.model.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.StridedView;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import computer.autonet.ml.weights.OnnxFile;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.port.training.TrainingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ONNX-01, ONNX-02: a file is refused with a reason before it runs, or else it runs to the end. */
class OnnxBadInputTest {
    private static final int TRIALS = Integer.getInteger("onnx.trials", 3_000);
    private static final byte[] VALID = SampleGraphs.allKernels(5, 2);

    private static void assertRefused(byte[] file, String... words) {
        assertThatThrownBy(() -> OnnxFamilyTest.open(OnnxFamilyTest.rows(2, 2), file))
                .isInstanceOf(TrainingException.class)
                .hasMessageContainingAll(words);
    }

    private static byte[] graph(BiFunction<OnnxGraphBuilder, String, String> body) {
        var graph = new OnnxGraphBuilder();
        return graph.finish(body.apply(graph, graph.node("MatMul", graph.input("x", 2), graph.weight("w", 2, 2))), 2);
    }

    private static byte[] edited(byte[] file, String from, String to) {
        return new String(file, StandardCharsets.ISO_8859_1).replace(from, to).getBytes(StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Loop", "If", "Scan", "RandomNormal", "PythonOp"})
    void theFirstForbiddenOperatorIsNamed(String operator) {
        assertRefused(graph((g, x) -> g.node("LSTM", g.node(operator, x))), "unsupported operator", operator);
    }

    @Test
    void cyclesAndUnknownNamesAreRefused() {
        assertRefused(graph((g, x) -> g.node("Relu", g.node("Add", x, "value_2"))), "cycle", "value_2");
        assertRefused(graph((g, x) -> g.node("Add", x, "nowhere")), "nowhere", "not defined");
        assertRefused(graph((g, x) -> g.node("Relu", Map.of("slope", 2), x)), "unsupported attribute", "slope");
    }

    @Test
    void absurdShapesAndCostsAreRefused() {
        assertRefused(
                graph((g, x) -> g.node("Expand", x, g.integers(1 << 30, 1 << 30, 16, 2))), "Expand", "1073741824");
        assertRefused(graph((g, x) -> g.node("Reshape", x, g.integers(-2, -1))), "Reshape", "-2");
        assertRefused(graph((g, x) -> g.node("Reshape", x, x)), "depends on the values");
        assertRefused(
                graph((g, x) -> {
                    String square = g.node("ConstantOfShape", g.integers(16_000, 16_000));
                    return g.node("MatMul", square, square);
                }),
                "multiply-adds");
        assertRefused(
                graph((g, x) ->
                        g.node("Reshape", x, g.node("ReduceSum", g.node("ConstantOfShape", g.integers(1 << 28))))),
                "compute shapes");
    }

    @Test
    void aSmallFileThatNeedsMoreThanTheHeapIsRefused() {
        assertRefused(
                graph((g, x) -> {
                    String large = g.node("Expand", "w", g.integers(1 << 26, 2, 2));
                    for (int i = 0; i < 500; i++) {
                        large = g.node("Relu", large);
                    }
                    return g.node("Add", x, g.node("ReduceSum", large));
                }),
                "ENGINE_UNAVAILABLE",
                "AUTONET_HEAP");
    }

    @Test
    void damagedWeightsNameTheirTensor() {
        int name = new String(VALID, StandardCharsets.ISO_8859_1).lastIndexOf("fc.weight");
        assertRefused(Arrays.copyOf(VALID, name + 50), "truncated", "fc.weight");
        assertRefused(graph((g, x) -> g.node("Add", x, g.uniform("bias", Double.NaN, 0, 2))), "NaN", "bias");
        byte[] file = graph((g, x) -> g.node("Add", x, g.weight("bias", 1, 7)));
        // The field "dims = 7" becomes "dims = 6", then "data_location = EXTERNAL".
        assertRefused(edited(file, "\10\1\10\7", "\10\1\10\6"), "28 bytes", "bias");
        assertRefused(edited(file, "\10\1\10\7", "\10\1\160\1"), "bias", "external_data=False");
    }

    @Test
    void otherFormatsAreNamed() {
        assertRefused(new byte[] {'P', 'K', 3, 4}, "TorchScript", "torch.onnx.export");
        assertRefused(new byte[] {(byte) 0x80, 2}, "pickle");
        assertRefused("version https://git-lfs".getBytes(StandardCharsets.UTF_8), "Git LFS");
        assertRefused(new byte[0], "not in the ONNX format");
    }

    @Test
    void mutatedFilesAreRefusedOrRun() {
        fuzz(random -> {
            byte[] file = random.nextInt(4) == 0 ? VALID.clone() : randomGraph(random);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(file.length);
                switch (random.nextInt(8)) {
                    case 0 -> file = Arrays.copyOf(file, at + 1);
                    case 1 -> Arrays.fill(file, at, Math.min(file.length, at + 5), (byte) -1);
                    case 2, 3 -> file[at] = (byte) random.nextInt(256);
                    default -> file[at] ^= (byte) (1 << random.nextInt(3));
                }
            }
            return file;
        });
    }

    @Test
    void randomGraphsAreRefusedOrRun() {
        fuzz(OnnxBadInputTest::randomGraph);
    }

    /** Well-formed files with arbitrary operators, operands and attributes. */
    private static byte[] randomGraph(SplittableRandom random) {
        var graph = new OnnxGraphBuilder();
        List<String> operators = List.copyOf(OnnxOperators.names());
        List<String> names = List.of("axis", "axes", "perm", "pads", "strides", "kernel_shape", "group", "to", "value");
        int[] numbers = {0, 0, 1, 1, 1, 2, 2, 3, -1, -2, Integer.MAX_VALUE, Integer.MIN_VALUE};
        Supplier<int[]> list = () -> random.ints(random.nextInt(5), 0, numbers.length)
                .map(i -> numbers[i])
                .toArray();
        String x = graph.node(
                "Mul", graph.input("x", random.ints(1 + random.nextInt(3), 1, 4).toArray()), graph.weight("weight"));
        String last = x;
        for (int nodes = 1 + random.nextInt(2); nodes > 0; nodes--) {
            String[] inputs = new String[1 + random.nextInt(5)];
            for (int i = 0; i < inputs.length; i++) {
                inputs[i] = switch (random.nextInt(i == 0 ? 6 : 3)) {
                    case 0 -> graph.integers(list.get());
                    case 1 ->
                        graph.weight(
                                "w" + nodes + i,
                                random.ints(random.nextInt(5), 0, 4).toArray());
                    default -> last;
                };
            }
            last = graph.node(
                    operators.get(random.nextInt(operators.size())),
                    random.nextInt(3) == 0 ? Map.of(names.get(random.nextInt(names.size())), list.get()) : Map.of(),
                    inputs);
        }
        return graph.finish(graph.node("Add", x, graph.node("ReduceSum", last)), 1);
    }

    private static void fuzz(Function<SplittableRandom, byte[]> files) {
        int accepted = 0;
        for (int seed = 0; seed < TRIALS; seed++) {
            try {
                accepted += runs(files.apply(new SplittableRandom(seed))) ? 1 : 0;
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(accepted).isBetween(TRIALS / 50, TRIALS * 9 / 10);
    }

    private static boolean runs(byte[] file) {
        UserGraph graph;
        CompiledGraph compiled;
        try {
            graph = UserGraph.of(file, List.of());
            graph.report(1, Optional.empty());
            compiled = graph.compile(graph.inputShape(), true);
        } catch (TrainingException refused) {
            return false;
        }
        if (compiled.costPerStep(1) < 10_000_000) {
            var ops = new CpuOps(1);
            var random = new SplittableRandom(1);
            int width = compiled.examplesPerCall()
                    * StridedView.of(graph.inputShape()).size();
            CpuTensor output = compiled.forward(
                    ops,
                    name -> ops.parameter(
                            FloatMatrix.uniform(1, graph.tensor(name).size(), 1, random)),
                    compiled.features(ops, List.of(FloatMatrix.uniform(2, width, 9, random))));
            assertThat(ops.values(output)).hasSize(2 * compiled.examplesPerCall() * compiled.outputs());
            ops.backward(output, ops.values(output));
        }
        String first = graph.trainable().get(0);
        OnnxFile.read(graph.file().withWeights(Map.of(first, graph.tensor(first).values())), OnnxOperators.names());
        return true;
    }
}
