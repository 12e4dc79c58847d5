package computer.autonet.api;

import static computer.autonet.testkit.LocalModels.PENGUINS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.onnx.SampleGraphs;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModelTest {
    private static final PredictOptions DEFAULTS = PredictOptions.defaults();

    @TempDir
    Path temp;

    private Model load(SavedModel saved) {
        ModelFolder.write(temp.resolve("model"), saved, LocalModels.CARD);
        return Model.load(temp.resolve("model"));
    }

    private Model llama() throws IOException {
        return Model.loadLanguageModel(TinyLlama.write(temp.resolve("base")).toString(), event -> {});
    }

    @Test
    void rowsInMemoryArePredictedAsInAFileAndEmptyOnesAreKept() throws IOException {
        Path data = Files.writeString(temp.resolve("t.csv"), "x,kind,y\n" + "0.5,a,low\n7,b,high\n,,low\n".repeat(30));
        SavedModel saved = LocalModels.trees(data, "y");
        Model model = load(saved);
        List<Prediction> rows = new ArrayList<>();
        List<Progress> events = new ArrayList<>();

        model.predict(
                List.of(
                        Map.of("x", 0.5, "kind", "a"),
                        Map.of("x", 7, "kind", 'b'),
                        Map.of("x", Double.NaN),
                        Map.of("kind", "new")),
                DEFAULTS.keep("kind"),
                events::add,
                rows::add);

        assertThat(model.hash()).isEqualTo(saved.id().toString());
        assertThat(rows).extracting(Prediction::origin).containsExactly("1", "2", "3", "4");
        assertThat(outputs(model, rows).subList(0, 3))
                .isEqualTo(outputs(model, model.predict(data)).subList(0, 3));
        assertThat(rows.get(1).label()).isEqualTo("high");
        assertThat(rows.get(1).kept()).isEqualTo(Map.of("kind", "b"));
        assertThat(events)
                .anyMatch(event ->
                        !(event instanceof Progress.Info) && event.text().contains("'new'"));
        assertThat(model.predict(data).get(0).kept()).isEmpty();
        assertThat(model.predict(List.of())).isEmpty();
        assertThatThrownBy(rows.get(0)::value).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void failuresHaveTheCodesOfTheCommand() {
        Model model = load(LocalModels.trees(PENGUINS, "species"));

        assertFails("MODEL_NOT_FOUND", () -> Model.load(temp));
        assertFails("INPUT_MISSING", () -> model.predict(temp.resolve("absent")));
        assertFails("INPUT_INVALID", () -> model.predict(List.of(Map.of("other", 1))));
        assertFails("MODEL_UNSUPPORTED", () -> model.generate("a", DEFAULTS));
        assertFails("OPTIONS_INVALID", () -> DEFAULTS.decimal("dot"));
        assertFails("SETTINGS_INVALID", () -> DEFAULTS.temperature(3));
    }

    @Test
    void anInterruptCancelsAPredictionAndLeavesTheModelUsable() throws IOException {
        Model model = load(LocalModels.trees(PENGUINS, "species"));
        Path many = Files.writeString(
                temp.resolve("many.csv"), Files.readString(PENGUINS).repeat(8));

        assertFails(
                "INTERRUPTED",
                () -> model.predict(
                        many,
                        DEFAULTS,
                        event -> {},
                        row -> Thread.currentThread().interrupt()));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(model.predict(PENGUINS)).hasSize(344);
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"trees", "mlp", "cnn", "bert", "jepa", "conv-jepa", "vision", "onnx"})
    void threadsShareAModelOfEachFamily(String family) throws Exception {
        Path data = switch (family) {
            case "trees", "mlp" -> PENGUINS;
            case "bert" -> Files.writeString(temp.resolve("t.csv"), "text,y\n" + "good good,up\nbad,down\n".repeat(20));
            default -> LocalModels.images(temp.resolve("images"));
        };
        Model model = switch (family) {
            case "trees" -> load(LocalModels.trees(data, "species"));
            case "mlp" -> load(LocalModels.train(data, ReadOptions.labelled("species"), Optional.empty()));
            case "bert" ->
                load(LocalModels.train(
                        data, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(temp.resolve("base")))));
            case "vision" -> trainOneStep(data, TinyBackbone.write(temp.resolve("base")));
            case "onnx" -> trainOneStep(data, Files.write(temp.resolve("graph.onnx"), SampleGraphs.allKernels(8, 2)));
            default -> trainOneStep(data, family);
        };

        assertThat(model.toString()).contains(family);
        assertSameInParallel(call -> outputs(model, model.predict(data)));
    }

    private Model trainOneStep(Path data, Object model) throws IOException {
        new TrainRuns(temp).train("model", data, "--model", model, "--rounds=1", "--steps=1", "--batch=2");
        return Model.load(temp.resolve("model"));
    }

    @Test
    void threadsShareALanguageModelAndItsTokenizer() throws Exception {
        try (Model model = llama()) {
            assertSameInParallel(call -> model.generate(
                            "p" + call, DEFAULTS.chat(call % 2 == 0).seed(call).maxTokens(6))
                    .text());
        }
    }

    @Test
    void aGenerationCanBeEndedOrInterruptedAndOutlivesAClose() throws IOException {
        Model model = llama();
        PredictOptions options = DEFAULTS.maxTokens(6);
        String whole = model.generate("a", options).text();

        assertThat(model.generate("a", options, piece -> false).finish()).isEqualTo("cancelled");
        assertFails(
                "INTERRUPTED",
                () -> model.generate("a", options, piece -> {
                    Thread.currentThread().interrupt();
                    return true;
                }));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(model.generate("a", options, piece -> {
                            model.close();
                            return true;
                        })
                        .text())
                .isEqualTo(whole);
        assertThatThrownBy(() -> model.generate("a", options)).hasMessage("the model is closed");
    }

    private static List<String> outputs(Model model, List<Prediction> rows) {
        return rows.stream()
                .map(row -> Arrays.toString(model.classes().isEmpty() ? row.embedding() : row.probabilities()))
                .toList();
    }

    /** The parallel calls come first, so that they also race to open the model. */
    private static void assertSameInParallel(IntFunction<Object> call) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            var results = threads.invokeAll(IntStream.range(0, 8)
                    .<Callable<Object>>mapToObj(i -> () -> call.apply(i))
                    .toList());
            for (int i = 0; i < results.size(); i++) {
                assertThat(results.get(i).get()).isEqualTo(call.apply(i));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void assertFails(String code, Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(AutonetException.class).hasMessageStartingWith(code + ": ");
    }
}
