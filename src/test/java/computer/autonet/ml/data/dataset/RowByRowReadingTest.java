package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With epsilon, no row changes how another is read or stops the reader, whatever the study or its model says. */
class RowByRowReadingTest {
    private static final ReadOptions OPTIONS = ReadOptions.DEFAULTS.withFileOptions(FileOptions.DEFAULTS.asRowByRow());
    private static final ClassTarget TARGET = new ClassTarget("y", List.of("0", "1"));
    private static final Preprocessing.TableInput INPUT = new Preprocessing.TableInput(
            List.of(new Preprocessing.NumericColumn("a", 0, 1, false, null, null)), List.of());

    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("rows"), text, StandardCharsets.ISO_8859_1);
    }

    private MemberTable read(String text, String... columns) throws IOException {
        return MemberTable.read(write(text), OPTIONS, List.of(columns), TARGET, notes::add);
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t"})
    void fedl12ARandomLineLeavesTheOtherRowsAsTheyAre(String separator) throws IOException {
        List<String> clean = Stream.of("a,b,y", "7,\"two\nlines\",0", "8.5,plain,1", "9,\"x,z\",0")
                .map(line -> line.replace(",", separator))
                .toList();
        Hash expected = read(String.join("\n", clean)).fingerprint();
        assertThat(read("Patients\n\n" + String.join("\r\n", clean)).rows()).isEqualTo(3);
        String alphabet = "aby7,,;\t|\"\" \0\351";
        var random = new Random(1);
        for (int trial = 0; trial < 60; trial++) {
            String line = random.ints(random.nextInt(12), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            List<String> lines = new ArrayList<>(clean);
            lines.add(1 + random.nextInt(clean.size()), line);
            assertThat(read(String.join("\n", lines)).fingerprint())
                    .as("%s", lines)
                    .isEqualTo(expected);
        }
        assertThat(String.join("\n", notes)).contains("one cell per column", "--encoding");
    }

    @Test
    void aStrayQuoteBeforeMoreTextThanARowCanHoldLosesNoRow() throws IOException {
        int rows = DataLimits.MAX_ROW_CHARS / 1_000 + 50;
        assertThat(read("a,y\n\"x,1\n" + ("x".repeat(1_000) + ",0\n").repeat(rows))
                        .rows())
                .isEqualTo(rows + 1);
    }

    @Test
    void aStudyCannotMakeAPersonsRowTheHeader() throws IOException {
        Path file = write("name,illness\nAnn,flu\nBob,gout\nCy,flu\n");
        assertThatThrownBy(() -> MemberTable.read(
                        file, OPTIONS, List.of(), new ClassTarget("bob", List.of("Cy", "Di")), notes::add))
                .hasMessageContaining("has no column");
        Files.write(
                file,
                SampleFiles.xlsx(
                        List.of(List.of("Patients"), List.of("name", "y"), List.of("Bob", 1), List.of("Cy", 0))));
        assertThat(MemberTable.read(file, OPTIONS, List.of(), TARGET, notes::add)
                        .rows())
                .isEqualTo(2);
        assertThatThrownBy(() -> MemberTable.read(
                        file, OPTIONS, List.of(), new ClassTarget("bob", List.of("Cy", "Di")), notes::add))
                .hasMessageContaining("has no column");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\": 3,", "{\"rare\": 1}", "{\"b\": 1, \"B\": 2}", "{\"a\": \351}"})
    void jsonLinesNeedNoColumnsAndSurviveAnOddLine(String odd) throws IOException {
        String clean = "{\"a\": 1, \"b\": \"Total\", \"c\": null, \"y\": 0}\n".repeat(3);
        MemberTable table = read(clean);
        assertThat(table.inputs()).extracting(ParsedColumn::key).containsExactly("a", "b", "c");
        assertThat(notes).noneMatch(note -> note.contains("under columns"));
        assertThat(read(odd + "\n" + clean).fingerprint()).isEqualTo(table.fingerprint());
        assertThat(read(clean + odd).fingerprint()).isEqualTo(table.fingerprint());
    }

    @Test
    void aNamedKeyThatNoRowHasIsMissing() throws IOException {
        assertThat(read("[{\"a\": 1, \"y\": 0}, null]", "a", "rare").inputs()).hasSize(2);
        assertThat(notes).anyMatch(note -> note.contains("has no key 'rare'"));
    }

    @Test
    void aModelWithoutConventionsDoesNotLetOneRowChooseTheDecimalMark() throws IOException {
        assertThat(inputs(new Preprocessing(INPUT, TARGET), "a;y\n1.250;0\n1,5;1\n"))
                .containsExactly(1.25f);
    }

    @Test
    void aLabelThatOverflowsAModelsScaleIsLeftOut() throws IOException {
        var model =
                new Preprocessing(INPUT, new Preprocessing.NumberTarget("y", 0, 1e-36, null), new TreeMap<>(), null);
        assertThat(inputs(model, "a,y\n1,70\n2,900\n3,80\n")).containsExactly(1f, 3f);
    }

    private List<Float> inputs(Preprocessing model, String table) throws IOException {
        List<Float> values = new ArrayList<>();
        try (var importer = new DataImporter(OPTIONS, notes::add)) {
            ExampleBatches.forEach(
                    importer.analyze(write(table), Map.of(Preprocessing.FILE, model.toBytes())),
                    notes::add,
                    batch -> IntStream.range(0, batch.count()).forEach(row -> values.add(batch.numeric(row, 0))));
        }
        return values;
    }
}
