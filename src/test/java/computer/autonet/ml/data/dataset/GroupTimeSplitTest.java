package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.dataset.split.SplitLayout;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.port.training.EncodedExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DATA-10. The column {@code a} spells out a row's group and day. */
class GroupTimeSplitTest {
    private static final SplitOptions BOTH = new SplitOptions(Optional.empty(), Optional.of("g"), Optional.of("day"));

    @TempDir
    Path temp;

    private record Row(long group, long day) {}

    private Path table(int groups, int days, int stagger) throws IOException {
        List<String> lines = new ArrayList<>(List.of("a,g,day,w,y"));
        for (int group = 0; group < groups; group++) {
            for (int day = group * stagger; day < group * stagger + days; day++) {
                lines.add(
                        (1_000 * group + day) + ".1,g" + group + "," + day + "," + day % 3 + ",c" + (group + day) % 2);
            }
        }
        return Files.write(Files.createTempFile(temp, "", ".csv"), lines);
    }

    private static List<Row> rows(EncodedExamples set, DataAnalysis analysis) {
        var a = analysis.preprocessing()
                .input()
                .tablePart()
                .orElseThrow()
                .numeric()
                .get(0);
        return IntStream.range(0, set.count())
                .mapToLong(i -> Math.round(set.numeric(i, 0) * a.scale() + a.mean()))
                .mapToObj(value -> new Row(value / 1_000, value % 1_000))
                .toList();
    }

    private static void assertSameGrouping(List<Long> keys, List<Row> rows) {
        List<Long> groups = rows.stream().map(Row::group).toList();
        assertThat(keys.stream().map(keys::indexOf).toList())
                .isEqualTo(groups.stream().map(groups::indexOf).toList());
    }

    @ParameterizedTest
    @CsvSource({"20,50,0,600,50", "100,10,10,800,200", "100,10,5,795,200", "2,500,0,400,100"})
    void validationIsLaterThanTrainingAndSharesNoGroup(int groups, int days, int stagger, int trained, int held)
            throws IOException {
        try (var importer = new DataImporter(ReadOptions.labelled("y"), BOTH, line -> {})) {
            DataAnalysis analysis = importer.analyze(table(groups, days, stagger), () -> temp);
            ImportedData data = importer.splitShared(analysis, Optional.empty(), 1);
            List<Row> training = rows(data.shards().get(0), analysis);
            List<Row> validation = rows(data.validation(), analysis);
            long lastDay = training.stream().mapToLong(Row::day).max().orElseThrow();
            assertThat(training).hasSize((int) data.trainingCount()).hasSizeBetween(trained - 5, trained + 5);
            assertThat(validation)
                    .hasSizeBetween(held - 1, held + 1)
                    .allMatch(row -> row.day() > lastDay)
                    .extracting(Row::group)
                    .doesNotContainAnyElementsOf(
                            training.stream().map(Row::group).toList());
            assertSameGrouping(data.groups(), validation);
            assertThat(rows(
                            importer.unsplit(analysis, 1, new SplitLayout(1, 1, true, false))
                                    .shards()
                                    .get(0),
                            analysis))
                    .hasSize(1_000)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void groupsThatTestAndTrainingShareAreNotScored() throws IOException {
        for (SplitOptions options :
                List.of(BOTH, new SplitOptions(Optional.empty(), Optional.of("g"), Optional.empty()))) {
            try (var importer = new DataImporter(ReadOptions.labelled("y"), options, line -> {})) {
                DataAnalysis analysis = importer.analyze(table(10, 6, 0), () -> temp);
                ImportedData data = importer.splitShared(analysis, Optional.of(table(15, 8, 0)), 1);
                assertThat(rows(data.test().get(0), analysis)).hasSize(40).allMatch(row -> row.group() >= 10);
                assertThat(importer.notes()).anyMatch(note -> note.startsWith("note: 10 of 15 test groups"));
                Path seen = table(10, 8, 0);
                assertThatThrownBy(() -> importer.splitShared(analysis, Optional.of(seen), 1))
                        .hasMessageContainingAll("SPLIT_INVALID", "--test");
            }
        }
    }

    @Test
    void aRefitKeepsTheRatioOfWeightsBetweenFiles() throws IOException {
        Path old = Files.writeString(temp.resolve("old.csv"), "a,w,y\n" + "0.5,1,p\n1.5,1,q\n".repeat(6));
        Path recent = Files.writeString(temp.resolve("new.csv"), "a,w,y\n" + "0.5,7,p\n1.5,7,q\n".repeat(6));
        var options = new SplitOptions(Optional.of(recent), Optional.empty(), Optional.empty(), Optional.of("w"));
        try (var importer = new DataImporter(ReadOptions.labelled("y"), options, line -> {})) {
            EncodedExamples all = importer.unsplit(
                            importer.analyze(old, () -> temp), 1, new SplitLayout(1, 1, true, false))
                    .shards()
                    .get(0);
            assertThat(IntStream.range(0, all.count()).mapToObj(all::weight))
                    .hasSize(24)
                    .containsOnly(0.25f, 1.75f);
        }
    }

    @Test
    void aSingleGroupIsRefused() throws IOException {
        try (var importer = new DataImporter(ReadOptions.labelled("y"), BOTH, line -> {})) {
            DataAnalysis analysis = importer.analyze(table(1, 100, 0), () -> temp);
            assertThatThrownBy(() -> importer.splitShared(analysis, Optional.empty(), 1))
                    .hasMessageContaining("more groups");
        }
    }

    @Test
    void everyTestRowCarriesItsGroupAndWeight() throws IOException {
        try (var importer =
                new DataImporter(ReadOptions.labelled("y"), BOTH.weightedBy(Optional.of("w")), line -> {})) {
            DataAnalysis analysis = importer.analyze(table(20, 20, 0), () -> temp);
            ImportedData data = importer.splitShared(analysis, Optional.of(table(24, 3, 0)), 1);
            EncodedExamples test = data.test().get(0);
            assertSameGrouping(data.groups(), rows(test, analysis));
            assertThat(IntStream.range(0, test.count()).mapToObj(test::weight))
                    .hasSize(12)
                    .startsWith(Float.MIN_NORMAL, 1f, 2f);
        }
    }
}
