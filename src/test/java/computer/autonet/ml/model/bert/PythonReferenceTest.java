package computer.autonet.ml.model.bert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.SampleModel;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.testkit.PythonPeer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** KERNEL-07, KERNEL-08: the models against transformers and onnxruntime. */
@Tag("models")
class PythonReferenceTest {
    @TempDir
    Path folder;

    record Reference(String folder, List<int[]> ids, float[][] embeddings) {}

    @Test
    void miniLmGivesTheEmbeddingsOfTransformers() throws Exception {
        PythonPeer.interpreter();
        assertSameEmbeddings(
                1, PretrainedModel.fetch(PretrainedModel.DEFAULT, note -> {}).toString());
    }

    @Test
    void everySupportedArchitectureGivesTheEmbeddingsOfTransformers() throws Exception {
        assertSameEmbeddings(5, folder.toString(), "bert", "distilbert", "mpnet", "roberta", "xlm-roberta");
    }

    private static void assertSameEmbeddings(int models, String... arguments) throws Exception {
        Reference[] references = new ObjectMapper()
                .readValue(
                        PythonPeer.run(Path.of("src/test/python/encoder_reference.py"), arguments), Reference[].class);
        assertThat(references).hasSize(models);
        for (Reference reference : references) {
            var pretrained = new PretrainedEncoder(Path.of(reference.folder));
            var frozen = new FrozenWeights(pretrained.checkpoint().weights().get());
            var encoder = new PooledEncoder(pretrained.shape(), frozen, 0, Pooling.MEAN);
            frozen.load();
            var ops = new CpuOps(1);
            float[] actual = ops.values(encoder.encode(
                    ops,
                    name -> {
                        throw new AssertionError(name);
                    },
                    reference.ids));
            int width = pretrained.shape().width();
            double difference = IntStream.range(0, reference.ids.size() * width)
                    .mapToDouble(i -> Math.abs(actual[i] - reference.embeddings[i / width][i % width]))
                    .max()
                    .orElseThrow();
            System.out.println(reference.folder + ": largest difference " + difference);
            assertThat(difference).as(reference.folder).isLessThan(1e-4);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TABLE", "REGRESSION", "IMAGE", "TINY_IMAGE"})
    void onnxruntimeGivesTheSamePredictions(SampleModel sample) throws Exception {
        CpuModel model = sample.open();
        EncodedExamples examples = sample.examples(3);
        Path graph = Files.write(
                folder.resolve("model.onnx"),
                model.toOnnx(sample.randomParameters()).orElseThrow());
        Path tensors =
                Files.write(folder.resolve("io.safetensors"), Safetensors.write(List.of(input(examples)), Map.of()));
        PythonPeer.run(Path.of("src/test/python/run_onnx.py"), graph.toString(), tensors.toString());

        int width = model.objective().outputs();
        float[] outputs = Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(tensors)))
                .tensor("output", 3, width)
                .values();
        float[][] expected = model.predict(sample.randomParameters(), examples);
        for (int i = 0; i < 3; i++) {
            assertThat(model.objective().prediction(Arrays.copyOfRange(outputs, i * width, (i + 1) * width)))
                    .containsExactly(expected[i], within(1e-4f));
        }
    }

    private static NamedTensor input(EncodedExamples examples) {
        if (examples.schema().input() instanceof ExampleSchema.Pixels image) {
            float[] pixels = new float[3 * image.maxBytes()];
            IntStream.range(0, 3).forEach(i -> examples.copyImage(i, pixels, i * image.maxBytes()));
            return new NamedTensor("input", new int[] {3, image.channels(), image.height(), image.width()}, pixels);
        }
        var features = (ExampleSchema.Features) examples.schema().input();
        int width = features.numeric()
                + features.categories().stream().mapToInt(Integer::intValue).sum();
        FloatMatrix rows = TableInputs.oneHot(features, width, examples, new int[] {0, 1, 2});
        return new NamedTensor("input", new int[] {3, rows.columns()}, rows.values());
    }
}
