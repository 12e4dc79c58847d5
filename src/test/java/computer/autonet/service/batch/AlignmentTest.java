package computer.autonet.service.batch;

import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.SampleFiles;
import computer.autonet.ml.data.table.RecordFile;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** BATCH-18: seeded inputs in every format give their results at their own positions, in every format. */
class AlignmentTest {
    private static final List<String> TABLES = List.of("out.jsonl", "out.csv", "out.parquet");
    private static final List<String> KNOWN_WORDS = List.of("good", "bad", "film", "ann", "paris");
    private static final List<String> WORDS =
            List.of("Films", "badly", "İn", "ann\u0301", "😀", "𠮷", "北", "마리아", "مريم", ",", "\"", ";");
    private static final List<String> SPACES = List.of(" ", "  ", "\t", "\u00a0", "\u3000");
    private static final List<String> BREAKS = List.of("\n", "\r\n", "\r", "\r\n\r\n", "\n\ufeff");

    @TempDir
    static Path models;

    private static Path tagger;
    private static Path classifier;
    private static Path trained;

    /** The first class's probability of each input, computed in a file without any other row. */
    private static final Map<List<Object>, Float> ALONE = new HashMap<>();

    @TempDir
    Path folder;

    enum Input {
        LINES,
        ONE_COLUMN,
        CSV,
        TSV,
        GZIPPED_CSV,
        PARTS,
        JSON_LINES,
        JSON_ARRAY,
        XLSX,
        PARQUET;

        /** A table also has the column "id", which is empty wherever the text is. */
        Path write(Path folder, List<String> texts, Random random) throws IOException {
            String end = pick(List.of("\n", "\r\n", "\r"), random);
            String start = random.nextBoolean() ? "\ufeff" : "";
            List<List<Object>> rows = new ArrayList<>(List.of(List.of("id", "text")));
            texts.forEach(text -> rows.add(List.of(text.isEmpty() ? "" : "r" + rows.size(), text)));
            Path file = folder.resolve(this == LINES ? "in.txt" : "in");
            return switch (this) {
                case LINES -> Files.writeString(file, start + String.join(end, texts) + end.repeat(random.nextInt(3)));
                case ONE_COLUMN ->
                    Files.writeString(
                            file,
                            start
                                    + delimited(
                                            rows.stream()
                                                    .map(row -> row.subList(1, 2))
                                                    .toList(),
                                            ",",
                                            end,
                                            random));
                case CSV -> Files.writeString(file, start + delimited(rows, ",", end, random));
                case TSV -> Files.writeString(file, start + delimited(rows, "\t", end, random));
                case GZIPPED_CSV ->
                    Files.write(file, SampleFiles.compress("gz", utf8(delimited(rows, ";", end, random))));
                case PARTS -> {
                    Files.createDirectory(file);
                    int cut = 2 + random.nextInt(texts.size() - 1);
                    List<List<Object>> rest = new ArrayList<>(rows.subList(cut, rows.size()));
                    rest.add(0, rows.get(0));
                    Files.writeString(file.resolve("part-0.csv"), delimited(rows.subList(0, cut), ",", end, random));
                    Files.writeString(file.resolve("part-1.csv"), delimited(rest, ",", end, random));
                    yield file;
                }
                case JSON_LINES ->
                    Files.writeString(file, String.join(end.repeat(1 + random.nextInt(2)), objects(texts, random)));
                case JSON_ARRAY ->
                    Files.writeString(file, objects(texts, random).toString());
                case XLSX ->
                    Files.write(
                            file,
                            SampleFiles.xlsx(rows.stream()
                                    .map(row -> row.stream()
                                            .filter(cell -> !cell.equals(""))
                                            .<Object>map(cell -> cell.toString().replace("\r", "&#13;"))
                                            .toList())
                                    .toList()));
                case PARQUET -> Files.write(file, SampleFiles.parquet(rows));
            };
        }

        private static String delimited(List<List<Object>> rows, String separator, String end, Random random) {
            return rows.stream()
                    .map(row -> row.stream()
                            .map(Object::toString)
                            .map(cell -> cell.matches("[^,;\t\"\r\n]*") && random.nextBoolean()
                                    ? cell
                                    : '"' + cell.replace("\"", "\"\"") + '"')
                            .collect(Collectors.joining(separator, "", end)))
                    .collect(Collectors.joining());
        }

