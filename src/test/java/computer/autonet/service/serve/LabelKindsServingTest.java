package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TextUse;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts, amounts and tags, from a table to a server's answer. */
class LabelKindsServingTest {
    private static final String ROWS = "{'input':[{'text':'bad'},{'text':'good'}]}";

    @TempDir
    Path folder;

    /** Trains on rows whose text is bad, bad, good and good in turn. */
    private JsonNode answer(String family, LearningTask task, String... labels) throws IOException {
        Path data = Files.writeString(
                folder.resolve("t.csv"),
                "text,y\n"
                        + "bad,%s\nbad,%s\ngood,%s\ngood,%s\n"
                                .formatted((Object[]) labels)
                                .repeat(family.equals("trees") ? 64 : 4));
        boolean text = family.equals("bert");
        var options = new ReadOptions(
                Optional.of("y"),
                Optional.of("text").filter(name -> text),
                Optional.of(task),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        String name = text ? LocalModels.tinyEncoder(folder.resolve("base")).toString() : family;
        try (var importer = new DataImporter(options, note -> {})) {
            var initial = new InitialModel(
                    new ModelDesigner.Choice(Optional.of(name), 0, Optional.empty(), 1, List.of()),
                    TextUse.ALONE,
                    note -> {});
            DataAnalysis analysis = initial.analyze(importer, data);
            EncodedExamples examples = importer.whole(analysis);
            SavedModel start = initial.create(analysis, examples, 40_000);
            var plan = new TrainingPlan(
                    start.manifest(), 1, 200, examples.count(), family.equals("mlp") ? 10_000 : 200_000, 200);
            float[] trained = start.open(1)
                    .advance(plan, TrainingPoint.start(start.parameters().toArray()), examples)
                    .end()
                    .parameters();
            ModelFolder.write(
                    folder.resolve("model"),
                    new SavedModel(start.manifest(), start.frozen(), start.preprocessing(), Parameters.of(trained)),
                    LocalModels.CARD);
        }
        try (var server = ServerUnderTest.start(folder.resolve("model"))) {
            return server.answer("/predict", ROWS);
        }
    }

    @ParameterizedTest
    @CsvSource({"trees, COUNT, 0", "trees, AMOUNT, 0", "trees, AMOUNT, 1", "mlp, COUNT, 0", "bert, AMOUNT, 1"})
    void predictionsAreTheMeansOfSmallAndLargeLabelsAlike(String family, LearningTask task, int least)
            throws IOException {
        List<JsonNode> values =
                answer(family, task, "" + least, "" + (10 - least), "20", "180").findValues("value");

        assertThat(values.get(0).asDouble()).isCloseTo(5, within(0.25));
        assertThat(values.get(1).asDouble()).isCloseTo(100, within(5.0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"trees", "mlp", "bert"})
    void aRowGetsSeveralTagsOrNone(String family) throws IOException {
        assertThat(answer(family, LearningTask.TAGS, "bug;login", "login;bug", "", "")
                        .findValues("tags"))
                .hasToString("[[\"bug\",\"login\"], []]");
    }
}
