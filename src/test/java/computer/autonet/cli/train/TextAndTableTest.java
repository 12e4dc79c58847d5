package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.TextUse;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One model of a text and the other columns. The label is their exclusive or, so neither says anything alone. */
class TextAndTableTest {
    @TempDir
    Path folder;

    private Path reviews(String name, int rows) throws IOException {
        var random = new SplittableRandom(rows);
        var csv = new StringBuilder("id,text,price,shop,y\n");
        for (int i = 0; i < rows; i++) {
            boolean good = random.nextBoolean();
            boolean cheap = random.nextBoolean();
            String text = List.of("", "very ", "it was ").get(random.nextInt(3)) + (good ? "good" : "bad");
            double price = (cheap ? 10 : 30) + random.nextDouble(10);
            csv.append(i + "," + text + "," + price + "," + (random.nextBoolean() ? "north" : "south") + ","
                    + (good == cheap ? "surprise" : "expected") + "\n");
        }
        return Files.writeString(folder.resolve(name), csv);
    }

    private Path train(Path data, TextUse use) throws IOException {
        String encoder = LocalModels.tinyEncoder(folder.resolve("encoder")).toString();
        var builder = new InitialModel(
                new ModelDesigner.Choice(Optional.of(encoder), 0, Optional.empty(), 1, List.of()), use, line -> {});
        try (var importer = new DataImporter(LocalModels.TEXT, note -> {})) {
            DataAnalysis analysis = builder.analyze(importer, data);
            EncodedExamples examples =
                    EncodedExamples.parse(importer.whole(analysis).toBytes());
            // The L2 penalty falls with the example count. That of 200 rows outweighs a random encoder's weak signal.
            SavedModel start = builder.create(analysis, examples, 1_000_000);
            float[] trained = start.open(1)
                    .advance(
                            new TrainingPlan(start.manifest(), 1, 500, 16, 7_000, 500),
                            TrainingPoint.start(start.parameters().toArray()),
                            examples)
                    .end()
                    .parameters();
            Path out = folder.resolve(use.name());
            ModelFolder.write(
                    out,
                    new SavedModel(start.manifest(), start.frozen(), start.preprocessing(), Parameters.of(trained)),
                    LocalModels.CARD);
            return out;
        }
    }

    private double accuracy(Path model) throws IOException {
        Path test = reviews("test.csv", 100);
        List<String> rows = Files.readAllLines(test);
        List<String> predicted =
                LocalModels.predict(model, test).get("predictions").findValuesAsText("class");
        return IntStream.range(0, 100)
                        .filter(i -> rows.get(i + 1).endsWith(predicted.get(i)))
                        .count()
                / 100.0;
    }

    @Test
    void theModelFolderPredictsWhatTheTextAloneCannot() throws IOException {
        Path data = Files.writeString(reviews("train.csv", 200), "200,,,north,expected\n", StandardOpenOption.APPEND);
        Path model = train(data, TextUse.WITH_COLUMNS);

        assertThat(accuracy(model)).isGreaterThan(0.95);
        assertThat(accuracy(train(data, TextUse.ALONE))).isLessThan(0.7);
        assertThat(predict(model, "{\"shop\": \"north\", \"price\": 12}"))
                .isEqualTo(predict(model, "price,text,shop\n12,,north\n"));
        assertThatThrownBy(() -> predict(model, "text,shop\ngood,north\n")).hasMessageContaining("price");
    }

    private List<JsonNode> predict(Path model, String table) throws IOException {
        return LocalModels.predict(model, Files.writeString(folder.resolve("new"), table))
                .findValues("probabilities");
    }

    @ParameterizedTest
    @CsvSource({"0, classification", "1990, regression"})
    void manyWholeLabelsAreClassesOnlyIfTheyAreNumberedAndAnIdentifierIsNoColumn(int first, String task)
            throws IOException {
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        Path data = Files.writeString(
                folder.resolve("t.csv"),
                IntStream.range(0, 90)
                        .mapToObj(i -> i + ",good," + (first + i % 30))
                        .collect(Collectors.joining("\n", "id,text,y\n", "\n")));
        try (var importer = new DataImporter(LocalModels.TEXT, note -> {})) {
            DataAnalysis analysis = importer.analyze(data, () -> encoder, TextUse.WITH_COLUMNS);

            assertThat(analysis.task()).isEqualTo(task);
            assertThat(analysis.schema().input()).isInstanceOf(ExampleSchema.Tokens.class);
        }
    }

    @Test
    @Tag("models")
    void autoTrainsItOnTheNetworkWithThePretrainedEncoder() throws IOException {
        JsonNode result = new TrainRuns(folder)
                .train("model", reviews("train.csv", 300), "--label=y", "--text=text", "--model=auto");

        assertThat(accuracy(folder.resolve("model"))).isGreaterThan(0.95);
        assertThat(Main.run("verify", result.get("export").asText())).isZero();
    }
}
