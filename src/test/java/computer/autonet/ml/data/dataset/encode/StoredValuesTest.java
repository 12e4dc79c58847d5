package computer.autonet.ml.data.dataset.encode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.ParsedFlags;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.ColumnFixture;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.SampleFiles;
import computer.autonet.ml.data.dataset.advice.InheritedValues;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-43: a model names no individual, and no rare value. */
class StoredValuesTest {
    private static final String PATIENTS = ColumnFixture.table(
            "contact,diagnosis,dose,y",
            300,
            i -> "p" + i / 6 + "@example.org," + (i < 4 ? "kuru" : i < 9 ? "gout" : "flu") + ","
                    + (i < 2 ? "ask dr jekyll" : i % 50 + ".5") + ",c" + i % 2);

    @TempDir
    Path folder;

    private ColumnFixture read(String table, ReaderRevision revision, String... flags) throws IOException {
        return new ColumnFixture(folder, SampleFiles.utf8(table), revision, flags);
    }

    @ParameterizedTest
    @ValueSource(strings = {"trees", "mlp"})
    void noFileOfAFolderHasAnAddressOrARareWord(String family) throws IOException {
        var table = new SplitTable(folder, PATIENTS, family, SplitOptions.RANDOM);
        ModelFolder.write(folder.resolve("model"), table.initial, LocalModels.CARD);
        var content = new StringBuilder(String.join("\n", table.analysis.description()));
        try (Stream<Path> files = Files.list(folder.resolve("model"))) {
            for (Path file : files.toList()) {
                content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }

        assertThat(content).contains("gout").doesNotContain("@example", "kuru", "jekyll");
        assertThat(table.notes).anyMatch(note -> note.contains("1 of the 3 values of 'diagnosis'"));
    }

    @ParameterizedTest
    @CsvSource({"classification, kuru", "tags, flu;kuru"})
    void aLabelOfFewRowsIsStoredOnlyIfAFlagNamesItsColumn(String task, String rare) throws IOException {
        String table =
                ColumnFixture.table("dose,y", 200, i -> i % 50 + ".5," + (i < 4 ? rare : i % 2 == 0 ? "flu" : "gout"));

        assertThatThrownBy(() -> read(table, ReaderRevision.SIXTH, "--task=" + task))
                .hasMessageContainingAll("'kuru'", "--categorical 'y'");
        assertThat(read(table, ReaderRevision.SIXTH, "--task=" + task, "--categorical=y")
                        .model
                        .toString())
                .contains("kuru");
        assertThat(read(table, ReaderRevision.FIFTH, "--task=" + task).model.toString())
                .contains("kuru");
    }

    @Test
    void aTrainingOfTheFifthReaderKeepsItsValues() throws IOException {
        assertThat(read(PATIENTS, ReaderRevision.FIFTH).model.toJson().toString())
                .contains("p0@example.org", "kuru", "jekyll", "\"reader\":\"THIRD\"");
    }

    @ParameterizedTest
    @CsvSource({
        "last_name, n, 3, false",
        "employee_name, n, 15, false",
        "patient, n, 30, false",
        "who, n, 120, false",
        "mrn, 77, 30, false",
        "customer, n, 3, true",
        "product_name, n, 30, true"
    })
    void aColumnThatIdentifiesPeopleIsUsedOnlyIfAFlagNamesIt(String name, String prefix, int values, boolean used)
            throws IOException {
        String table = ColumnFixture.table(name + ",x,y", 600, i -> prefix + i % values + "," + i % 7 + ",c" + i % 2);

        assertThat(read(table, ReaderRevision.SIXTH).model.input().columns().contains(name))
                .isEqualTo(used);
        assertThat(read(table, ReaderRevision.SIXTH, "--categorical=" + name)
                        .model
                        .input()
                        .columns())
                .contains(name);
    }

    @Test
    void aNewTrainingKeepsTheAddressesOfAnEarlierModelOnlyIfAFlagNamesThem() throws IOException {
        Preprocessing earlier = read(PATIENTS, ReaderRevision.FIFTH).model;
        ReadOptions accepting = ParsedFlags.of("--categorical=contact").reading();

        assertThatThrownBy(() -> InheritedValues.check(earlier, ReadOptions.DEFAULTS))
                .hasMessageEndingWith("--categorical contact");
        assertThatNoException().isThrownBy(() -> InheritedValues.check(earlier, accepting));
        assertThatNoException()
                .isThrownBy(() -> InheritedValues.check(earlier, ReadOptions.DEFAULTS.atMost(ReaderRevision.FIFTH)));
    }

    @Test
    void onlyAnEarlierReadersCategoriesMayBeRare() throws IOException {
        Function<Preprocessing, Boolean> risky =
                model -> InheritedValues.mayStoreRareValues(Map.of(Preprocessing.FILE, PreprocessingJson.write(model)));

        assertThat(risky.apply(read(PATIENTS, ReaderRevision.FIFTH).model)).isTrue();
        assertThat(risky.apply(read(PATIENTS, ReaderRevision.SIXTH).model)).isFalse();
        assertThat(InheritedValues.mayStoreRareValues(Map.of())).isFalse();
    }

    @Test
    void theClippingBoundsDoNotGiveTheExtremes() throws IOException {
        String table =
                ColumnFixture.table("x,y", 100, i -> (i == 0 ? -5e7 : i == 1 ? 5e7 : 1_203.25 + 7 * i) + ",c" + i % 2);
        ValueAdjustment bounds =
                read(table, ReaderRevision.SIXTH).firstNumeric().adjusted();

        assertThat(bounds.min()).isEqualTo(500);
        assertThat(bounds.max()).isEqualTo(2_600);
    }

    @Test
    void aColumnOfRareValuesIsIgnoredEvenIfAFlagNamesIt() throws IOException {
        String table = ColumnFixture.table("code,x,y", 40, i -> "k" + i / 4 + "," + i % 7 + ",c" + i % 2);

        assertThat(read(table, ReaderRevision.SIXTH, "--categorical=code").description)
                .contains("code ignored no value occurs in 5 rows");
    }

    @Test
    void aLabelMeanRestsOnFiveTrainingRows() throws IOException {
        String rows = ColumnFixture.table("shop,y", 2_200, i -> "s" + i % 400 + ",c" + i % 2);
        var input = (TableInput) new SplitTable(folder, rows, "trees", SplitOptions.RANDOM)
                .analysis
                .preprocessing()
                .input();
        LabelMeans means = Objects.requireNonNull(input.categorical().get(0).means());

        assertThat(means.counts()).containsOnly(0, 5, 6);
        assertThat(IntStream.range(0, 400)).allMatch(i -> (means.counts().get(i) == 0) == (means.value(i, 0) == 0));
    }

    @Test
    void noKnotOfTheRanksIsTheValueOfARow() {
        double[] values = new SplittableRandom(1)
                .doubles(200)
                .map(u -> Math.pow(1e20, -u))
                .sorted()
                .toArray();

        assertThat(RankScale.of(values, RankScale.INTERVALS, 5).orElseThrow().knots())
                .hasSizeGreaterThan(50)
                .noneMatch(knot -> Arrays.binarySearch(values, knot) >= 0);
    }

    @Test
    void theEarliestTimeAndDateAreRounded() throws IOException {
        ColumnFixture read = read(
                ColumnFixture.table(
                        "at,born,y", 100, i -> (1_700_012_345 + 137 * i) + "," + (1920 + i) + "-03-17,c" + i % 2),
                ReaderRevision.SIXTH);

        assertThat(read.firstNumeric().adjusted().offset()).isEqualTo("1700010000");
        assertThat(read.description).contains("1920-03 to 2019-03,");
        assertThat(read.read("at,born\n1700019126.5,1950-01-01\n").get(0).get(0))
                .isZero();
    }
}