        private static List<String> objects(List<String> texts, Random random) {
            return texts.stream()
                    .map(text -> text.isEmpty()
                            ? pick(List.of("{}", "{\"text\":null}", "{\"id\":null,\"text\":\"\"}"), random)
                            : JSON.createObjectNode()
                                    .put("id", 1)
                                    .put("text", text)
                                    .toString())
                    .toList();
        }
    }

    @BeforeAll
    static void writeModels() throws IOException {
        tagger = TinyHeads.tagger(models.resolve("tagger"));
        classifier = TinyHeads.classifier(models.resolve("classifier"));
        Path table = Files.writeString(
                models.resolve("train.csv"),
                IntStream.range(0, 60)
                        .mapToObj(i -> i % 6 == 5
                                ? ",negative"
                                : KNOWN_WORDS.get(i % 6) + (i % 2 == 0 ? ",negative" : ",positive"))
                        .collect(Collectors.joining("\n", "text,y\n", "\n")));
        trained = models.resolve("trained");
        ModelFolder.write(
                trained, LocalModels.train(table, ReadOptions.labelled("y"), Optional.empty()), LocalModels.CARD);
    }

    private static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    /** Known words, among which are runs of empty texts, also at the start. */
    private static List<String> words(Random random, boolean withEmpty) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            for (int empty = withEmpty ? random.nextInt(3) + (i == 2 ? 1 : 0) : 0; empty > 0; empty--) {
                texts.add("");
            }
            texts.add(pick(KNOWN_WORDS, random));
        }
        return texts;
    }

    @ParameterizedTest
    @EnumSource
    void batch18OffsetsPointIntoTheUsersOwnText(Input format) throws IOException {
        for (String out : TABLES) {
            int seed = (format + out).hashCode();
            var random = new Random(seed);
            List<String> gaps = format == Input.LINES
                    ? SPACES
                    : Stream.concat(SPACES.stream(), BREAKS.stream()).toList();
            List<String> texts = new ArrayList<>();
            List<List<String>> expected = new ArrayList<>();
            for (int row = 0; row < 8; row++) {
                var text = new StringBuilder();
                List<String> entities = new ArrayList<>();
                // The tagger reads 16 tokens at a time, and takes each word for an entity.
                for (int left = row < 7 && random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(30); left > 0; left--) {
                    text.append(text.isEmpty() && random.nextBoolean() ? "" : pick(gaps, random));
                    String word = pick(WORDS, random);
                    int start = text.codePointCount(0, text.length());
                    entities.add(word + " " + start + "-" + (start + word.codePointCount(0, word.length())));
                    text.append(word);
                }
                texts.add(text + (entities.isEmpty() || random.nextBoolean() ? "" : pick(gaps, random)));
                expected.add(entities);
            }

            List<JsonNode> rows = predict(tagger, format.write(fresh(), texts, random), out);

            assertThat(rows)
                    .as("seed %d, %s", seed, out)
                    .map(row -> row.path("entities")
                            .valueStream()
                            .map(entity -> entity.get("text").asText() + " "
                                    + entity.get("start").asInt() + "-"
                                    + entity.get("end").asInt())
                            .toList())
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void batch18EachRowHasTheResultThatItsInputHasAlone(Input format) throws IOException {
        // A table model needs a header.
        for (Path model : format == Input.LINES ? List.of(classifier) : List.of(classifier, trained)) {
            for (String out : List.of("out.jsonl", "out.csv", "out.parquet", "out.npy")) {
                int seed = (format + out).hashCode();
                var random = new Random(seed);
                // An array cannot hold the warning of an empty text, but this table model has learned empty cells.
                List<String> texts = words(random, !out.endsWith(".npy") || model.equals(trained));

                List<JsonNode> rows = predict(model, format.write(fresh(), texts, random), out, "--probabilities");

                List<Float> expected = new ArrayList<>();
                for (String text : texts) {
                    expected.add(alone(model, text));
                }
                assertThat(rows)
                        .as("seed %d, %s, %s", seed, model.getFileName(), out)
                        .map(AlignmentTest::probability)
                        .isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void batch18AnArrayIsRefusedInsteadOfLeavingOutAnEmptyText(Input format) throws IOException {
        Path input = format.write(folder, List.of("good", "", "bad"), new Random(1));

        assertThatThrownBy(() -> predict(classifier, input, "out.npy", "--embed"))
                .hasMessageContainingAll(".npy", "empty");
        assertThat(folder.resolve("out.npy")).doesNotExist();
    }

    @Test
    void batch18LayoutAndPaddingAreNoInputs() throws IOException {
        assertThat(lines("in.txt", "\ngood\n \nbad\n\n \n")).containsExactly(1, 2, 3, 4);
        assertThat(lines("in.csv", "\ntext\ngood\n\nbad\n\"\"\n\n")).containsExactly(3, 4, 5, 6);
        assertThat(lines("in.csv", "Export\nid,text\n1,good\n\n,\nid,text\n2,bad\n,\n,\n\n"))
                .containsExactly(3, 5, 7);
        assertThat(lines("in.jsonl", "{\"text\":\"good\"}\n\n{}\n\n")).containsExactly(1, 3);
    }

    @Test
    void batch18AnInputIsNotTakenForTheHeaderOfASingleColumn() throws IOException {
        assertThatThrownBy(() -> lines("in.csv", "word\ngood\ntext\nbad\n"))
                .hasMessageContainingAll("line 3", "--text");
        assertThat(predict(classifier, folder.resolve("in.csv"), "out.jsonl", "--text=word"))
                .hasSize(3);
    }

    private Path fresh() throws IOException {
        return Files.createTempDirectory(folder, "");
    }

    private List<Integer> lines(String name, String content) throws IOException {
        return predict(classifier, Files.writeString(folder.resolve(name), content), "out.jsonl").stream()
                .map(row -> row.get("line").asInt())
                .toList();
    }

    private float alone(Path model, String text) throws IOException {
        List<Object> key = List.of(model, text);
        if (!ALONE.containsKey(key)) {
            Path input = Files.writeString(folder.resolve("alone.csv"), "id,text\n1," + text + "\n");
            ALONE.put(
                    key,
                    probability(predict(model, input, "out.jsonl", "--probabilities")
                            .get(0)));
        }
        return ALONE.get(key);
    }

    private static float probability(JsonNode row) {
        return Float.parseFloat(row.get("probability_negative").asText());
    }

    private List<JsonNode> predict(Path model, Path input, String name, String... flags) throws IOException {
        Path out = folder.resolve(name);
        Files.deleteIfExists(out);
        JsonNode report =
                LocalModels.predict(Stream.concat(Stream.of(model, input, "--no-cache", "--out", out), Stream.of(flags))
                        .toArray());
        if (name.endsWith(".npy")) {
            return readArray(out, report.get("inputs").asInt());
        }
        List<JsonNode> rows = new ArrayList<>();
        if (name.endsWith(".csv")) {
            rows.addAll(readCsv(out));
        } else {
            RecordFile.forEach(DataFile.of(out), (row, line) -> rows.add(row));
        }
        assertThat(rows)
                .map(row -> row.get("input").asInt())
                .isEqualTo(IntStream.range(0, rows.size()).boxed().toList());
        return rows;
    }

    private static List<JsonNode> readArray(Path file, int count) throws IOException {
        ByteBuffer array = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        int start = 10 + array.getChar(8);
        int rowBytes = (array.limit() - start) / count;
        return IntStream.range(0, count)
                .<JsonNode>mapToObj(row ->
                        JSON.createObjectNode().put("probability_negative", array.getFloat(start + row * rowBytes)))
                .toList();
    }

    private static List<JsonNode> readCsv(Path file) throws IOException {
        List<JsonNode> rows = new ArrayList<>();
        try (var records = CSVFormat.RFC4180.builder().setHeader().get().parse(Files.newBufferedReader(file))) {
            for (CSVRecord record : records) {
                ObjectNode row = JSON.valueToTree(record.toMap());
                rows.add(row.has("entities") ? row.set("entities", JSON.readTree(record.get("entities"))) : row);
            }
        }
        return rows;
    }
}
