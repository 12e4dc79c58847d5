package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.SampleFiles.FIXTURES;
import static computer.autonet.ml.data.dataset.SampleFiles.csv;
import static computer.autonet.ml.data.dataset.SampleFiles.jsonLines;
import static computer.autonet.ml.data.dataset.SampleFiles.parquet;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.format.KeyValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One table in every format, with varying units, zones and spellings. */
class CrossFormatTest {
    private static final List<String> UNITS = List.of("s", "ms", "us", "ns");
    private static final List<LongFunction<Object>> DURATIONS = List.of(
            seconds -> clock(seconds / 3_600, seconds),
            seconds -> seconds / 86_400 + " days " + clock(seconds / 3_600 % 24, seconds),
            seconds -> Duration.ofSeconds(seconds).toString(),
            seconds -> seconds / 3_600 + "h " + seconds / 60 % 60 + "m " + seconds % 60 + "s",
            seconds -> seconds * 1_000 + " ms",
            seconds -> seconds < 3_600 ? clock(0, seconds).substring(2) : clock(seconds / 3_600, seconds));

    private record Call(long took, ZonedDateTime called, BigDecimal share, String label) {}

    /** @param lossy the columns whose unit or local time the file does not state */
    private record Form(String name, byte[] content, List<String> lossy) {}

    @TempDir
    Path temp;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void data07AModelOfAnyFormatReadsAnyOtherAlikeOrNamesTheColumn(int seed) throws IOException {
        List<Form> forms = forms(seed);
        for (Form training : forms) {
            var model = new ColumnFixture(temp, training.content, ReaderRevision.THIRD);
            assertThat(model.model.input().tablePart().orElseThrow().numeric()).hasSize(3);
            List<List<Float>> expected = model.read(training.content);
            for (Form other : forms) {
                String pair = "seed " + seed + ": " + training.name + " reads " + other.name;
                List<String> lossy = Stream.concat(training.lossy.stream(), other.lossy.stream())
                        .toList();
                try {
                    Set<String> changed = changedColumns(model, expected, model.read(other.content));
                    assertThat(changed)
                            .as(pair)
                            .isSubsetOf(lossy)
                            .allMatch(name -> model.notes().contains("('" + name + "')"));
                } catch (DataException refused) {
                    assertThat(lossy)
                            .as("%s: %s", pair, refused)
                            .anyMatch(name -> refused.problem().contains("('" + name + "')"));
                }
            }
        }
    }

    @Test
    @Tag("models")
    void theAnswersOfATrainedModelAreTheSameForEveryFormat() throws IOException {
        List<Form> forms =
                forms(13).stream().filter(form -> form.lossy.isEmpty()).toList();
        Path file = temp.resolve("calls");
        for (Form training : forms) {
            Path model = temp.resolve(training.name);
            ModelFolder.write(
                    model,
                    LocalModels.train(Files.write(file, training.content), ReadOptions.labelled("y"), Optional.empty()),
                    LocalModels.CARD);
            Set<List<JsonNode>> answers = new HashSet<>();
            for (Form other : forms) {
                answers.add(LocalModels.predict(model, Files.write(file, other.content))
                        .findValues("probabilities"));
            }
            assertThat(answers).as(training.name).hasSize(1).allMatch(rows -> rows.size() == 40);
        }
    }

    private static Set<String> changedColumns(
            ColumnFixture model, List<List<Float>> expected, List<List<Float>> found) {
        List<String> columns = model.model.input().tablePart().orElseThrow().sources();
        assertThat(found).hasSameSizeAs(expected);
        return IntStream.range(0, columns.size())
                .filter(i -> IntStream.range(0, found.size())
                        .anyMatch(row ->
                                !found.get(row).get(i).equals(expected.get(row).get(i))))
                .mapToObj(columns::get)
                .collect(Collectors.toSet());
    }

    private static List<Form> forms(int seed) throws IOException {
        var random = new SplittableRandom(seed);
        String[] arrow = Files.readAllLines(FIXTURES.resolve("arrow-schemas.txt"))
                .get(seed % 4)
                .split(" ", -1);
        long ticks = (long) Math.pow(1_000, UNITS.indexOf(arrow[0]));
        int longest = seed % 6 == 5 || random.nextBoolean() ? 7_000 : 200_000;
        // In February, May, August and November no clock is changed.
        List<Call> calls = IntStream.range(0, 40)
                .mapToObj(i -> new Call(
                        random.nextInt(600, longest),
                        LocalDate.of(2024, 2 + 3 * random.nextInt(4), 1)
                                .atStartOfDay(ZoneId.of(arrow[1]))
                                .plusMinutes(random.nextInt(40_000)),
                        BigDecimal.valueOf(random.nextInt(1, 900), 5),
                        "c" + i % 2))
                .toList();
        LongFunction<Object> spelled = DURATIONS.get(seed % 6);
        var local = DateTimeFormatter.ofPattern(
                List.of("dd.MM.yyyy HH:mm", "M/d/yyyy h:mm a", "yyyy-MM-dd HH:mm:ss")
                        .get(random.nextInt(3)),
                Locale.US);
        return List.of(
                new Form(
                        "local CSV",
                        utf8(csv(
                                rows(
                                        calls,
                                        spelled,
                                        local::format,
                                        share -> share.movePointRight(2)
                                                        .setScale(4)
                                                        .toString()
                                                        .replace('.', ',') + " %"),
                                ";",
                                String::valueOf)),
                        List.of()),
                new Form(
                        "zoned CSV",
                        utf8(csv(
                                rows(
                                        calls,
                                        DURATIONS.get(random.nextInt(5)),
                                        ZonedDateTime::toOffsetDateTime,
                                        BigDecimal::doubleValue),
                                ",",
                                String::valueOf)),
                        List.of()),
                new Form(
                        "xlsx",
                        xlsx(rows(calls, Duration::ofSeconds, ZonedDateTime::toLocalDateTime, share -> share)),
                        List.of()),
                new Form(
                        "Parquet",
                        parquet(
                                rows(calls, seconds -> seconds * ticks, ZonedDateTime::toInstant, share -> share),
                                page -> {},
                                footer -> footer.addToKey_value_metadata(
                                        new KeyValue("ARROW:schema").setValue(arrow[2]))),
                        List.of()),
                new Form(
                        "JSON",
                        jsonLines(rows(
                                calls,
                                seconds -> Map.of("$seconds", seconds),
                                time -> time.toOffsetDateTime().toString(),
                                share -> share)),
                        List.of()),
                new Form(
                        "JSON in UTC",
                        jsonLines(rows(calls, spelled, time -> time.toInstant().toString(), BigDecimal::toPlainString)),
                        List.of("called")),
                new Form(
                        "xlsx in bare days",
                        xlsx(rows(
                                calls,
                                seconds -> BigDecimal.valueOf(seconds / 86_400.0),
                                local::format,
                                share -> share)),
                        List.of("took")));
    }

    private static List<List<Object>> rows(
            List<Call> calls,
            LongFunction<Object> took,
            Function<ZonedDateTime, Object> called,
            Function<BigDecimal, Object> share) {
        return Stream.concat(
                        Stream.of(List.<Object>of("took", "called", "share", "y")),
                        calls.stream()
                                .map(call -> List.of(
                                        took.apply(call.took),
                                        called.apply(call.called),
                                        share.apply(call.share),
                                        call.label)))
                .toList();
    }

    private static String clock(long hours, long seconds) {
        return String.format(Locale.ROOT, "%d:%02d:%02d", hours, seconds / 60 % 60, seconds % 60);
    }
}
