package computer.autonet.cli.train;

import static computer.autonet.testkit.LocalModels.predict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.EarlierRefit;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code predict --explain}, {@code --interval} and {@code --threshold} on folders that {@code train} wrote. */
class PredictionDetailsTest {
    @TempDir
    Path temp;

    private Path data() {
        return temp.resolve("t.csv");
    }

    /** The label is a function of x, from 0 to 10, plus noise. */
    private Path train(Function<Double, Object> label, Object... flags) throws IOException {
        var random = new Random(1);
        var table = new StringBuilder("x,day,kind,y\n");
        for (int row = 0; row < 300; row++) {
            double x = random.nextInt(1_000) / 100.0;
            table.append(x + "," + LocalDate.ofEpochDay(19_000L + random.nextInt(400)) + ",k" + random.nextInt(3) + ","
                    + label.apply(x + random.nextGaussian()) + "\n");
        }
        Files.writeString(data(), table);
        new TrainRuns(temp)
                .train("model", data(), "--label=y", "--model=trees", "--rounds=1", "--solvers=1", List.of(flags));
        return temp.resolve("model");
    }

    private List<String> csv(Path model, Object... flags) throws IOException {
        predict((Object[]) TrainRuns.words(model, data(), "--out", temp.resolve("out.csv"), List.of(flags)));
        return Files.readAllLines(temp.resolve("out.csv"));
    }

    private static double sum(JsonNode score) {
        return score.get("base").asDouble()
                + score.get("contributions")
                        .valueStream()
                        .mapToDouble(JsonNode::asDouble)
                        .sum();
    }

    private static void assertLogOdds(JsonNode score, JsonNode probability) {
        assertThat(1 / (1 + Math.exp(-sum(score)))).isCloseTo(probability.asDouble(), within(1e-5));
    }

    @Test
    void aRegressionIsExplainedInItsUnitWithARangeAndAWarningForDistantRows() throws IOException {
        Path model = train(x -> 1_000_000_000_000L + Math.round(100 * x));
        JsonNode result = predict(model, data(), "--explain", "--interval=80");
        assertThat(result.get("predictions"))
                .hasSize(300)
                .allSatisfy(row -> assertThat(row.get("value").asDouble())
                        .isCloseTo(sum(row), within(0.01))
                        .isStrictlyBetween(
                                row.get("low").asDouble(), row.get("high").asDouble()));
        assertThat(result.get("coverage").asDouble()).isBetween(0.7, 0.95);
        assertThat(result.has("warnings")).isFalse();
        assertThat(csv(model).get(0)).isEqualTo("input,line,value,truth");
        assertThat(csv(model, "--explain", "--interval=80", "--keep=x"))
                .startsWith("input,line,value,truth,low,high,base,contribution_day,contribution_x,contribution_kind,x")
                .noneMatch(line -> line.contains("'"));

        List<String> rows = new ArrayList<>(Files.readAllLines(data()));
        rows.add(1, "too,many,cells,in,this,row");
        rows.add(100, "short");
        List<String> clean = csv(model, "--explain", "--interval=80");
        Path out = temp.resolve("mixed.csv");
        Path mixed = Files.write(temp.resolve("bad.csv"), rows);
        assertThat(predict(model, mixed, "--explain", "--interval=80", "--keep-going", "--out", out)
                        .get("failed")
                        .asInt())
                .isEqualTo(2);
        List<String> written = Files.readAllLines(out);
        assertThat(written.get(0)).isEqualTo(clean.get(0) + ",error");
        assertThat(written.get(1)).startsWith("0,2" + ",".repeat(9)).contains("INPUT_INVALID");
        assertThat(written.stream().skip(1).filter(line -> line.endsWith(",")).map(line -> line.split(",", 3)[2]))
                .as("bad rows change no other row's details")
                .containsExactlyElementsOf(clean.stream()
                        .skip(1)
                        .map(line -> line.split(",", 3)[2] + ",")
                        .toList());

        Path distant = Files.writeString(temp.resolve("new.csv"), "x,day,kind\n50,2022-05-01,k1\n5,2030-01-01,k1\n");
        assertThat(predict(model, distant).get("warnings").toString())
                .contains("far outside", "'x' (1 of 2 rows, first at line 2)", "'day' (1 of 2 rows, first at line 3)");
        assertThatThrownBy(() -> predict(model, data(), "--interval=0.9")).hasMessageContaining("such as 90");
        assertThatThrownBy(() -> predict(model, data(), "--threshold=0.3")).hasMessageContaining("two classes");

        byte[] statistics = Files.readAllBytes(model.resolve(ModelStatistics.FILE));
        assertThat(ModelStatistics.parse(statistics, LocalModels.trees(data(), "kind")))
                .isEmpty();
        assertThatThrownBy(() -> ModelStatistics.parse(Arrays.copyOf(statistics, 200), ModelFolder.read(model)))
                .hasMessageContaining("MODEL_MALFORMED");
    }

