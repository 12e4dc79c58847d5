package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.ColumnFixture.table;
import static computer.autonet.ml.data.dataset.SampleFiles.FIXTURES;
import static computer.autonet.ml.data.dataset.SampleFiles.csv;
import static computer.autonet.ml.data.dataset.SampleFiles.jsonLines;
import static computer.autonet.ml.data.dataset.SampleFiles.parquet;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.xlsx;
import static computer.autonet.ml.data.dataset.SampleFiles.zip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.port.training.EncodedExamples;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-07: totals, merged cells and part files are layout, and every row is accounted for. */
class TableLayoutTest {
    @TempDir
    Path temp;

    private final List<String> notes = new ArrayList<>();

    private static List<Object> row(String region, int area, int sales) {
        return List.of(region, BigDecimal.valueOf(area), BigDecimal.valueOf(sales));
    }

    /** Six regions of five shops; with totals for each region, each half and the whole unless {@code total} is empty. */
    private static List<List<Object>> shops(String total) {
        List<List<Object>> rows = new ArrayList<>(List.of(List.of("region", "area", "y")));
        for (int i = 1; i <= 30; i++) {
            rows.add(row("R" + (i - 1) / 5, i * i, 7 * i));
            for (int size : List.of(5, 15, 30)) {
                if (!total.isEmpty() && i % size == 0) {
                    rows.add(row(
                            total.replace("#", "G" + i),
                            IntStream.rangeClosed(i - size + 1, i)
                                    .map(n -> n * n)
                                    .sum(),
                            7 * IntStream.rangeClosed(i - size + 1, i).sum()));
                }
            }
        }
        return rows;
    }

    private static byte[] text(List<List<Object>> rows) {
        return utf8(csv(rows, ",", String::valueOf));
    }

    private static List<byte[]> formats(List<List<Object>> rows) throws IOException {
        return List.of(text(rows), xlsx(rows), parquet(rows), jsonLines(rows));
    }

    private ColumnFixture train(byte[] content, String... flags) throws IOException {
        return new ColumnFixture(temp, content, ReaderRevision.THIRD, flags);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# Total", "Subtotal:", "Summe #", "# Ergebnis", "小计"})
    void nestedTotalsAreLeftOutOfTrainingAndNamedInPrediction(String total) throws IOException {
        EncodedExamples plain = train(text(shops(""))).examples;
        for (byte[] content : formats(shops(total))) {
            ColumnFixture found = train(content);
            assertThat(found.description).contains("30 rows", "9 rows of totals left out");
            assertThat(found.examples).isEqualTo(plain);
            assertThat(found.read(content)).hasSize(39);
            assertThat(found.notes()).contains("(9 rows) may be totals");
        }
    }

    @Test
    void rowsThatDoNotAddUpStayAndAreNamed() throws IOException {
        List<List<Object>> stale = shops("# Total").subList(0, 19);
        stale.set(6, row("Old Total", 70, 300));
        assertThat(train(text(stale)).description).contains("16 rows", "2 rows of totals");
        assertThat(train(text(stale)).notes()).contains("'Old Total' (1 row) may be totals");
        var random = new Random(1);
        for (String word : List.of("Total", "Average", "All")) {
            assertThat(new ColumnFixture(
                                    temp,
                                    table(
                                            "brand,pumps,y",
                                            300,
                                            i -> (random.nextBoolean() ? word : "Esso") + "," + random.nextInt(9) + ","
                                                    + random.nextInt(2)))
                            .examples.count())
                    .isEqualTo(300);
        }
        assertThat(train(text(shops("# Total")), "--categorical=region")
                        .examples
                        .count())
                .isEqualTo(39);
    }

    @Test
    void aTotalOfDurationsIsLeftOut() throws IOException {
        assertThat(train(utf8("name,y\nAnn,30:45\nBo,37:30\nTotal,68:15\n")).description)
                .contains("2 rows", "1 row of totals");
    }

    @Test
    void testDataAndMembersLoseTheirTotalsToo() throws IOException {
        Path file = Files.write(temp.resolve("shops"), text(shops("# Total")));
        List<List<Object>> larger = shops("# Total").stream()
                .map(row ->
                        row.get(1) instanceof BigDecimal area ? List.of(row.get(0), area.add(area), row.get(2)) : row)
                .toList();
        Path test = Files.write(temp.resolve("larger"), text(larger));
        try (var importer = new DataImporter(ReadOptions.labelled("y"), notes::add)) {
            ImportedData data =
                    importer.inspect(file, Optional.of(test), 1).split().orElseThrow();
            assertThat(data.trainingCount() + data.validation().count())
                    .isEqualTo(30)
                    .isEqualTo(data.testCount());
        }
        assertThat(notes.toString()).contains("9 rows of totals left out");
        assertThat(MemberTable.read(
                                file,
                                ReadOptions.DEFAULTS,
                                List.of(),
                                new Preprocessing.NumberTarget("y", 0, 1, null),
                                notes::add)
                        .summary())
                .contains("30 rows", "9 rows of totals");
    }

    @Test
    void aMergedCellHasItsValueInEachRow() throws IOException {
        List<List<Object>> rows = new ArrayList<>(
                List.of(List.of("region", "2024", ""), List.of("", "area", "y"), List.of("Shops", "", "")));
        IntStream.rangeClosed(1, 30).forEach(i -> rows.add(row(i % 5 == 1 ? "R" + i / 5 : "", i * i, 7 * i)));
        ColumnFixture found = train(
                xlsx(rows, "A29:A33", "A1:A2", "B1:C1", "A3:C3", "A4:A8", "A9:A13", "A14:A18", "A19:A23", "A24:A28"));
        assertThat(found.examples).isEqualTo(train(text(shops(""))).examples);
        assertThat(found.description).contains("1 row above the header", "1 merged heading left out (line 3)");
        byte[] two = xlsx(List.of(shops("").get(0), row("R1", 1, 1), row("", 1, 1)), "A2:A3");
        assertThat(found.read(two).get(1)).endsWith(1f);
        assertThat(new ColumnFixture(temp, text(shops("")), ReaderRevision.SECOND)
                        .read(two)
                        .get(1))
                .endsWith(6f);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3})
    void partitionedPartsAreOneTable(int format) throws IOException {
        Map<String, byte[]> files =
                new HashMap<>(Map.of("shops/_SUCCESS", new byte[0], "shops/.part.crc", new byte[4]));
        for (int part = 0; part < 6; part++) {
            List<List<Object>> rows = Stream.concat(
                            shops("").stream().limit(1),
                            shops("").stream().skip(1 + 5L * part).limit(5))
                    .map(cells -> cells.subList(1, 3))
                    .toList();
            files.put(
                    "shops/region=%52" + part + "/part-0000" + part + "-c000",
                    formats(rows).get(format));
        }
        EncodedExamples whole = train(text(shops(""))).examples;
        assertThat(train(zip(files)).examples).isEqualTo(whole);
        assertThat(inspect(files, "shops")).contains("30 rows", "in 6 part files");
        assertThatThrownBy(() -> inspect(Map.of("shops/_delta_log/0.json", new byte[1]), "shops"))
                .hasMessageContaining("_delta_log");
    }

