package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.ColumnFixture.table;
import static computer.autonet.ml.data.dataset.SampleFiles.FIXTURES;
import static computer.autonet.ml.data.dataset.SampleFiles.utf8;
import static computer.autonet.ml.data.dataset.SampleFiles.xlsx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.DecimalMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-08: durations, clocks, zones and infinities. */
class UnitsAndZonesTest {
    @TempDir
    Path temp;

    private static String column(IntFunction<Object> cell) {
        return table("x;y", 60, i -> cell.apply(i) + ";c" + i % 2);
    }

    private ColumnFixture feature(IntFunction<Object> cell) throws IOException {
        return new ColumnFixture(temp, column(cell));
    }

    private static String race(int row) {
        return row < 30 ? (30 + row) + ":10" : "1:" + (row - 20) + ":30";
    }

    private static double value(ColumnFixture model, String cell) throws IOException {
        return model.value("x;y\n" + cell + ";c0\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "45:10|2710",
                "0:45:10|2710",
                "5:00|300",
                "1:23.5|83.5",
                "26:00:00|93600",
                "-0:05:00|-300",
                "0 days 00:45:10|2710",
                "1 day, 0:00:01|86401",
                "-1 days +23:59:00|-60",
                "P0DT0H45M10S|2710",
                "1h5m30s|3930",
                "2 hours, 5 mins|7500",
                "1,5 h|5400",
                "250 µs|0.00025",
                "45m|2700"
            })
    void aDurationIsItsSecondsInAnySpelling(String cell, double seconds) throws IOException {
        assertThat(value(feature(UnitsAndZonesTest::race), cell)).isCloseTo(seconds, within(0.01));
    }

    @Test
    void theColumnDecidesWhatAShortClockMeans() throws IOException {
        ColumnFixture race = feature(UnitsAndZonesTest::race);
        assertThat(race.notes()).contains("('x')", "minutes and seconds", "(30 rows)");
        assertThat(race.firstNumeric().mean()).isEqualTo(3890);
        assertThat(value(feature(i -> "0:" + (10 + i % 50) + ":00"), "12:30")).isCloseTo(750, within(0.01));
        assertThat(value(feature(i -> LocalTime.of(i % 24, i, i % 2)), "12:30")).isCloseTo(45_000, within(0.01));
        assertThat(new ColumnFixture(temp, column(i -> i + ":30").replace("x;", "hours;"))
                        .firstNumeric()
                        .mean())
                .isEqualTo(30 * 3_600);
        ColumnFixture songs = feature(i -> i % 9 + ":45");
        songs.read("x\n0:03:45\n");
        assertThat(songs.notes()).contains("('x')", "taken as hours and minutes");
    }

    @Test
    void aLabelOfDurationsIsRegressedInSeconds() throws IOException {
        for (IntFunction<Object> cell :
                List.<IntFunction<Object>>of(UnitsAndZonesTest::race, i -> (i < 30 ? "0:" : "") + race(i))) {
            assertThat(new ColumnFixture(temp, column(cell).replace("x;y", "y;x")).description)
                    .contains("regression, mean 3890.0", "in s");
        }
    }

    @Test
    void unitsOfTimeAreConvertedButNeverGuessed() throws IOException {
        assertThat(value(feature(i -> i + " min"), "1:30:00")).isCloseTo(90, within(0.01));
        assertThat(feature(i -> i == 0 ? 0 : i % 2 == 0 ? i + " min" : i * 60 + " s")
                        .firstNumeric()
                        .mean())
                .isEqualTo(1770);
        assertThatThrownBy(() -> value(feature(i -> i), "PT5M")).hasMessageContainingAll("('x')", "is a duration");
        assertThatThrownBy(() -> value(feature(i -> i + " m"), "5 min")).hasMessageContaining("in 'm'");
        assertThatThrownBy(() -> feature(i -> i == 3 ? 17 : race(i)))
                .hasMessageContainingAll("line 5", "no unit of time");
        assertThat(feature(i -> List.of("1d", "1w", "3m").get(i % 3)).description)
                .contains("x categorical");
    }

    @ParameterizedTest
    @ValueSource(strings = {"laps.0", "s", "ms", "us", "ns"})
    void arrowsDurationsKeepTheirUnits(String name) throws IOException {
        var model = new ColumnFixture(temp, column(UnitsAndZonesTest::race).replace("x;", name + ";"));
        assertThat(model.read(Files.readAllBytes(FIXTURES.resolve("durations.parquet"))))
                .isEqualTo(model.read(name + "\n0:45:10\n"));
    }

