package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.SeededTable.Shape;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DATA-33 */
class SplitProbeTest {
    @TempDir
    Path temp;

    private Path write(List<String> lines) throws IOException {
        return Files.write(Files.createTempFile(temp, "", ".csv"), lines);
    }

    private List<String> warnings(Path file, ReadOptions options, SplitOptions splitting) {
        try (var importer = new DataImporter(options, splitting, line -> {})) {
            ImportedData data = importer.splitShared(importer.analyze(file, () -> temp), Optional.empty(), 1);
            List<String> warnings =
                    data.caveats().stream().map(ScoreCaveat::warning).toList();
            assertThat(importer.notes()).containsAll(warnings);
            return warnings;
        }
    }

    private List<String> warnings(Path file, String label) {
        return warnings(file, ReadOptions.labelled(label), SplitOptions.RANDOM);
    }

    private List<String> warnings(List<String> lines) throws IOException {
        return warnings(write(lines), "y");
    }

    /** A patient's outcome is a coin toss. */
    private static List<String> visits(int patients) {
        var random = new Random(1);
        List<String> lines = new ArrayList<>(List.of("Patient ID,age,height,pulse,y"));
        for (int patient = 0; patient < patients; patient++) {
            String traits = (10_000 + 7 * patient) + "," + random.nextInt(20, 90) + "," + random.nextInt(150, 200);
            boolean ill = random.nextBoolean();
            for (int visit = 0; visit < 6; visit++) {
                lines.add(traits + "," + random.nextInt(55, 100) + (ill ? ",yes" : ",no"));
            }
        }
        return lines;
    }

    /** A random walk in each of several shops. */
    private static List<String> prices(int days, int shops) {
        var random = new Random(1);
        List<String> lines = new ArrayList<>(List.of("date,shop,stock,y"));
        int price = 1_000;
        for (int day = 0; day < days; day++) {
            price += random.nextInt(-20, 21);
            for (int shop = 0; shop < shops; shop++) {
                lines.add(LocalDate.of(2023, 1, 1).plusDays(day) + ",s" + shop + "," + (10 * day + random.nextInt(30))
                        + "," + (price + random.nextInt(10)) + ".5");
            }
        }
        return lines;
    }

    @Test
    void seventeenOfTwentyLeaksAreFoundAndAtMostOneSoundTableIsBlamed() throws IOException {
        List<String> missed = new ArrayList<>();
        List<String> blamed = new ArrayList<>();
        for (int seed = 0; seed < 40; seed++) {
            Shape shape = List.of(Shape.values()).get(seed % 20);
            List<String> found = warnings(SeededTable.lines(shape, seed));
            if (shape.flag.isEmpty()
                    ? !found.isEmpty()
                    : found.stream().noneMatch(line -> line.endsWith(shape.flag + " k"))) {
                (shape.flag.isEmpty() ? blamed : missed).add(shape + ", seed " + seed + ": " + found);
            }
        }
        System.out.println("missed " + missed + "; blamed " + blamed);
        assertThat(missed).hasSizeLessThanOrEqualTo(3);
        assertThat(blamed).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void thePenguinsGetNoWarning() {
        for (String label : List.of("species", "sex", "body_mass_g")) {
            assertThat(warnings(Path.of("examples/penguins.csv"), label))
                    .as(label)
                    .isEmpty();
        }
    }

    @Test
    @Tag("models")
    void adultGetsNoWarningAndHotelRatesDo() throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(TestData.require("data/adult/adult.data.gz")))) {
            assertThat(warnings(List.of(
                            "age,workclass,fnlwgt,education,education-num,marital-status,occupation,relationship,race,sex,capital-gain,capital-loss,hours-per-week,native-country,y",
                            new String(in.readAllBytes(), StandardCharsets.UTF_8))))
                    .isEmpty();
        }
        assertThat(warnings(TestData.require("data/tables/hotel/train.csv.gz"), "avg_price_per_room"))
                .anyMatch(line -> line.endsWith("--split-time arrival_date"));
    }

    @Test
    void coinTossesAreExposedWithTheSameFiguresInAnyRowOrder() throws IOException {
        List<String> lines = visits(100);
        List<String> found = warnings(lines);
        assertThat(found)
                .singleElement()
                .asString()
                .matches(
                        ".*'Patient ID'.*accuracy of (9\\d|100)% under a random split, but [45]\\d%.*--split-by patient_id");
        Collections.shuffle(lines.subList(1, lines.size()), new Random(2));
        assertThat(warnings(lines)).isEqualTo(found);
        assertThat(warnings(write(lines), ReadOptions.labelled("y"), by("patient_id")))
                .isEmpty();
    }

    @Test
    void smallGroupsAreFoundInATableFarLargerThanTheSample() throws IOException {
        assertThat(warnings(visits(4_000))).singleElement().asString().endsWith("--split-by patient_id");
    }

    @Test
    void timeIsFoundInAnIgnoredColumnAndBesideGroups() throws IOException {
        assertThat(warnings(write(prices(600, 1)), ReadOptions.labelled("y").ignoring("date"), SplitOptions.RANDOM))
                .singleElement()
                .asString()
                .endsWith("--split-time date");
        assertThat(warnings(write(prices(100, 10)), ReadOptions.labelled("y"), by("shop")))
                .singleElement()
                .asString()
                .endsWith("--split-time date");
    }

    private static SplitOptions by(String column) {
        return new SplitOptions(Optional.empty(), Optional.of(column), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"reason,'',70,true", "1,'',70,true", "1,0,70,true", "reason,'',10,false"})
    void aLeakMayHaveAFewGaps(String prefix, String gap, int gapEvery, boolean leak) throws IOException {
        var random = new Random(1);
        List<String> lines = new ArrayList<>(List.of("fee,exit,y"));
        for (int i = 0; i < 700; i++) {
            lines.add(random.nextFloat() + "," + (i % 5 == 0 && i % gapEvery > 0 ? prefix + i % 3 : gap) + ","
                    + (i % 5 == 0));
        }
        assertThat(warnings(lines)).hasSize(leak ? 1 : 0).allMatch(line -> line.contains("'exit' alone"));
    }

    private List<String> memberNotes(List<String> lines, Preprocessing.TargetEncoding target, Optional<String> person)
            throws IOException {
        List<String> notes = new ArrayList<>();
        MemberTable.read(write(lines), ReadOptions.DEFAULTS, List.of(), target, person, notes::add);
        return notes;
    }

    @Test
    void aMemberIsWarnedInTermsOfTheStudyFile() throws IOException {
        List<String> lines = visits(100);
        lines.replaceAll(line -> line + (line.endsWith(",y") ? ",therapy" : line.endsWith("yes") ? ",drugs" : ","));
        lines.add(3, "1,2,3,4,,");
        var classes = new Preprocessing.ClassTarget("y", List.of("no", "yes"));
        assertThat(memberNotes(lines, classes, Optional.empty()))
                .satisfiesExactly(
                        line -> assertThat(line).contains("'therapy' alone", "under ignore"),
                        line -> assertThat(line).contains("'Patient ID'", "as person"));
        assertThat(memberNotes(visits(100), classes, Optional.of("patient_id"))).isEmpty();
        assertThat(memberNotes(prices(600, 1), new Preprocessing.NumberTarget("y", 0, 1, null), Optional.empty()))
                .singleElement()
                .asString()
                .contains("order of 'date'", "--test");
    }
}