    @Test
    void aThresholdDecidesForEitherClassAndAClassIsNoFormula() throws IOException {
        Path model = train(x -> x > 5 ? "=1+1" : "plain");
        JsonNode result = predict(model, data(), "--explain", "--threshold=plain=0.3");
        assertThat(result.get("threshold").asText()).isEqualTo("plain=0.3");
        assertThat(result.get("predictions"))
                .allSatisfy(row -> {
                    assertLogOdds(row, row.at("/probabilities/1"));
                    assertThat(row.get("explained").asText()).isEqualTo("plain");
                    assertThat(row.get("class").asText())
                            .isEqualTo(row.at("/probabilities/1").asDouble() >= 0.3 ? "plain" : "=1+1");
                })
                .anyMatch(row -> row.get("probability").asDouble() < 0.5);
        assertThat(csv(model, "--threshold", "=1+1=0", "--keep=y").stream().skip(1))
                .allMatch(line -> line.matches("\\d+,\\d+,'=1\\+1,.*") && !line.contains(",="));
        for (String flag : List.of(
                "--threshold=30", "--threshold=NaN", "--threshold=0,3", "--threshold=other=0.3", "--interval=90")) {
            assertThatThrownBy(() -> predict(model, data(), flag)).hasMessageContaining("OPTIONS_INVALID");
        }
    }

    private List<String> flagged(Path folder, PredictOptions options) {
        List<String> classes = new ArrayList<>();
        try (Model model = Model.load(folder)) {
            model.predict(data(), options, event -> {}, row -> classes.add(row.label()));
        }
        return classes;
    }

    @Test
    void theAdviceNamesTheRareClassAndABareThresholdIsRefused() throws IOException {
        Path model = train(x -> x > 9.5 ? "fraud" : "legit");
        assertThat(model.resolve("README.md")).content().contains("predict --threshold fraud=P");
        assertThatThrownBy(() -> flagged(model, PredictOptions.defaults().threshold(0.2)))
                .hasMessageContainingAll("OPTIONS_INVALID", "'fraud'", "'legit'", "--threshold CLASS=0.2");
        assertThat(flagged(model, PredictOptions.defaults().threshold("fraud", 0.2)))
                .contains("fraud");
    }

    @Test
    @Tag("models")
    void theSumsOfSeveralClassesGiveTheirProbabilities() throws IOException {
        Path model = train(x -> x < 3 ? "a" : x < 7 ? "b" : "c");
        assertThat(predict(model, data(), "--explain").get("predictions"))
                .hasSize(300)
                .allSatisfy(row -> {
                    double total = row.get("explanations")
                            .valueStream()
                            .mapToDouble(each -> Math.exp(sum(each)))
                            .sum();
                    assertThat(row.get("explained")).isEqualTo(row.get("class"));
                    assertThat(Math.exp(sum(row)) / total)
                            .isCloseTo(row.get("probability").asDouble(), within(1e-4));
                });
    }

    @Test
    @Tag("models")
    void aRefittedCountIsExplainedOnTheLogScaleAndItsRangeIsNotNegative() throws IOException {
        Path model = train(x -> Math.max(0, Math.round(x - 4)), "--task=count", "--refit");
        assertThat(predict(model, data(), "--explain", "--interval=90").get("predictions"))
                .hasSize(300)
                .allSatisfy(row -> {
                    assertThat(Math.exp(sum(row))).isCloseTo(row.get("value").asDouble(), within(1e-4));
                    assertThat(row.get("low").asDouble()).isNotNegative();
                });
        assertThat(EarlierRefit.isRecordedIn(model)).isFalse();
        new TrainRuns(temp).assertReproduced("model", data());
    }

    @Test
    @Tag("models")
    void eachTagHasItsOwnDecisionAndExplanation() throws IOException {
        Path model = train(x -> x < 3 ? "a" : x < 7 ? "a;b" : "b", "--task=tags");
        assertThat(predict(model, data()).get("f1").asDouble()).isGreaterThan(0.85);
        assertThat(csv(model).get(0)).isEqualTo("input,line,tags,truth");
        assertThat(predict(model, data(), "--explain", "--threshold=0").get("predictions"))
                .hasSize(300)
                .allSatisfy(row -> {
                    assertThat(row.get("tags")).hasSize(2);
                    assertLogOdds(row.at("/explanations/0"), row.at("/probabilities/0"));
                });
    }

    @Test
    void aModelThatCannotAnswerSaysWhy() throws IOException {
        Path penguins = LocalModels.PENGUINS;
        ModelFolder.write(temp, LocalModels.trees(penguins, "body_mass_g"), LocalModels.CARD);
        for (String flag : List.of("--explain", "--interval=90")) {
            assertThatThrownBy(() -> predict(temp, penguins, flag))
                    .hasMessageContainingAll("MODEL_UNSUPPORTED", ModelStatistics.FILE, "run train");
        }
        ModelFolder.write(
                temp, LocalModels.train(penguins, ReadOptions.labelled("sex"), Optional.empty()), LocalModels.CARD);
        assertThatThrownBy(() -> predict(temp, penguins, "--explain")).hasMessageContaining("--model trees");
        assertThatThrownBy(() -> predict(temp, "--prompt=a", "--explain")).hasMessageContaining("prompt");
    }
}
