package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.ModelKind;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.StrictBackend;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.TinyCheckpoint;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KERNEL-03: text models run wholly on the back end of their loader, by a device's rules, and with the CPU's bytes. */
class BackendInferenceTest {
    private static final int PAGES = 6;

    @TempDir
    Path folder;

    private final StrictBackend device = new StrictBackend(PAGES);
    private final ModelLoader loader = new ModelLoader(device, 2);

    private Path write(String model) throws IOException {
        return switch (model) {
            case "llama" -> TinyLlama.write(folder);
            case "bert" -> ByteLevelBert.write(folder, 1);
            case "reranker" -> TinyHeads.reranker(folder);
            case "tagger" -> TinyHeads.tagger(folder);
            default -> TinyCheckpoint.valueOf(model).write(folder);
        };
    }

    private SavedModel decoder(String model, Quantization quantization) throws IOException {
        return quantization.apply(LanguageModels.load(write(model).toString(), note -> {}));
    }

    /** They begin alike, and together outgrow the pages. */
    private static List<TextGenerator.Prompt> prompts(GenerationSettings settings) {
        return IntStream.range(0, 6)
                .mapToObj(row -> IntStream.range(0, 21 + 9 * row)
                        .map(i -> i < 35 ? i : i + row)
                        .toArray())
                .map(tokens -> new TextGenerator.Prompt(tokens, settings, Optional.empty(), Optional.empty()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"llama, NONE, true", "llama, INT4, false", "GEMMA3, INT8, true"})
    void aDecoderReadsOnceAStepAndStaysWithinItsPages(String name, Quantization quantization, boolean adapted)
            throws IOException {
        SavedModel base = decoder(name, quantization);
        float[] adapter = FloatMatrix.uniform(
                        1, base.manifest().parameterCount(), adapted ? 0.2 : 0, new SplittableRandom(1))
                .values();
        var model = new SavedModel(base.manifest(), base.frozen(), base.preprocessing(), Parameters.of(adapter));
        try (TextGenerator cpu = ModelLoader.cpu(1).generator(model);
                TextGenerator placed = loader.generator(model)) {
            // Alternatives need the whole row, so the host chooses the reference's tokens.
            List<GeneratedText> onHost =
                    cpu.generateAll(prompts(new GenerationSettings(20, 0, 1, 0, List.of(), 1)), () -> false);
            List<GeneratedText> greedy = placed.generateAll(prompts(GenerationSettings.greedy(20)), () -> false);
            assertThat(greedy)
                    .usingRecursiveComparison()
                    .ignoringFields("tokens.top")
                    .isEqualTo(onHost);
            assertThat(device.wholeRows()).isZero();
            assertThat(device.heldPages()).isZero();
            int weights = device.weights();

            List<TextGenerator.Prompt> sampled = prompts(new GenerationSettings(20, 1, 0.9, 7, List.of(), 2));
            for (String owner : List.of("a", "a", "b")) {
                assertThat(placed.withPrefixCache(owner).generateAll(sampled, () -> false))
                        .isEqualTo(cpu.generateAll(sampled, () -> false));
            }
            int[] text = sampled.get(5).tokens();
            assertThat(placed.score(text, 1, () -> false)).isEqualTo(cpu.score(text, 1, () -> false));
            assertThat(device.heldPages()).as("the prefix cache").isPositive();
            assertThat(device.weights()).as("nothing is uploaded again").isEqualTo(weights);
        }
        assertThat(device.mostReads()).isOne();
        assertThat(device.mostPages()).isEqualTo(PAGES);
        assertThat(device.heldPages()).isZero();
    }

    @Test
    void aRequestBeyondTheDevicesPagesIsRefused() throws IOException {
        try (TextGenerator placed = loader.generator(decoder("llama", Quantization.NONE))) {
            assertThatThrownBy(() -> placed.score(new int[200], 0, () -> false))
                    .hasMessageStartingWith("CACHE_FULL: the device has room for the keys and values of 192 tokens");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "bert, NONE, 1",
        "bert, INT8, 1",
        "MODERN_BERT, NONE, 1",
        "MODERN_BERT, INT8, 1",
        "QWEN3_EMBEDDING, NONE, 1",
        "tagger, NONE, 1",
        "reranker, INT8, 2"
    })
    void anEncoderAnswersAPieceInTheBackEndsBatches(String name, Quantization quantization, int reads)
            throws IOException {
        LocalFunction local = BaseFunctions.of(write(name).toString(), quantization, EncoderUse.OWN_JOB, note -> {});
        var sold = (MarketFunction.Model) local.function();
        boolean head = PretrainedHead.of(sold.manifest()).isPresent();
        List<Bytes> rows = IntStream.range(0, 14)
                .mapToObj(row -> head
                        ? new TokenRows.Input(
                                        IntStream.range(0, 2 + row)
                                                .map(i -> (i + row) % 9)
                                                .toArray(),
                                        1 + row / 2)
                                .toBytes()
                        : PieceRows.text("a-text-of-some-length".substring(row)))
                .toList();
        Function<MarketModel, Bytes> answer = model ->
                model.answer(Pieces.request(rows), rows.size(), () -> false).bytes();
        try (MarketModel cpu = ModelLoader.cpu(1).sold(sold.manifest(), sold.parameters(local.blobs()), local.blobs());
                MarketModel placed = loader.sold(sold.manifest(), sold.parameters(local.blobs()), local.blobs())) {
            Bytes expected = answer.apply(cpu);
            assertThat(Pieces.results(expected, rows.size()).orElseThrow()).doesNotHaveDuplicates();
            assertThat(answer.apply(placed)).isEqualTo(expected);
            int weights = device.weights();
            assertThat(answer.apply(placed)).isEqualTo(expected);
            assertThat(device.weights()).as("nothing is uploaded again").isEqualTo(weights);
        }
        assertThat(device.passes()).isGreaterThanOrEqualTo(2 * 6);
        assertThat(device.mostReads()).isEqualTo(reads);
    }

    @Test
    void aModelIsRefusedByNameOrSizeBeforeItsWeightsAreRead() throws IOException {
        List<DeviceFootprint> asked = new ArrayList<>();
        var exactOnly = new ModelLoader(
                new Backend() {
                    @Override
                    public <R> R run(Function<Ops<?>, R> pass) {
                        throw new AssertionError();
                    }

                    @Override
                    public boolean supports(ModelKind workload) {
                        return workload == ModelKind.TEXT;
                    }

                    @Override
                    public Backend admit(DeviceFootprint model) {
                        asked.add(model);
                        throw new IllegalStateException("no room");
                    }
                },
                1);
        SavedModel exact = decoder("llama", Quantization.NONE);
        var hollow = new SavedModel(exact.manifest(), Map.of(), Map.of(), exact.parameters());

        assertThatThrownBy(() -> exactOnly.generator(Quantization.INT4.apply(hollow)))
                .hasMessageStartingWith(
                        "ENGINE_UNAVAILABLE: a model of family llama with int4 weights does not run on this engine");
        assertThatThrownBy(() -> exactOnly.generator(hollow)).hasMessage("no room");
        assertThat(asked.get(0).weightBytes())
                .isGreaterThan(exact.frozen().values().iterator().next().length);
    }
}
