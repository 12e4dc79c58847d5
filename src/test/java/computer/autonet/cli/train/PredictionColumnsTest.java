package computer.autonet.cli.train;

import static computer.autonet.testkit.LocalModels.predict;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.SampleFiles;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code predict --keep} and {@code --probabilities}. */
class PredictionColumnsTest {
    private static final List<String> IDS = List.of(
            "007",
            "1.50",
            "12345678901234567890",
            "NA",
            "",
            " padded ",
            "cafe\u0301",
            "a, \"b\"\nc",
            "+1 (555) 0100",
            "@bob hi!");

    @TempDir
    static Path model;

    @TempDir
    Path temp;

    @BeforeAll
    static void train() throws IOException {
        Path data = Files.writeString(model.resolve("t.csv"), "x,y\n" + "0,no\n1,\"yes, sure\"\n".repeat(8));
        ModelFolder.write(
                model, LocalModels.train(data, ReadOptions.labelled("y"), Optional.empty()), LocalModels.CARD);
    }

    private Path input(String content) throws IOException {
        return Files.writeString(temp.resolve("input"), content);
    }

    private Path out() {
        return temp.resolve("out.csv");
    }

    private static String printed(Path data, String keep) {
        var text = new StringWriter();
        new CommandLine(new PredictCommand())
                .setOut(new PrintWriter(text))
                .execute(model.toString(), data.toString(), "--keep=" + keep, "--probabilities");
        return text.toString();
    }

    private List<CSVRecord> written() throws IOException {
        try (var parser = CSVParser.parse(
                out(), UTF_8, CSVFormat.RFC4180.builder().setHeader().get())) {
            return parser.getRecords();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "xlsx", "parquet"})
    void keptCellsAreCopiedUnchanged(String format) throws IOException {
        List<List<Object>> rows = new ArrayList<>(List.of(List.of("Order ID", "x")));
        IDS.forEach(id -> rows.add(List.of(id, "1")));
        Path data = Files.write(
                temp.resolve("input"),
                switch (format) {
                    case "xlsx" -> SampleFiles.xlsx(rows);
                    case "parquet" -> SampleFiles.parquet(rows);
                    case "json" ->
                        new ObjectMapper()
                                .writeValueAsBytes(IDS.stream()
                                        .map(id -> Map.of("Order ID", id, "x", 1))
                                        .toList());
                    default ->
                        rows.stream()
                                .map(row -> CSVFormat.RFC4180.format(row.toArray()))
                                .collect(Collectors.joining("\n"))
                                .getBytes(UTF_8);
                });
        assertThat(predict(model, data, "--keep=order_id").findValuesAsText("Order ID"))
                .isEqualTo(IDS);
        predict(model, data, "--keep=order_id", "--out", out());
        assertThat(written()).map(row -> row.get("Order ID")).isEqualTo(IDS);
    }

    @Test
    void keptCellsStayWithTheirRowsAcrossBatchesAndBlankLines() throws IOException {
        Path data = input(IntStream.range(0, 1_100)
                .mapToObj(i -> i + "," + i % 2)
                .collect(Collectors.joining("\n\n", "id,x\n", "")));
        predict(model, data, "--keep=id", "--out", out());
        assertThat(written()).hasSize(1_100).allMatch(row -> row.get("id").equals(row.get("input")));
    }

    @Test
    void theFileHasEveryProbabilityInFull() throws IOException {
        Path data = input("x\n0\n");
        JsonNode expected = predict(model, data).at("/predictions/0/probabilities");
        predict(model, data, "--probabilities", "--out", out());
        assertThat(Float.valueOf(written().get(0).get("probability_no")))
                .isEqualTo(expected.get(0).floatValue());
        assertThat(Float.valueOf(written().get(0).get("probability_yes, sure")))
                .isEqualTo(expected.get(1).floatValue());
    }

    @Test
    void aKeptColumnNeverReplacesAnother() throws IOException {
        Path data = input("x,class,input_class,truth,probability_no\n0,a,b,c,d\n");
        String keep = "--keep=class,input_class,truth,probability_no,CLASS";
        assertThat(predict(model, data, keep, "--probabilities", "--out", out()).get("warnings"))
                .hasSize(3);
        assertThat(written().get(0).toMap())
                .hasSize(11)
                .containsAllEntriesOf(Map.of(
                        "class",
                        "no",
                        "input_input_class",
                        "a",
                        "input_class",
                        "b",
                        "input_truth",
                        "c",
                        "input_probability_no",
                        "d"));
        JsonNode row = predict(model, data, keep).at("/predictions/0");
        assertThat(row.get("class").asText()).isEqualTo("no");
        assertThat(row.at("/kept/class").asText()).isEqualTo("a");
    }

    @Test
    void aNameMayBeEmptyOrContainAComma() throws IOException {
        assertThat(predict(model, input(",\"a,b\",x\n4,5,0\n"), "--keep=a,b", "--keep", "")
                        .at("/predictions/0/kept"))
                .hasToString("{\"a,b\":\"5\",\"\":\"4\"}");
    }

    @Test
    void keptCellsStayTextInASpreadsheetAndATerminal() throws IOException {
        Path data = input("x,id\n0,=SUM(1)\n0,-a|b!c\n0,a\u202eb\n");
        assertThat(predict(model, data, "--keep=id", "--out", out())
                        .get("warnings")
                        .toString())
                .contains("2 kept cells");
        assertThat(written()).map(row -> row.get("id")).startsWith("'=SUM(1)", "'-a|b!c");
        assertThat(printed(data, "id"))
                .contains("probability  probability_no  probability_yes, sure  id\n", " =SUM(1)\n", "a\\u202eb");
    }

    @Test
    void aColumnNameStaysTextInATerminal() throws IOException {
        String name = "a\u001b[2Jb";
        assertThat(printed(input("x," + name + "\n0,1\n"), name))
                .contains("a\\u001b[2Jb\n")
                .doesNotContain(name);
    }

    @Test
    void oneLongKeptCellCannotInflateThePrintedTable() throws IOException {
        Path data = input("x,id\n0," + "a".repeat(30_000) + "\n" + "0,b\n".repeat(700));
        var command = CommandLine.populateCommand(new PredictCommand(), model.toString(), data.toString(), "--keep=id");
        assertThatThrownBy(command::call).hasMessageContainingAll("cannot be printed", "--out");
        assertThat(predict(model, data, "--keep=id").get("predictions")).hasSize(701);
    }

    @Test
    void badRequestsAreRefusedAndWriteNothing() throws IOException {
        assertThatThrownBy(() -> predict(model, input("x,id\n0,1\n"), "--keep=key", "--out", out()))
                .hasMessageContainingAll("INPUT_INVALID", "no column 'key'", "'id'");
        assertThat(out()).doesNotExist();
        assertThatThrownBy(() -> predict(model, "--prompt=a", "--keep=id")).hasMessageContaining("--keep");
    }
}
