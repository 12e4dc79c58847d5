package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.InferOptions;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Prediction;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyCheckpoint;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** KERNEL-19 in each front end. */
class QuantizedEncodersTest {
    private static final String INT8 = "--quantize=int8";

    @TempDir
    Path folder;

    private Path file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content);
    }

    private static float[] floats(JsonNode array) {
        float[] values = new float[array.size()];
        IntStream.range(0, values.length).forEach(i -> values[i] = array.get(i).floatValue());
        assertThat(values).isNotEmpty();
        return values;
    }

    private static void assertRounded(float[] rounded, float[] exact) {
        assertThat(rounded).isNotEqualTo(exact).containsExactly(exact, within(0.05f));
    }

    private static float[] served(String request, Object... arguments) throws IOException {
        try (var server = ServerUnderTest.start(arguments)) {
            return floats(server.answer("/embeddings", request).at("/data/0/embedding"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyFrontEndGivesTheSameRoundedVectorsAndOnlyWhenAsked(boolean modern) throws IOException {
        Path base = folder.resolve("model");
        Path model = modern ? TinyCheckpoint.MODERN_BERT.write(base) : LocalModels.tinyEncoder(base);
        Path texts = file("texts.txt", "good bad");
        float[] exact = floats(LocalModels.predict(model, texts).findValue("embedding"));
        JsonNode report = LocalModels.predict(model, texts, INT8);
        float[] rounded = floats(report.findValue("embedding"));

        assertRounded(rounded, exact);
        assertThat(report.get("quantize").asText()).isEqualTo("int8");
        assertThat(served("{'input':'good bad'}", model, INT8, "--threads=3")).isEqualTo(rounded);
        Path out = folder.resolve("vectors.jsonl");
        Autonet.predict(
                InferOptions.of(texts, out)
                        .model(model.toString())
                        .predict(PredictOptions.defaults().quantize("int8")),
                event -> {});
        assertThat(floats(ServerUnderTest.JSON.readTree(out.toFile()).get("embedding")))
                .isEqualTo(rounded);
        assertRounded(
                SentenceEncoder.normalize(floats(LocalModels.predict(model, texts, INT8, "--no-normalize")
                        .findValue("embedding"))),
                exact);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVectorDependsNeitherOnItsBatchNorOnTheThreads(boolean modern) throws IOException {
        Path model = modern ? TinyCheckpoint.MODERN_BERT.write(folder) : TinyHeads.classifier(folder);
        var random = new SplittableRandom(1);
        List<int[]> sequences = new ArrayList<>();
        while (sequences.size() < 90) {
            sequences.add(random.ints(random.nextInt(1, 17), 0, 14).toArray());
        }
        SentenceEncoder single = SentenceEncoder.pretrained(model, Quantization.INT8, Backend.cpu(1), 1);
        List<float[]> alone = new ArrayList<>();
        sequences.forEach(ids -> alone.addAll(single.embed(List.of(ids), () -> {})));
        for (int threads : new int[] {1, 2, 9}) {
            Collections.reverse(sequences);
            Collections.reverse(alone);
            assertThat(SentenceEncoder.pretrained(model, Quantization.INT8, Backend.cpu(threads), threads)
                            .embed(sequences, () -> {}))
                    .containsExactlyElementsOf(alone);
        }
    }

    @Test
    void aRerankerAClassifierAndATaggerAreRoundedToo() throws IOException {
        Path pairs = file("pairs.csv", "query,text\ngood film,ann in paris\n");
        Path reranker = TinyHeads.reranker(folder.resolve("reranker"));
        Map<Path, String> columns = Map.of(
                reranker,
                "score",
                TinyHeads.classifier(folder.resolve("classifier")),
                "probability",
                TinyHeads.tagger(folder.resolve("tagger")),
                "score");
        for (var head : columns.entrySet()) {
            assertRounded(
                    new float[] {
                        LocalModels.predict(head.getKey(), pairs, INT8)
                                .findValue(head.getValue())
                                .floatValue()
                    },
                    new float[] {
                        LocalModels.predict(head.getKey(), pairs)
                                .findValue(head.getValue())
                                .floatValue()
                    });
        }
        try (var server = ServerUnderTest.start(reranker, INT8)) {
            JsonNode ranked = server.answer("/rerank", "{'query':'good film','documents':['ann in paris']}");
            JsonNode predicted = LocalModels.predict(reranker, pairs, INT8, "--probabilities");
            assertThat(ranked.findValue("relevance_score").floatValue())
                    .isEqualTo(predicted.findValue("probability").floatValue());
        }
    }

    @Test
    void aTrainedClassifierRunsOnItsRoundedEncoder() throws IOException {
        Path data = file("data.csv", "text,y\n" + "good,yes\nbad,no\ngood good,yes\nbad bad,no\n".repeat(5));
        SavedModel saved = LocalModels.train(
                data, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(folder.resolve("encoder"))));
        Path model = folder.resolve("model");
        ModelFolder.write(model, saved, LocalModels.CARD);
        Path input = file("new.csv", "text\ngood bad\n");
        try (Model loaded = Model.load(model)) {
            float[] rounded = probabilities(loaded, input, "int8");
            assertRounded(rounded, probabilities(loaded, input, "none"));

            float best = Math.max(rounded[0], rounded[1]);
            Path out = folder.resolve("out.jsonl");
            LocalModels.predict(
                    model, input, INT8, "--out", out, "--cache-gib=1", "--cache-dir", folder.resolve("cache"));
            assertThat(ServerUnderTest.JSON
                            .readTree(out.toFile())
                            .get("probability")
                            .floatValue())
                    .isEqualTo(best);
            try (var server = ServerUnderTest.start(model, INT8)) {
                assertThat(floats(server.predictFile(input).findValue("probabilities")))
                        .isEqualTo(rounded);
            }
        }
    }

    private static float[] probabilities(Model model, Path input, String quantization) {
        List<Prediction> results = new ArrayList<>();
        model.predict(input, PredictOptions.defaults().quantize(quantization), event -> {}, results::add);
        return results.get(0).probabilities();
    }

    @Test
    void itIsAnotherFunctionWhoseKeptAnswersNeverMixWithExactOnes() throws IOException {
        Path model = LocalModels.tinyEncoder(folder.resolve("model"));
        MarketFunction exact = BaseFunctions.of(model.toString(), note -> {}).function();
        var rounded = (MarketFunction.Model) BaseFunctions.of(model.toString(), Quantization.INT8, note -> {})
                .function();
        assertThat(rounded.id()).isNotEqualTo(exact.id());
        assertThat(rounded.blobs()).isEqualTo(exact.blobs());
        assertThatThrownBy(() -> new BertFamily().open(rounded.manifest(), Map.of(), 1))
                .hasMessageContaining("quantize");

        Path texts = file("texts.txt", "good bad");
        List<String> results = new ArrayList<>();
        for (String quantization : List.of("none", "int8", "none", "int8")) {
            Path out = folder.resolve(results.size() + ".csv");
            JsonNode report = LocalModels.predict(
                    model,
                    texts,
                    "--quantize",
                    quantization,
                    "--out",
                    out,
                    "--cache-gib=1",
                    "--cache-dir",
                    folder.resolve("cache"));
            assertThat(report.path("reused").asInt()).as("%s", report).isEqualTo(results.size() / 2);
            results.add(Files.readString(out));
        }
        assertThat(results.get(0)).isEqualTo(results.get(2)).isNotEqualTo(results.get(1));
        assertThat(results.get(1)).isEqualTo(results.get(3));
    }

    @Test
    void besideALanguageModelAnEncoderStaysExact() throws IOException {
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        String request = "{'model':'encoder','input':'good'}";
        assertThat(served(request, encoder, TinyLlama.write(folder.resolve("llama")), INT8))
                .isEqualTo(served(request, encoder));
    }

    @Test
    void otherModelsAreRefusedWithTheReason() throws IOException {
        Path qwen = TinyCheckpoint.QWEN3_EMBEDDING.write(folder.resolve("qwen"));
        Path trees = folder.resolve("trees");
        ModelFolder.write(trees, LocalModels.trees(LocalModels.PENGUINS, "species"), LocalModels.CARD);
        for (var refused : Map.of(qwen, file("texts.txt", "good"), trees, LocalModels.PENGUINS)
                .entrySet()) {
            assertThatThrownBy(() -> LocalModels.predict(refused.getKey(), refused.getValue(), INT8))
                    .hasMessageContainingAll("OPTIONS_INVALID", "such as BERT or ModernBERT");
            assertThatThrownBy(() -> ServerUnderTest.start(refused.getKey(), INT8))
                    .hasMessageContainingAll("OPTIONS_INVALID", "such as BERT or ModernBERT");
        }
    }
}
