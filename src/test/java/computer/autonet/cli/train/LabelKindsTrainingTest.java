package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole trainings on counts, amounts and tags. */
@Tag("models")
@Tag("computing")
class LabelKindsTrainingTest {
    @TempDir
    Path folder;

    private Path table(String task, int rows) throws IOException {
        var random = new Random(rows);
        var text = new StringBuilder("a,b,shop,w,y\n");
        for (int row = 0; row < rows; row++) {
            double a = random.nextGaussian();
            double b = random.nextGaussian();
            double mean = Math.exp(1.2 * a + 0.8 * b);
            Object label = switch (task) {
                case "count" ->
                    random.doubles(400).filter(draw -> draw < mean / 1_000).count();
                case "amount" -> 400 * mean * Math.exp(0.3 * random.nextGaussian());
                default -> (a > 0 ? "bug;" : "") + (b > 0 ? "login;" : "") + (a + b > 1 ? "billing" : "");
            };
            text.append(a + "," + b + ",s" + random.nextInt(300) + "," + (1 + row % 2) + "," + label + "\n");
        }
        return Files.writeString(folder.resolve(rows + ".csv"), text);
    }

    /** DATA-42. No word of the test set occurs in training. */
    @Test
    void autoLearnsChineseWithAnEncoderThatCarriesOverToOtherLanguages() throws Exception {
        List<String> good = List.of("质量很好", "非常满意", "送货很快", "味道不错", "值得推荐");
        List<String> bad = List.of("质量太差", "非常失望", "送货太慢", "很难吃", "浪费钱");
        Path data = Files.writeString(
                folder.resolve("zh.csv"),
                IntStream.range(0, 25)
                        .mapToObj(i -> good.get(i / 5) + good.get(i % 5) + ",good\n" + bad.get(i / 5) + bad.get(i % 5)
                                + ",bad\n")
                        .collect(Collectors.joining("", "text,y\n", "")));
        Path test = Files.writeString(
                folder.resolve("test.csv"), "text,y\n我喜欢,good\n糟糕透了,bad\nSehr gut,good\nУжасно,bad\n");
        JsonNode result = new TrainRuns(folder)
                .trainForked(
                        "model",
                        data,
                        "--label=y",
                        "--text=text",
                        "--model=auto",
                        "--test",
                        test,
                        "--rounds=1",
                        "--solvers=1");

        assertThat(result.at("/metrics/accuracy").asDouble()).isEqualTo(1);
        assertThat(result.toString()).doesNotContain("unknown to the encoder", "letter by letter");
        assertThat(folder.resolve("model").resolve(ModelStatement.FILE))
                .content()
                .contains(PretrainedModel.MULTILINGUAL);
    }

    @ParameterizedTest
    @CsvSource({
        "count, --model=trees",
        "amount, --model=trees",
        "amount, --ignore=shop",
        "tags, --model=trees",
        "tags, --ignore=shop"
    })
    void aModelBeatsItsBaselineAndIsReproduced(String task, String flag) throws IOException {
        var runs = new TrainRuns(folder);
        Path data = table(task, 2_000);
        Path test = table(task, 500);
        JsonNode metrics = runs.train(
                        "model",
                        data,
                        "--label=y",
                        "--task",
                        task,
                        flag,
                        "--weight=w",
                        "--test",
                        test,
                        "--rounds=2",
                        "--solvers=1",
                        "--steps=60")
                .get("metrics");
        JsonNode predicted = LocalModels.predict(folder.resolve("model"), test).get("predictions");

        if (task.equals("tags")) {
            assertThat(metrics.get("f1").asDouble()).isGreaterThan(0.9);
            assertThat(metrics.get("baselineF1").asDouble()).isBetween(0.3, 0.6);
            assertThat(predicted.findValues("tags")).extracting(JsonNode::size).contains(0, 1, 2, 3);
        } else {
            assertThat(metrics.get("deviance").asDouble())
                    .isLessThan(metrics.get("baselineDeviance").asDouble() / 2);
            assertThat(predicted.findValues("value")).hasSize(500).allMatch(value -> value.asDouble() > 0);
        }
        runs.assertReproduced("model", data, "--test", test);
    }
}