    @Test
    void aTimeWithoutAZoneHasThatOfTheTrainingData() throws IOException {
        IntFunction<Object> local = i -> LocalDateTime.of(2024, 1, 1, 0, 0).plusHours(7L * i);
        ColumnFixture zoned = feature(i -> local.apply(i) + "-08:00");
        assertThat(zoned.read("x\n2024-01-05T17:00Z\n")).isEqualTo(zoned.read("x\n2024-01-05 09:00\n"));
        assertThat(zoned.notes()).contains("('x')", "UTC-08:00");
        assertThat(feature(i -> local.apply(i) + (i % 2 == 0 ? "-08:00" : "")).examples)
                .isEqualTo(zoned.examples);
        ColumnFixture plain = feature(local);
        assertThat(plain.read("x\n2024-01-05 09:00\n")).isEqualTo(plain.read("x\n2024-01-05 09:00 Asia/Tokyo\n"));
        assertThat(plain.notes()).contains("('x')", "without its zone");
        ColumnFixture times = feature(i -> i % 24 + ":00:00-08:00");
        assertThat(times.read("x\n04:00:00Z\n")).isEqualTo(times.read("x\n20:00\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"inf", "-Inf", "Infinity", "∞", "1.#INF"})
    void anInfinityIsMissingAndNamed(String infinity) throws IOException {
        ColumnFixture ratios = feature(i -> i % 5 == 0 ? infinity : i % 7);
        assertThat(ratios.notes()).contains("read as missing", infinity, "(12 rows)");
        assertThat(ratios.examples).isEqualTo(feature(i -> i % 5 == 0 ? "" : i % 7).examples);
        assertThat(ratios.read("{\"x\":-Infinity}")).isEqualTo(ratios.read("x\nNA\n"));
        assertThat(new ColumnFixture(temp, column(i -> i == 0 ? infinity : i).replace("x;y", "y;x")).description)
                .contains("59 rows", "1 more without a label");
    }

    @Test
    void aModelOfTheSecondRevisionKeepsItsReading() throws IOException {
        var race = new ColumnFixture(temp, utf8(column(UnitsAndZonesTest::race)), ReaderRevision.SECOND);
        assertThat(race.model.toJson().toString()).doesNotContain("reader", "clock", "offsets");
        assertThat(value(race, "45:10")).isCloseTo(162_600, within(0.1));
        var days = new ColumnFixture(temp, utf8(column(i -> i)), ReaderRevision.SECOND);
        assertThat(days.read("x\n1.5\n"))
                .isEqualTo(days.read(xlsx(List.of(List.of("x"), List.of(Duration.ofHours(36))))));
        assertThat(days.notes()).contains("('x')", "number of days");
    }

    @Test
    void fedl01MembersReadTheSameSecondsFromAnySpelling() throws IOException {
        for (String content : List.of(
                "x,y\n45:10,1\n1:05:30,2\n2:00:00,inf\n",
                "x,y\nPT45M10S,1\n1h 5m 30s,2\n",
                "{\"x\":{\"$seconds\":2710},\"y\":1}{\"x\":{\"$seconds\":3930},\"y\":2}")) {
            ParsedColumn cells = MemberTable.read(
                            Files.writeString(temp.resolve("m"), content),
                            ReadOptions.DEFAULTS,
                            List.of(),
                            new Preprocessing.NumberTarget("y", 0, 1, null),
                            line -> {})
                    .inputs()
                    .get(0);
            assertThat(IntStream.range(0, cells.size()).mapToObj(row -> cells.value(row, ParsedColumn.CellKind.NUMBER)))
                    .containsExactly(2710.0, 3930.0);
        }
    }

    @Test
    void aSuperscriptIsNoDigit() throws IOException {
        assertThat(CellInterpreter.number("10²", CellType.STRING, DecimalMark.POINT, ReaderRevision.THIRD))
                .isEmpty();
        assertThatThrownBy(() -> feature(i -> i == 3 ? "10²" : i)).hasMessageContainingAll("line 5", "'10²'");
        assertThatThrownBy(() -> value(feature(i -> i), "12¹")).hasMessageContaining("'12¹'");
        assertThat(value(feature(i -> i + " m²"), "10 m²")).isCloseTo(10, within(0.01));
    }

    @ParameterizedTest
    @CsvSource({"1:30,5400", "20:00:00-08:00,14400", "01:00:00+02:00,82800"})
    void fedl01AJointModelReadsATimeOfDayAsItsMembersDid(String cell, double seconds) throws IOException {
        MemberTable member = MemberTable.read(
                Files.writeString(temp.resolve("m"), "x,y\n" + cell + ",1\n"),
                ReadOptions.DEFAULTS,
                List.of(),
                new Preprocessing.NumberTarget("y", 0, 1, null),
                line -> {});
        ColumnFixture joint = feature(i -> LocalTime.of(1, i));
        Objects.requireNonNull(joint.model.conventions())
                .put("x", member.jointFormat(ParsedColumn.CellKind.TIME, false));

        assertThat(member.inputs().get(0).value(0, ParsedColumn.CellKind.TIME)).isEqualTo(seconds);
        assertThat(value(joint, cell)).isCloseTo(seconds, within(0.1));
    }

    @Test
    void aStoredDurationAsTextIsItsSeconds() throws IOException {
        List<String> texts = new ArrayList<>();
        Path book = Files.write(temp.resolve("book"), xlsx(List.of(List.of("x"), List.of(Duration.ofSeconds(2_710)))));
        SampleFiles.read(DataFile.of(book), row -> texts.add(CellInterpreter.text(row, 0)));
        assertThat(texts).containsExactly("2710");
    }
}