    private String inspect(Map<String, byte[]> files, String name) throws IOException {
        for (var file : files.entrySet()) {
            Files.createDirectories(temp.resolve(file.getKey()).getParent());
            Files.write(temp.resolve(file.getKey()), file.getValue());
        }
        try (var importer = new DataImporter(ReadOptions.labelled("y"), notes::add)) {
            return importer.inspect(temp.resolve(name)).overview();
        }
    }

    @Test
    void aRefusalNamesItsRealCause() {
        byte[] shops = text(shops(""));
        assertThatThrownBy(() -> inspect(Map.of("a/train.csv", shops, "a/test.csv", shops), "a"))
                .hasMessageContaining("several tables: 'test.csv', 'train.csv'");
        assertThatThrownBy(() -> inspect(Map.of("b/2.csv", shops, "b/10.csv", utf8("y,area,region\n1,big,R1\n")), "b"))
                .hasMessageContainingAll("10.csv, row 2", "'big'");
        for (String name : List.of("encrypted-footer.parquet", "encrypted-column.parquet")) {
            assertThatThrownBy(() -> train(Files.readAllBytes(FIXTURES.resolve(name))))
                    .hasMessageContaining("is encrypted Parquet");
        }
        assertThatThrownBy(() -> train(new byte[] {'O', 'b', 'j', 1, 0})).hasMessageContaining("an Avro file");
    }

    @Test
    void aCorpusKeepsPlainDigitsAndCountsItsRecords() throws IOException {
        for (byte[] content : formats(List.of(
                List.of("question", "answer"),
                List.of("a", new BigDecimal("0.0005")),
                List.of("b", new BigDecimal("12345678.5"))))) {
            List<String> answers = new ArrayList<>();
            SampleFiles.read(DataFile.of(Files.write(temp.resolve("t"), content)), row -> answers.add(row.cell(1)));
            assertThat(answers).containsExactly("0.0005", "12345678.5");
        }
        Path parts = Files.createDirectory(temp.resolve("parts"));
        for (byte[] content : formats(List.of(List.of("question", "answer"), List.of("a", "b"), List.of("c", "")))) {
            Files.write(parts.resolve("part-0"), content);
            Files.write(parts.resolve("part-1"), content);
            assertThat(CorpusProfile.of(new CorpusFile(DataFile.of(parts), Optional.empty()), false)
                            .summary(8)
                            .overview())
                    .contains("2 chats", "2 of 4 records", "left out");
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3})
    void theCountsOfUsedAndOmittedRowsAddUp(int seed) throws IOException {
        var random = new Random(seed);
        List<List<Object>> rows = new ArrayList<>(shops("# Total").stream()
                .map(cells -> cells.stream().<Object>map(String::valueOf).toList())
                .toList());
        for (int i = 0; i < 9; i++) {
            rows.add(
                    random.nextInt(1, rows.size()),
                    List.<List<Object>>of(List.of("", "", ""), List.of("R1", "0", ""), List.of("R2", "0", "inf"))
                            .get(i % 3));
        }
        for (byte[] content : formats(rows)) {
            ColumnFixture found = train(content);
            assertThat(counted(found.description)).as(found.description).isEqualTo(48);
            assertThat(found.examples.count()).isEqualTo(30);
            assertThat(found.read(content)).hasSize(45);
            assertThat(counted(found.notes())).as(found.notes()).isEqualTo(48);
        }
    }

    private static int counted(String output) {
        return Pattern.compile("(\\d+) (rows \\(|[a-z ]+ left out)")
                .matcher(output)
                .results()
                .mapToInt(count -> Integer.parseInt(count.group(1)))
                .sum();
    }
}
