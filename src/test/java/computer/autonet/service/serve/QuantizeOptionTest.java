package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-10 */
class QuantizeOptionTest {
    @TempDir
    Path folder;

    private static GeneratedText generate(Path model, Quantization quantization, long seed) {
        try (TextGenerator generator =
                ModelLoader.cpu(1).generator(quantization.apply(LanguageModels.load(model.toString(), note -> {})))) {
            return generator.generate(generator.encode("Hi"), new GenerationSettings(40, 1, 0.9, seed, List.of(), 0));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, INT8", "true, INT8", "true, INT4"})
    void everyFrontEndGivesTheSameQuantizedTextAndOnlyWhenAsked(boolean adapted, Quantization type) throws IOException {
        Path base = TinyLlama.write(folder.resolve("base"));
        Path model = adapted ? LanguageReference.randomAdapter(base, List.of(), 0.5, folder.resolve("tuned")) : base;
        String exact = generate(model, Quantization.NONE, 1).text();
        String rounded = generate(model, type, 1).text();
        assertThat(rounded).isNotEqualTo(exact);

        assertThat(predict(model, type, "--prompt=Hi").get("text").asText()).isEqualTo(rounded);
        JsonNode file = predict(model, type, Files.writeString(folder.resolve("prompts.txt"), "Hi\nHi\n"));
        assertThat(file.findValuesAsText("text"))
                .containsExactly(rounded, generate(model, type, 2).text());
        assertThat(file.get("quantize").asText()).isEqualTo(type.toString());

        PredictOptions options =
                PredictOptions.defaults().chat(false).maxTokens(40).temperature(1);
        try (Model loaded = Model.loadLanguageModel(model.toString(), event -> {})) {
            assertThat(loaded.generate("Hi", options.quantize(type.toString())).text())
                    .isEqualTo(rounded);
            assertThat(loaded.generate("Hi", options).text()).isEqualTo(exact);
        }
        try (var server = ServerUnderTest.start(model, "--quantize=" + type, "--threads=3")) {
            JsonNode answer = server.answer("/completions", "{'prompt':'Hi','max_tokens':40,'top_p':0.9,'seed':1}");
            assertThat(answer.at("/choices/0/text").asText()).isEqualTo(rounded);
        }
    }

    private static JsonNode predict(Path model, Quantization type, Object input) throws IOException {
        return LocalModels.predict(
                model, input, "--no-chat", "--quantize=" + type, "--max-tokens=40", "--temperature=1");
    }

    @Test
    void anAdapterActsOnQuantizedWeightsAsOnExactOnes() throws IOException {
        Path base = TinyLlama.write(folder.resolve("base"));
        Path tuned = LanguageReference.randomAdapter(base, List.of(), 0.3, folder.resolve("tuned"));
        double[] exact = scores(tuned, Quantization.NONE);
        ToDoubleFunction<double[]> distance = other -> IntStream.range(0, exact.length)
                .mapToDouble(i -> Math.abs(exact[i] - other[i]))
                .sum();
        assertThat(distance.applyAsDouble(scores(tuned, Quantization.INT8)))
                .isPositive()
                .isLessThan(distance.applyAsDouble(scores(base, Quantization.INT8)) / 10);
    }

    private static double[] scores(Path model, Quantization quantization) {
        try (TextGenerator generator =
                ModelLoader.cpu(1).generator(quantization.apply(LanguageModels.load(model.toString(), note -> {})))) {
            return generator.score(generator.encode("To be, or not to be"), 0, () -> false).stream()
                    .mapToDouble(GeneratedToken::logprob)
                    .toArray();
        }
    }

    @Test
    void aQuantizedModelIsAnotherFunctionOnTheSameBlobsAndCannotBeTrained() throws IOException {
        String base = TinyLlama.write(folder).toString();
        MarketFunction exact = BaseFunctions.of(base, note -> {}).function();
        var rounded = (MarketFunction.Model)
                BaseFunctions.of(base, Quantization.INT8, note -> {}).function();

        assertThat(rounded.id()).isNotEqualTo(exact.id());
        assertThat(rounded.blobs()).isEqualTo(exact.blobs());
        assertThat(rounded.heapBytes()).isLessThan(exact.heapBytes());
        assertThat(MarketFunction.parse(rounded.toBytes())).isEqualTo(rounded);
        assertThatThrownBy(() -> new LlamaFamily().open(rounded.manifest(), Map.of(), 1))
                .hasMessageContaining("quantize");
        byte[] later = new MarketFunction.Model(rounded.manifest().withSetting("quantize", "int2")).toBytes();
        assertThatThrownBy(() -> MarketFunction.parse(later)).hasMessageContaining("MODEL_UNSUPPORTED");
    }

    @Test
    void aQuantizedLanguageModelRefusesATableAsAnExactOneDoes() throws IOException {
        Path table = Files.writeString(folder.resolve("texts.csv"), "text\nHi\n");
        try (Model model =
                Model.loadLanguageModel(TinyLlama.write(folder.resolve("base")).toString(), event -> {})) {
            Throwable exact = catchThrowable(() -> model.predict(table));
            assertThatThrownBy(() ->
                            model.predict(table, PredictOptions.defaults().quantize("int8"), event -> {}, row -> {}))
                    .hasMessage(exact.getMessage());
        }
    }

    @Test
    void theOptionsAreRefusedWhereTheyWouldDoNothing() throws IOException {
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        Path texts = Files.writeString(folder.resolve("texts.txt"), "good");
        assertThatThrownBy(() -> LocalModels.predict(encoder, texts, "--quantize=int4"))
                .hasMessageContaining("generates text");
        assertThatThrownBy(() -> ServerUnderTest.start(encoder, "--quantize=int4"))
                .hasMessageContaining("generates text");
        assertThatThrownBy(() -> ServerUnderTest.start("--market=abcd", "--quantize=int8"))
                .hasMessageContaining("no effect");
        assertThatThrownBy(() -> ServerUnderTest.start(encoder, "--threads=0")).hasMessageContaining("1 to 64");
        assertThatThrownBy(() -> PredictOptions.defaults().quantize("int2")).hasMessageContaining("[none, int8, int4]");
        assertThatThrownBy(() -> PredictOptions.defaults().quantize("int8").engine("djl"))
                .hasMessageContaining("OPTIONS_INVALID");
    }
}
