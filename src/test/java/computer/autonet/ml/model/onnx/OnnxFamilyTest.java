package computer.autonet.ml.model.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.SampleModel;
import computer.autonet.ml.weights.OnnxFile;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.ml.weights.OnnxTensor;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ONNX-03, ONNX-04, ONNX-05. {@link ModelFamiliesTest} has what all families share. */
class OnnxFamilyTest {
    private static final EncodedExamples IMAGES = SampleModel.GRAPH.examples(5);
    private static final byte[] CLASSIFIER = SampleGraphs.allKernels(13, 4);

    static TrainableModel open(EncodedExamples examples, byte[] graph, String... patterns) {
        var family = new OnnxFamily();
        ModelFamily.Design design = family.design(examples, graph, patterns);
        return family.open(design.manifest(), design.frozen(), 1);
    }

    static EncodedExamples rows(int features, int classes) {
        return RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Features(features, List.of()), new ExampleSchema.Classes(classes)),
                5,
                1);
    }

    private static float[][] predict(EncodedExamples examples, byte[] graph) {
        TrainableModel model = open(examples, graph);
        return model.predict(model.initial(0), examples);
    }

    @Test
    void patternsChooseTensorsAndBatchNormStatisticsAreNeverTrained() {
        assertThat(open(IMAGES, CLASSIFIER, "fc.*", "stem.norm*").tensors())
                .extracting(TrainableModel.TensorShape::name)
                .containsExactly("stem.norm.weight", "stem.norm.bias", "fc.weight", "fc.bias");
        assertThatThrownBy(() -> open(IMAGES, CLASSIFIER, "fc.*", "head.("))
                .hasMessageContainingAll("head.(", "fc.weight");
    }

    @Test
    void theOutputIsTheSameFileWithNewWeights() {
        TrainableModel model = open(IMAGES, CLASSIFIER, "fc.*");
        float[] parameters = model.initial(0);
        assertThat(model.toOnnx(parameters).orElseThrow()).isEqualTo(CLASSIFIER);
        parameters[parameters.length - 1] = 3;
        assertThat(predict(IMAGES, model.toOnnx(parameters).orElseThrow()))
                .isDeepEqualTo(model.predict(parameters, IMAGES))
                .isNotEqualTo(predict(IMAGES, CLASSIFIER));
    }

    @Test
    void cachedFeaturesChangeNoBit() {
        UserGraph graph = UserGraph.of(CLASSIFIER, List.of("fc.*"));
        assertThat(graph.compile(graph.inputShape(), true).hasCacheableFeatures())
                .isTrue();
        TrainableModel model = open(IMAGES, CLASSIFIER, "fc.*");
        model.predict(model.initial(0), IMAGES.select(new int[] {3, 1, 3}));
        assertThat(model.predict(model.initial(0), IMAGES)).isDeepEqualTo(predict(IMAGES, CLASSIFIER));
    }

    @Test
    void aGraphCannotMixTheExamplesOfABatch() {
        var graph = new OnnxGraphBuilder();
        String x = graph.input("x", 3);
        byte[] file = graph.finish(
                graph.node("MatMul", graph.node("Add", x, graph.node("ReduceSum", x)), graph.weight("w", 3, 2)), 2);
        assertThat(predict(rows(3, 2), file)[4])
                .containsExactly(predict(rows(3, 2).select(new int[] {4}), file)[0]);
    }

    @Test
    void parametersThatTheExporterMergedTrainSeparately() {
        var graph = new OnnxGraphBuilder();
        String copy = graph.node("Identity", graph.uniform("first", 1, 1, 2));
        byte[] file = graph.finish(graph.node("Add", graph.node("Mul", graph.input("x", 2), "first"), copy), 2);
        byte[] trained =
                open(rows(2, 2), file, "first").toOnnx(new float[] {5, 6}).orElseThrow();
        assertThat(open(rows(2, 2), trained, "*").initial(0)).containsExactlyInAnyOrder(5, 6, 1, 1);
    }

    @ParameterizedTest
    @CsvSource({"Softmax, 2", "LogSoftmax, 2", "Sigmoid, 1", "Identity, 1"})
    void aFinalActivationIsNotAppliedTwice(String activation, int outputs) {
        var graph = new OnnxGraphBuilder();
        String logits = graph.node("Mul", graph.input("x", outputs), graph.uniform("weight", 1, 1));
        EncodedExamples rows = rows(outputs, 2);
        double margin = outputs == 1 ? rows.numeric(0, 0) : rows.numeric(0, 1) - rows.numeric(0, 0);
        assertThat((double) predict(rows, graph.finish(graph.node(activation, logits), outputs))[0][1])
                .isCloseTo(1 / (1 + Math.exp(-margin)), within(1e-6));
    }

    @Test
    void theLastBatchOfAFixedSizeGraphIsFilledUp() {
        IntFunction<byte[]> exported = batch -> {
            var graph = new OnnxGraphBuilder();
            String x = graph.node(
                    "Reshape",
                    graph.fixedInput("x", OnnxTensor.ElementType.FLOAT, batch, 2, 2),
                    graph.integers(batch, -1));
            return graph.finish(graph.node("MatMul", x, graph.weight("w", 4, 3)), 3);
        };
        assertThat(predict(rows(4, 3), exported.apply(4))).isDeepEqualTo(predict(rows(4, 3), exported.apply(1)));
    }

    @Test
    void textsArePaddedAndMasked() {
        var graph = new OnnxGraphBuilder();
        String mask = graph.fixedInput("attention_mask", OnnxTensor.ElementType.INT64, 1, 4);
        String embedded = graph.node(
                "Gather", graph.weight("table", 3), graph.fixedInput("ids", OnnxTensor.ElementType.INT64, 1, 4));
        String sum = graph.node("ReduceSum", graph.node("Mul", embedded, graph.node("Cast", Map.of("to", 1), mask)));
        EncodedExamples texts = EncodedExamples.builder(
                        new ExampleSchema(new ExampleSchema.Tokens(3, 4), new ExampleSchema.Regression(0, 1)))
                .addTokens(new int[] {2, 1}, 0)
                .addTokens(new int[] {0, 2, 2}, 0)
                .build();
        assertThat(open(texts, graph.finish(sum, 1)).predict(new float[] {1, 10, 100}, texts))
                .isDeepEqualTo(new float[][] {{110}, {201}});
    }

    @Test
    void dataThatDoesNotFitIsRefusedWithTheShapeToExport() {
        assertThatThrownBy(() -> open(rows(7, 4), CLASSIFIER))
                .hasMessageContainingAll("[batch, 3, 13, 13]", "[batch, 7]");
        assertThatThrownBy(() -> open(IMAGES, SampleGraphs.allKernels(13, 9)))
                .hasMessageContainingAll("9 outputs", "4 classes");
    }

    @Test
    void thePartsOfAFileJoinToTheFile() {
        var joined = ByteBuffer.allocate(CLASSIFIER.length);
        List<byte[]> parts = OnnxFile.read(CLASSIFIER, OnnxOperators.names()).split(2_000);
        parts.forEach(joined::put);
        assertThat(parts).allMatch(part -> part.length <= 2_000);
        assertThat(joined.array()).isEqualTo(CLASSIFIER);
    }

    @Test
    void theGuideListsEverySupportedOperator() throws IOException {
        assertThat(Files.readString(Path.of("docs/models/onnx.md")).split("\\W+"))
                .containsAll(OnnxOperators.names());
    }
}
