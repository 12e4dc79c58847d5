package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.ParsedFlags;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.testkit.LocalModels;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-10 */
class ValidationSplitTest {
    @TempDir
    Path temp;

    private final List<String> notes = new ArrayList<>();

    /** A row's value in the column {@code a}, and its class. */
    private record Seen(long a, String label) {}

    private record Sides(List<Seen> training, List<Seen> validation) {
        Set<Long> shared(long groupSize) {
            Set<Long> trained =
                    training.stream().map(row -> row.a() / groupSize).collect(Collectors.toSet());
            return validation.stream()
                    .map(row -> row.a() / groupSize)
                    .filter(trained::contains)
                    .collect(Collectors.toSet());
        }
    }

    private Path table(String header, int rows, IntFunction<String> row) throws IOException {
        return Files.write(
                Files.createTempFile(temp, "", ".csv"),
                Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row))
                        .toList());
    }

    private static SplitOptions by(String column) {
        return new SplitOptions(Optional.empty(), Optional.of(column), Optional.empty());
    }

    private static SplitOptions time(String column) {
        return new SplitOptions(Optional.empty(), Optional.empty(), Optional.of(column));
    }

    private Sides split(Path file, SplitOptions splitting, long seed) {
        // Some tables have classes of a single row, which need consent (DATA-43).
        ReadOptions options = ParsedFlags.of("--label=y", "--categorical=y").reading();
        try (var importer = new DataImporter(options, splitting, notes::add)) {
            DataAnalysis analysis = importer.analyze(file, () -> temp);
            ImportedData data = importer.split(analysis, Optional.empty(), seed, 2);
            return new Sides(
                    decode(data.shards(), analysis.preprocessing()),
                    decode(List.of(data.validation()), analysis.preprocessing()));
        }
    }

    private static List<Seen> decode(List<EncodedExamples> sets, Preprocessing preprocessing) {
        var a = ((Preprocessing.TableInput) preprocessing.input()).numeric().get(0);
        return sets.stream()
                .flatMap(set -> IntStream.range(0, set.count())
                        .mapToObj(i -> new Seen(
                                Math.round(set.numeric(i, 0) * a.scale() + a.mean()),
                                preprocessing.labels().get(set.label(i)))))
                .toList();
    }

    private static Map<String, Long> classes(List<Seen> rows) {
        return rows.stream().collect(Collectors.groupingBy(Seen::label, Collectors.counting()));
    }

    private static String inspect(Path path, ReadOptions options, Optional<Path> test) {
        try (var importer = new DataImporter(options, line -> {})) {
            return importer.inspect(path, test, 1).summary().lines() + "\n" + importer.notes();
        }
    }

    private static String inspect(Path table) {
        return inspect(table, ReadOptions.labelled("y"), Optional.empty());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void equalInputsStayTogetherAndEveryClassIsTrainedInAnyRowOrder(long seed) throws IOException {
        var random = new Random(seed);
        List<String> rows = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            rows.add(random.nextInt(150) + ".1,c" + 20 / (1 + random.nextInt(20 + i)));
        }
        Sides sides = split(table("a,y", 600, rows::get), SplitOptions.RANDOM, seed);
        assertThat(sides.shared(1)).isEmpty();
        assertThat(sides.validation())
                .hasSizeBetween(100, 150)
                .hasSize(600 - sides.training().size());
        assertThat(classes(sides.training()).keySet())
                .containsAll(classes(sides.validation()).keySet());
        assertThat(notes).anyMatch(note -> note.contains("repeat the input of another"));
        Collections.shuffle(rows, random);
        assertThat(split(table("a,y", 600, rows::get), SplitOptions.RANDOM, seed))
                .isEqualTo(sides);
    }

    @Test
    void eachClassGetsItsShareAndASingleExampleIsTrainedOn() throws IOException {
        Path file =
                table("a,y", 501, i -> i + ".1," + (i == 500 ? "lone" : i < 10 ? "rare" : i < 100 ? "some" : "most"));
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(classes(split(file, SplitOptions.RANDOM, seed).validation()))
                    .isEqualTo(Map.of("rare", 2L, "some", 18L, "most", 80L));
        }
        assertThat(notes).anyMatch(note -> note.contains("1 of 4 classes") && note.endsWith("'lone'"));
        assertThatThrownBy(() -> split(table("a,y", 12, i -> i + ".1,c" + i), SplitOptions.RANDOM, 1))
                .hasMessageContaining("only one example of each class");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void aTableOfFewCombinationsTrainsOnAllOfThemAndSaysSo(int side) throws IOException {
        Sides sides = split(
                table("a,b,y", 360, i -> i % side + ",b" + i / side % side + ",c" + i % (side * side) % 3),
                SplitOptions.RANDOM,
                1);
        assertThat(sides.validation()).hasSize(72);
        assertThat(notes).anyMatch(note -> note.contains("only " + side * side + " distinct inputs"));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    void groupsOfAnySizeStayTogetherAndAreNoFeature(int size) throws IOException {
        Path file = table("a,Patient,y", 400, i -> i + ".1,p" + i / size + ",c" + i / size % 2);
        Sides sides = split(file, by("patient"), 1);
        assertThat(sides.shared(size)).isEmpty();
        assertThat(classes(sides.validation())).hasSize(2).containsEntry("c0", Math.max(40L, size));
        try (var importer = new DataImporter(ReadOptions.labelled("y"), by("patient"), line -> {})) {
            assertThat(importer.inspect(file).columns())
                    .contains(new DataSummary.ColumnUse("Patient", "ignored", "decides the split"));
        }
    }

    @Test
    void equalNumbersNameOneGroup() throws IOException {
        Path file = table("a,patient,y", 400, i -> i + ".1," + "0".repeat(i % 3) + i / 10 + ",c" + i / 10 % 2);
        assertThat(split(file, by("patient"), 1).shared(10)).isEmpty();
    }

    @Test
    void theLatestRowsAreHeldOutUnlessTheirClassIsNew() throws IOException {
        var spelling = DateTimeFormatter.ofPattern("dd/MM/uuuu", Locale.ROOT);
        Path file = table(
                "a,day,t,y",
                100,
                i -> i + ".1,"
                        + (i == 0
                                ? ""
                                : LocalDate.of(2023, 12, 10).plusDays(i / 2).format(spelling)) + "," + (i - 90) + ","
                        + (i == 99 ? "new" : "c" + i % 2));
        for (String column : List.of("day", "t")) {
            assertThat(split(file, time(column), 1).validation())
                    .extracting(Seen::a)
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.range(80, 99).boxed().toList());
        }
        assertThat(String.join("\n", notes)).contains("(line 2) have no time", "1 of the latest examples");
    }

    @Test
    void aSplitThatCannotWorkIsRefused() throws IOException {
        Path file = table("a,same,y", 20, i -> i + ".1,7,c" + i % 2);
        assertThatThrownBy(() -> split(file, by("same"), 1)).hasMessageContainingAll("SPLIT_INVALID", "single group");
        assertThatThrownBy(() -> split(file, time("same"), 1)).hasMessageContaining("two different times");
        assertThatThrownBy(() -> split(file, by("y"), 1)).hasMessageContaining("the label cannot");
        assertThatThrownBy(() -> split(file, by("ward"), 1)).hasMessageContaining("COLUMN_UNKNOWN");
        assertThatThrownBy(() -> new SplitOptions(Optional.of(file), Optional.of("a"), Optional.empty()))
                .hasMessageContaining("only one of them");
    }

    @Test
    void separateDataIsUsedWithoutItsCopiesOfTrainingRows() throws IOException {
        Path file = table("a,y", 50, i -> i + ".1,c" + i % 2);
        Path other = table("y,a", 7, i -> "c0," + (48 + i) + ".10");
        Sides sides = split(file, new SplitOptions(Optional.of(other), Optional.empty(), Optional.empty()), 1);
        assertThat(sides.training()).hasSize(50);
        assertThat(sides.validation()).hasSize(5);
        assertThat(notes).anyMatch(note -> note.startsWith("note: 2 of 7 validation examples (lines 2, 3)"));
        assertThat(inspect(file, ReadOptions.labelled("y"), Optional.of(other)))
                .contains("2 of 7 test examples (lines 2, 3)");
    }

    @Test
    void aColumnThatGivesTheLabelAwayIsNamedAndHonestOnesAreNot() throws IOException {
        double[] noise = new Random(1).doubles(300).toArray();
        assertThat(inspect(table(
                        "a,Refund,Status,y",
                        300,
                        i -> noise[i]
                                + (i % 3 == 0 ? "," + (i + 1) + ",gone" : ",0,here")
                                + (i % 3 == 0 || i == 1 ? ",yes" : ",no"))))
                .contains("columns 'Refund', 'Status' alone gives the label away", "--ignore", "--split-by");
        assertThat(inspect(table(
                        "a,tax,y", 300, i -> noise[i] + noise[299 - i] / 4 + "," + noise[i] / 5 + "," + noise[i])))
                .contains("the column 'tax' alone");
        assertThat(inspect(table("a,b,y", 800, i -> noise[i % 100] + "," + noise[100 + i % 100] + ",c" + i % 2)))
                .doesNotContain("warning");
        assertThat(inspect(Path.of("examples/penguins.csv"), ReadOptions.labelled("species"), Optional.empty()))
                .doesNotContain("warning");
    }

    @Test
    void inspectionFindsRepeatedAndLongTextsWithoutAModel() throws IOException {
        Path file = table("text,y", 60, i -> ("word" + i % 30 + " ").repeat(i % 30 == 3 ? 600 : 2) + ",c" + i % 2);
        assertThat(inspect(
                        file,
                        ReadOptions.of(Optional.of("y"), Optional.of("text"), Optional.empty()),
                        Optional.empty()))
                .contains("at least 2 of 60 texts (lines 5, 35) are cut", "30 of 60 examples repeat")
                .doesNotContain("warning");
    }

    @Test
    void cutAndEmptyTextsAreNamedInTrainingAndPrediction() throws IOException {
        Path encoder = LocalModels.tinyEncoder(temp.resolve("encoder"));
        Path file = table("text,y", 20, i -> "good ".repeat(i == 4 ? 600 : i == 7 ? 0 : 1) + ",c" + i % 2);
        try (var importer =
                new DataImporter(ReadOptions.of(Optional.of("y"), Optional.of("text"), Optional.empty()), line -> {})) {
            DataAnalysis data = importer.analyze(file, () -> encoder);
            assertThat(importer.split(data, Optional.empty(), 1, 1).trainingCount())
                    .isEqualTo(16);
            PredictionInputs.read(file, ReadOptions.DEFAULTS, data.files(), notes::add, batch -> {});
            assertThat(List.of(importer.notes(), notes))
                    .allMatch(lines -> lines.toString().contains("1 of 20 texts (line 6) are cut"))
                    .allMatch(lines -> lines.toString().contains("1 of 20 texts (line 9) are empty"));
        }
    }

    private void images(String part, int from, int to) throws IOException {
        for (int i = from; i < to; i++) {
            var image = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
            image.setRGB(0, 0, i % 20);
            Path folder = Files.createDirectories(temp.resolve(part).resolve(i % 2 == 0 ? "oak" : "birch"));
            ImageIO.write(image, "png", folder.resolve(i + ".png").toFile());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Train,Test",
        "training,testing",
        "TRAIN,Val",
        "training_set,test_set",
        "seg_train/seg_train,seg_test/seg_test",
        "train2017,dev"
    })
    void data09SplitFoldersAreKnownByTheirUsualNames(String training, String test) throws IOException {
        images(training, 0, 30);
        images(test, 0, 2);
        Files.createDirectory(temp.resolve("annotations"));
        assertThat(inspect(temp, ReadOptions.DEFAULTS, Optional.empty()))
                .contains(
                        "2 classes: 'birch', 'oak'",
                        "annotations",
                        "10 of 30 examples repeat",
                        "2 of 2 test examples",
                        "0.png")
                .doesNotContain("validation examples");
    }

    @Test
    void data09AClassMayBeCalledTrain() throws IOException {
        images("train", 0, 10);
        images("bus", 10, 20);
        assertThat(inspect(temp, ReadOptions.DEFAULTS, Optional.empty()))
                .contains("2 classes: 'bus', 'train'", "read as classes: 'train'");
    }
}
