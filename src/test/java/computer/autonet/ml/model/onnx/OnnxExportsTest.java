package computer.autonet.ml.model.onnx;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.training.djl.DjlOps;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.testkit.FloatAssertions;
import computer.autonet.testkit.PythonPeer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** ONNX-02 on graphs as PyTorch exports them. The property {@code onnx.exports} names a folder that keeps them between runs. */
@Tag("models")
@Timeout(1_800)
class OnnxExportsTest {
    private static final Path SCRIPT = Path.of("src/test/python/onnx_exports.py");

    @TempDir
    static Path scratch;

    private static Path folder() {
        return Path.of(System.getProperty("onnx.exports", scratch.toString()));
    }

    @BeforeAll
    static void export() throws Exception {
        PythonPeer.run(SCRIPT, "export", folder().toString());
    }

    static List<String> exports() {
        return Stream.of("mlp", "resnet18", "transformer", "assorted", "resampling")
                .flatMap(model -> Stream.of("traced-dynamic", "traced-fixed", "dynamo-dynamic", "dynamo-fixed")
                        .map(variant -> model + "-" + variant))
                .toList();
    }

    private record Export(UserGraph graph, Safetensors reference) {
        static Export read(String name) throws IOException {
            Safetensors reference =
                    Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(folder().resolve(name + ".safetensors"))));
            List<String> parameters = reference.names().stream()
                    .filter(tensor -> !tensor.startsWith("@"))
                    .toList();
            return new Export(UserGraph.read(folder().resolve(name + ".onnx"), parameters), reference);
        }

        <T> T forward(Ops<T> ops, Function<String, T> weights) {
            CompiledGraph compiled = graph.compile(graph.inputShape(), false);
            NamedTensor x = reference.tensor("@x");
            int calls = x.shape()[0] / compiled.examplesPerCall();
            return compiled.forward(
                    ops,
                    weights,
                    compiled.features(ops, List.of(new FloatMatrix(calls, x.values().length / calls, x.values()))));
        }

        <T> void compare(Ops<T> ops) {
            Map<String, T> weights = new TreeMap<>();
            graph.trainable()
                    .forEach(name -> weights.put(
                            name, ops.parameter(row(graph.tensor(name).values()))));
            T output = forward(ops, name -> Objects.requireNonNull(weights.get(name)));
            FloatAssertions.assertClose(
                    "output", ops.values(output), reference.tensor("@output").values());
            ops.backward(output, reference.tensor("@upstream").values());
            weights.forEach((name, weight) -> FloatAssertions.assertClose(
                    name, ops.gradient(weight), reference.tensor(name).values()));
        }
    }

    private static FloatMatrix row(float[] values) {
        return new FloatMatrix(1, values.length, values);
    }

    @ParameterizedTest
    @MethodSource("exports")
    void bothBackEndsGiveOnnxRuntimesOutputsAndPyTorchsGradients(String name) throws IOException {
        Export export = Export.read(name);
        export.compare(new CpuOps(2));
        try (var djl = new DjlOps()) {
            export.compare(djl);
        }
    }

    @Test
    void aRobertaGraphIsPaddedWithItsOwnId(@TempDir Path model) throws Exception {
        String[] expected =
                PythonPeer.run(SCRIPT, "roberta", model.toString()).strip().split(" ", -1);
        EncodedExamples text = EncodedExamples.builder(
                        new ExampleSchema(new ExampleSchema.Tokens(20, 8), new ExampleSchema.Classes(3)))
                .addTokens(new int[] {0, 11, 4, 2}, 0)
                .build();
        var design = new OnnxFamily()
                .design(RandomExamples.request(text, 0), UserGraph.read(model.resolve("model.onnx"), List.of()));
        TrainableModel opened = new OnnxFamily().open(design.manifest(), design.frozen(), 1);
        float[] probabilities = new float[expected.length];
        for (int i = 0; i < expected.length; i++) {
            probabilities[i] = Float.parseFloat(expected[i]);
        }
        FloatAssertions.assertClose("probabilities", opened.predict(opened.initial(1), text)[0], probabilities);
    }

    @Test
    void onnxRuntimeComputesTheSameWithNewWeights() throws Exception {
        var random = new SplittableRandom(1);
        for (String name : exports()) {
            Export export = Export.read(name);
            Map<String, float[]> weights = new HashMap<>();
            for (String tensor : export.graph.trainable()) {
                float[] values = export.graph.tensor(tensor).values();
                values[0] += random.nextFloat();
                weights.put(tensor, values);
            }
            var ops = new CpuOps(1);
            float[] output = ops.values(
                    export.forward(ops, tensor -> ops.constant(row(Objects.requireNonNull(weights.get(tensor))))));
            Files.write(scratch.resolve(name + ".trained"), export.graph.file().withWeights(weights));
            Files.write(
                    scratch.resolve(name + ".result"),
                    Safetensors.write(
                            List.of(
                                    export.reference.tensor("@x"),
                                    new NamedTensor("@output", new int[] {output.length}, output)),
                            Map.of()));
        }
        assertThat(PythonPeer.run(SCRIPT, "verify", scratch.toString()).lines())
                .containsExactlyInAnyOrderElementsOf(exports());
    }
}
