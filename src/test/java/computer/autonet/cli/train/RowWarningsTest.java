package computer.autonet.cli.train;

import static computer.autonet.testkit.LocalModels.predict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Prediction;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows that the model does not read as they are get a warning in the result, or the file is refused. */
class RowWarningsTest {
    private static final String HEADER = "length,kind,day,spare";

    @TempDir
    static Path temp;

    private static Path model;
    private static Path training;

    /** The training data lacks one length, and the spare value in most rows. */
    @BeforeAll
    static void train() throws IOException {
        training = table(
                "t.csv",
                HEADER + ",y",
                300,
                row -> (row == 7 ? "" : 40 + row % 11) + ",k" + row % 3 + ","
                        + LocalDate.of(2022, 1, 1).plusDays(row * 7L % 300) + "," + (row % 4 == 0 ? row % 13 : "") + ","
                        + (row % 11 > 5 ? "long" : "short"));
        new TrainRuns(temp).train("model", training, "--label=y", "--model=trees", "--rounds=1", "--solvers=1");
        model = temp.resolve("model");
    }

    private static Path table(String name, String header, int rows, IntFunction<String> row) throws IOException {
        return Files.writeString(
                temp.resolve(name),
                IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n", header + "\n", "\n")));
    }

    private static Path repeated(int rows, String row) throws IOException {
        return table("in.csv", HEADER, rows, any -> row);
    }

    private static List<String> warnings(Path folder, Path input, Object... flags) throws IOException {
        return predict((Object[]) TrainRuns.words(folder, input, List.of(flags)))
                .get("predictions")
                .valueStream()
                .map(row -> row.path("warning").asText())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                ",k1,2022-03-01,4|'length' is empty|column 'length' is missing",
                "44,other,2022-03-01,4|'kind' has categories|column 'kind' has a category that the model does not know",
                "4.4,k1,2022-03-01,4|'length' lies far outside|column 'length' lies outside the training data"
            })
    void batch11AColumnThatIsUnusableInALongFileIsRefusedAndOtherwiseWarnedOfInEachRow(
            String row, String refusal, String warning) throws IOException {
        Path out = temp.resolve("refused.csv");
        Path input = repeated(50, row);

        assertThatThrownBy(() -> predict(model, input, "--out", out))
                .hasMessageContainingAll("INPUT_INVALID", refusal, "50 of 50", "--keep-going");
        assertThat(out).doesNotExist();
        assertThat(warnings(model, input, "--keep-going")).hasSize(50).containsOnly(warning);
        assertThat(warnings(model, repeated(49, row))).hasSize(49).containsOnly(warning);
        assertThat(warnings(model, repeated(1, row))).containsExactly(warning);
    }

    @Test
    void batch11LaterDatesAndAColumnThatWasUsuallyEmptyAreAnswered() throws IOException {
        assertThat(warnings(model, repeated(60, "44,k1,2031-03-01,4")))
                .containsOnly("column 'day' lies outside the training data");
        assertThat(warnings(model, repeated(20, "44,k1,2022-03-01,"))).containsOnly("");
        assertThat(warnings(model, repeated(60, "44,k1,2022-03-01,"))).hasSize(60);
    }

    @Test
    void batch11EveryFormatHasTheWarningInItsRowOrIsRefused() throws IOException {
        Path input = table(
                "in.csv", HEADER + ",warning", 3, row -> "44," + (row == 2 ? "other" : "k1") + ",2022-03-01,4,own");
        String warning = "column 'kind' has a category that the model does not know";
        for (String name : List.of("out.csv", "out.jsonl")) {
            predict(model, input, "--keep=warning", "--out", temp.resolve(name));
            assertThat(Files.readAllLines(temp.resolve(name)))
                    .filteredOn(line -> line.contains(warning))
                    .singleElement()
                    .asString()
                    .containsPattern("^(2,4,|\\{\"input\":2,)");
        }
        assertThat(Files.readAllLines(temp.resolve("out.csv")).get(0)).endsWith(",truth,warning,input_warning");
        assertThatThrownBy(() -> predict(model, input, "--probabilities", "--out", temp.resolve("out.npy")))
                .hasMessageContaining("cannot hold the warnings");
        assertThat(temp.resolve("out.npy")).doesNotExist();
    }

    @Test
    void batch11TheTrainingFileGetsNoColumnForWarnings() throws IOException {
        predict(model, training, "--out", temp.resolve("clean.csv"));

        assertThat(Files.readAllLines(temp.resolve("clean.csv")).get(0))
                .isEqualTo("input,line,class,probability,truth");
    }

    @Test
    void batch11AModelWithoutStatisticsStillNoticesAnotherUnit() throws IOException {
        Path bare = temp.resolve("bare");
        ModelFolder.write(bare, ModelFolder.read(model), LocalModels.CARD);

        assertThat(warnings(bare, training)).containsOnly("");
        assertThatThrownBy(() -> predict(bare, repeated(50, "4.4,k1,2022-03-01,4")))
                .hasMessageContaining("'length' lies far outside");
        assertThat(warnings(bare, repeated(50, ",k1,2022-03-01,4"))).containsOnly("column 'length' is missing");
    }

    @Test
    void batch11AJavaProgramGetsTheSameRefusalAndWarnings() {
        List<Map<String, ?>> rows = IntStream.range(0, 50)
                .<Map<String, ?>>mapToObj(row -> Map.of("length", 4.4, "kind", "k1", "day", "2022-03-01", "spare", 4))
                .toList();
        List<Prediction> results = new ArrayList<>();
        try (Model loaded = Model.load(model)) {
            assertThatThrownBy(() -> loaded.predict(rows)).hasMessageContaining("'length' lies far outside");
            loaded.predict(rows, PredictOptions.defaults().keepGoing(true), event -> {}, results::add);
        }

        assertThat(results)
                .hasSize(50)
                .map(Prediction::warning)
                .containsOnly(Optional.of("column 'length' lies outside the training data"));
    }

    @Test
    void batch11ATrainedTextModelWarnsOfCutAndEmptyTexts() throws IOException {
        Path reviews = Files.writeString(temp.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        Path folder = temp.resolve("texts");
        ModelFolder.write(
                folder,
                LocalModels.train(
                        reviews, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(temp.resolve("bert")))),
                LocalModels.CARD);
        Path input =
                Files.writeString(temp.resolve("texts.csv"), "id,text\n1,good\n2," + "bad ".repeat(600) + "\n3,\n");

        assertThat(warnings(folder, input))
                .isEqualTo(warnings(folder, input, "--keep-going"))
                .satisfiesExactly(
                        whole -> assertThat(whole).isEmpty(),
                        cut -> assertThat(cut).startsWith("the text is cut to "),
                        empty -> assertThat(empty).isEqualTo("the text is empty"));
    }
}
