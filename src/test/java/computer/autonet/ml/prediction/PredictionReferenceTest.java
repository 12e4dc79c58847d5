package computer.autonet.ml.prediction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Explanation;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Explanations beside the shap package's, and intervals on real data. */
@Tag("models")
@Tag("computing")
class PredictionReferenceTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"species", "sex", "body_mass_g"})
    void contributionsEqualThoseOfTheShapPackage(String label) throws Exception {
        var runs = new TrainRuns(temp);
        runs.train("model", TrainRuns.PENGUINS, "--label", label, "--model=trees", "--rounds=1");
        Path folder = temp.resolve("model");
        // The fourth penguin has no measurements.
        Path input = runs.penguins("new.csv", row -> row % 20 == 4);
        SavedModel saved = ModelFolder.read(folder);
        JsonNode expected = JsonMappers.JSON.readTree(PythonPeer.run(
                Path.of("src/test/python/shap_reference.py"),
                folder.toString(),
                encoded(saved, input).toString()));
        List<String> sources = Preprocessing.from(saved.preprocessing())
                .input()
                .tablePart()
                .orElseThrow()
                .sources();
        var unit = saved.manifest().schema().target() instanceof ExampleSchema.Regression target
                ? target
                : new ExampleSchema.Regression(0, 1);
        List<Explanation> found = new ArrayList<>();
        Model.load(folder)
                .predict(
                        input,
                        PredictOptions.defaults().explain(true),
                        event -> {},
                        row -> found.addAll(row.explanations()));

        assertThat(found)
                .isNotEmpty()
                .zipSatisfy(
                        expected.valueStream().flatMap(JsonNode::valueStream).toList(), (ours, theirs) -> {
                            assertThat(ours.base())
                                    .isCloseTo(
                                            unit.value(
                                                    theirs.get(sources.size()).asDouble()),
                                            within(1e-9));
                            for (String column : sources) {
                                double sum = IntStream.range(0, sources.size())
                                        .filter(i -> sources.get(i).equals(column))
                                        .mapToDouble(i -> theirs.get(i).asDouble())
                                        .sum();
                                assertThat(ours.contributions().get(column))
                                        .isCloseTo(sum * unit.scale(), within(1e-9));
                            }
                        });
    }

    private Path encoded(SavedModel model, Path input) throws IOException {
        var features = (ExampleSchema.Features) model.manifest().schema().input();
        List<Object> rows = new ArrayList<>();
        ModelFiles.installed()
                .readInputs(
                        ModelFiles.InputFile.of(input),
                        model.preprocessing(),
                        line -> {},
                        batch -> IntStream.range(0, batch.inputs().count())
                                .forEach(row -> rows.add(Map.of(
                                        "numbers",
                                                IntStream.range(0, features.numeric())
                                                        .mapToDouble(i ->
                                                                batch.inputs().numeric(row, i))
                                                        .toArray(),
                                        "codes",
                                                IntStream.range(
                                                                0,
                                                                features.categories()
                                                                        .size())
                                                        .map(i -> batch.inputs().category(row, i))
                                                        .toArray()))));
        return Files.write(temp.resolve("rows.json"), JsonMappers.JSON.writeValueAsBytes(rows));
    }

    @Test
    void theIntervalCoversCheapAndExpensiveDiamonds() throws IOException {
        new TrainRuns(temp)
                .train("model", TestData.require("data/tables/diamonds/train.csv.gz"), "--label=price", "--model=auto");
        JsonNode result = LocalModels.predict(
                temp.resolve("model"), TestData.require("data/tables/diamonds/test.csv.gz"), "--interval=90");
        List<JsonNode> rows = result.get("predictions")
                .valueStream()
                .sorted(Comparator.comparingDouble(row -> row.get("value").asDouble()))
                .toList();
        double[] widths = new double[4];
        for (int quarter = 0; quarter < 4; quarter++) {
            List<JsonNode> part = rows.subList(quarter * rows.size() / 4, (quarter + 1) * rows.size() / 4);
            double covered = (double) part.stream()
                            .filter(row -> row.get("low").asDouble()
                                            <= row.get("truth").asDouble()
                                    && row.get("truth").asDouble()
                                            <= row.get("high").asDouble())
                            .count()
                    / part.size();
            widths[quarter] = part.stream()
                            .mapToDouble(row ->
                                    row.get("high").asDouble() - row.get("low").asDouble())
                            .sum()
                    / part.size();
            System.out.println(
                    "quarter " + (quarter + 1) + ": coverage " + covered + ", mean width " + widths[quarter]);
            assertThat(covered).isGreaterThanOrEqualTo(0.8);
        }
        assertThat(result.get("coverage").asDouble()).isBetween(0.87, 0.93);
        assertThat(widths[0]).isLessThan(widths[3] / 3);
    }

    @ParameterizedTest
    @CsvSource({
        "diamonds,price",
        "flights,late",
        "hotel,avg_price_per_room",
        "hpc,class",
        "lending,Class",
        "sacramento,price"
    })
    void aRandomTestSetGetsNoWarning(String table, String label) throws IOException {
        new TrainRuns(temp)
                .train(
                        "model",
                        TestData.require("data/tables/" + table + "/train.csv.gz"),
                        "--label",
                        label,
                        "--model=trees",
                        "--rounds=1",
                        "--steps=1");
        assertThat(temp.resolve("model").resolve(ModelStatistics.FILE))
                .content()
                .contains("below");
        assertThat(LocalModels.predict(temp.resolve("model"), TestData.require("data/tables/" + table + "/test.csv.gz"))
                        .path("warnings")
                        .toString())
                .doesNotContain("far outside");
    }
}
