package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.ColumnFixture.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.column.CalendarCycle;
import computer.autonet.port.training.EncodedExamples;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DATA-08: what the columns of training data become. */
class ColumnMeaningTest {
    private static final LocalDate SUNDAY = LocalDate.of(2023, 1, 1);

    @TempDir
    Path temp;

    private ColumnFixture feature(int rows, IntFunction<Object> cell, String... flags) throws IOException {
        return new ColumnFixture(temp, table("x;y", rows, i -> cell.apply(i) + ";c" + i % 2), flags);
    }

    private ColumnFixture label(int rows, IntFunction<Object> cell, String... flags) throws IOException {
        return new ColumnFixture(temp, table("x;y", rows, i -> i + ";" + cell.apply(i)), flags);
    }

    private static String day(int number, String pattern) {
        return SUNDAY.plusDays(number).format(DateTimeFormatter.ofPattern(pattern, Locale.US));
    }

    @Test
    void datesGiveATrendAndCyclesInEverySpelling() throws IOException {
        ColumnFixture iso = feature(365, SUNDAY::plusDays);
        assertThat(iso.description).contains("x date 2023-01-01 to 2023-12-31");
        List<Float> nextMonday = iso.read("x\n2024-01-01\n").get(0);
        assertThat(nextMonday.get(0)).isCloseTo(183 / 105.366f, within(1e-4f));
        assertThat(nextMonday.subList(1, 10)).containsExactly(1f, 0f, 0f, 0f, 0f, 0f, 0f, 0f, 1f);
        for (String pattern :
                List.of("dd.MM.yyyy", "M/d/yy", "dd/MM/yy", "MMM d, yyyy", "yyyyMMdd", "yyyy-MM-dd '00:00:00'")) {
            assertThat(feature(365, i -> day(i, pattern)).examples).as(pattern).isEqualTo(iso.examples);
        }
        assertThat(feature(90, i -> SUNDAY.plusDays(i / 3)).firstNumeric().cycles())
                .containsExactly(CalendarCycle.WEEKDAY);
        assertThat(feature(24, i -> i + ":30").firstNumeric().cycles()).containsExactly(CalendarCycle.TIME_OF_DAY);
        assertThat(feature(30, i -> i == 0 ? "9999-12-31" : SUNDAY.plusDays(i)).description)
                .contains("to 2023-01-30", "1 missing");
    }

    @Test
    void aStrayCellAmongDatesIsMissingAndNamed() throws IOException {
        EncodedExamples blank = feature(40, i -> i == 7 ? "" : SUNDAY.plusDays(i)).examples;
        ColumnFixture clean = feature(40, SUNDAY::plusDays);
        for (String stray : List.of("2023-02-30", "soon", "45000", "02/01/2023")) {
            IntFunction<Object> cell = i -> i == 7 ? stray : SUNDAY.plusDays(i);
            ColumnFixture found = feature(40, cell);
            assertThat(found.examples).as(stray).isEqualTo(blank);
            assertThat(found.notes()).contains("line 9", stray);
            assertThat(clean.read(table("x", 40, i -> "" + cell.apply(i))).get(7))
                    .containsOnly(0f);
            assertThat(clean.notes()).contains("line 9", stray);
            assertThatThrownBy(() -> clean.read("x\n" + stray)).hasMessageContaining(stray);
        }
        assertThat(feature(40, i -> day(i, i == 20 ? "M/d/yyyy" : "d/M/yyyy")).notes())
                .contains("'1/21/2023' (1 row)");
        assertThat(feature(40, i -> "5/20/" + (45 + i)).notes()).contains("two-digit year", "(5 rows)");
    }

    @Test
    void categoriesThatResembleNumbersOrDatesStayCategories() throws IOException {
        List<IntFunction<Object>> columns = List.of(
                i -> i < 40 ? "XY".substring(i % 2, i % 2 + 1) : i % 22,
                i -> i < 40 ? "Basement " + i % 2 : i % 22,
                i -> 3 + i % 3 + "G",
                i -> String.format(Locale.ROOT, "%d-%02d", 2000 + i % 13, 1 + i % 13));
        for (IntFunction<Object> cell : columns) {
            assertThat(feature(200, cell).description).contains("x categorical");
            assertThat(label(200, cell).model.task()).isEqualTo(LearningTask.CLASSIFICATION);
        }
        ColumnFixture streets = feature(200, i -> i % 30 + (i % 2 == 0 ? " Main St" : " Oak Ave"));
        assertThat(streets.description).contains("x categorical 30 values");
        assertThat(streets.notes()).contains("not read as numbers");
        assertThat(label(200, i -> i < 50 ? "unknown" : i % 15).model.labels()).hasSize(16);
    }

    @Test
    void threeDecimalsAreNotThousands() throws IOException {
        for (String whole : List.of("100", "999", "-999")) {
            assertThat(feature(40, i -> i == 0 ? whole : "4." + (900 + i)).value("x\n4.910"))
                    .isCloseTo(4.91, within(1e-3));
        }
        assertThat(feature(41, i -> "€1." + (700 + i)).firstNumeric().mean()).isCloseTo(1.72, within(1e-3));
        assertThat(feature(41, i -> "¥1," + (700 + i)).firstNumeric().mean()).isEqualTo(1720);
    }

    @Test
    void naIsMissingAmongUpperCaseWordsAndWhereNumbersUseIt() throws IOException {
        assertThat(label(90, i -> List.of("NA", "SPAM", "HAM").get(i % 3)).model.labels())
                .containsExactly("HAM", "SPAM");
        IntFunction<Object> code = i -> List.of("NA", "AD", "CN").get(i % 3);
        assertThat(label(90, code).model.labels()).contains("NA");
        String fromR = table("x,y", 90, i -> (i == 1 ? "NA" : i) + "," + code.apply(i));
        assertThat(new ColumnFixture(temp, fromR).model.labels()).containsExactly("AD", "CN");
    }

    @Test
    void typedStringsThatSpellOneNumberStayApart() throws IOException {
        List<String> versions = List.of("3.1", "3.10", "dev");
        String json = table("", 30, i -> "{\"x\":" + i + ",\"y\":\"" + versions.get(i % 3) + "\"}");
        var found = new ColumnFixture(temp, json);
        found.read(json);
        assertThat(found.model.labels()).isEqualTo(versions);
        assertThat(found.truths.subList(0, 3)).isEqualTo(versions);
    }

    @Test
    void anAmbiguousOrderIsAskedAbout() throws IOException {
        assertThatThrownBy(() -> feature(12, i -> day(i, "dd/MM/yyyy")))
                .hasMessageContainingAll("line 3", "'02/01/2023'", "--date-order");
        assertThat(feature(12, i -> day(i, "dd/MM/yyyy"), "--date-order=mdy").description)
                .contains("to 2023-12-01");
        assertThat(feature(12, i -> day(i, "dd.MM.yyyy")).description).contains("to 2023-01-12");
        assertThatThrownBy(() -> feature(40, i -> day(i, "yy-MM-dd"))).hasMessageContaining("--date-order ymd");
        assertThatThrownBy(() -> feature(30, i -> day(i, i >= 20 && i < 26 ? "M/d/yyyy" : "d/M/yyyy")))
                .hasMessageContainingAll("line 22", "order dmy");
    }

    @Test
    void moneyPercentAndAUniformUnitAreNumbers() throws IOException {
        EncodedExamples plain = feature(30, i -> i + ".25").examples;
        for (String form : List.of("$#.25", "#,25 €", "#.25 kg", "#25%")) {
            assertThat(feature(30, i -> form.replace("#", "" + i)).examples)
                    .as(form)
                    .isEqualTo(plain);
        }
        assertThat(label(30, i -> "$" + (i + 1) + ",000").description).contains("regression, mean 15500");
        assertThatThrownBy(() -> feature(30, i -> i + (i == 7 ? " lb" : " kg")))
                .hasMessageContainingAll("line 9", "'7 lb'", "'kg'");
        assertThat(feature(90, i -> i % 30 + "" + "ABCDEF".charAt(i % 6)).description)
                .contains("x categorical");
        assertThat(label(30, i -> i < 9 ? ">50K" : "<=50K").model.labels()).containsExactly("<=50K", ">50K");
    }

    @Test
    void limitsAreNumbersAndRemarksAreMissing() throws IOException {
        IntFunction<Object> lab = i -> i % 9 == 0 ? "<0.5" : i % 17 == 0 ? ">200" : i + ".1";
        ColumnFixture limits = feature(200, lab);
        assertThat(limits.notes()).contains("'<0.5', '>200' (33 rows)");
        assertThat(limits.value("x\n>200\n")).isCloseTo(200, within(1e-3));
        assertThat(label(200, lab).model.task()).isEqualTo(LearningTask.REGRESSION);
        ColumnFixture remarks = feature(
                60, i -> i < 20 ? List.of("-", "n.d.", "#DIV/0!", "pending").get(i % 4) : i);
        assertThat(remarks.notes()).contains("read as missing", "'pending' (20 rows)");
        assertThat(remarks.examples).isEqualTo(feature(60, i -> i < 20 ? "" : i).examples);
        assertThatThrownBy(() -> feature(60, i -> i == 5 ? "five" : i)).hasMessageContaining("'five'");
        assertThatThrownBy(() -> label(60, i -> i == 5 ? "-" : i % 2)).hasMessageContaining("line 7");
    }

    @ParameterizedTest
    @CsvSource({
        "1700000000,0.1",
        "1700000000000,1",
        "1700000000000000000,1",
        "-90000000000000000000000,1",
        "48.1,0.0000001"
    })
    void largeNumbersKeepTheirDifferences(BigDecimal start, BigDecimal step) throws IOException {
        IntFunction<Object> cell =
                i -> start.add(step.multiply(BigDecimal.valueOf(i))).toPlainString();
        ColumnFixture large = feature(200, cell);
        assertThat(large.firstNumeric().scale() / step.doubleValue()).isCloseTo(57.734, within(1e-3));
        assertThat(large.read(table("x", 200, i -> "" + cell.apply(i)))).doesNotHaveDuplicates();
        ColumnFixture target = label(200, cell);
        target.read("x;y\n1;" + cell.apply(7));
        assertThat((BigDecimal) target.model.predictedValue(Float.parseFloat(target.truths.get(0))))
                .isEqualByComparingTo("" + cell.apply(7));
    }

    @Test
    void placeholdersAreMissingAndOtherOutliersAreClipped() throws IOException {
        for (int every : List.of(400, 3)) {
            EncodedExamples blank = feature(400, i -> i % every == 0 ? "" : 45 + i % 61).examples;
            for (String placeholder : List.of("999999", "-999", "999.9", "65535", "888888", "99999999999")) {
                ColumnFixture found = feature(400, i -> i % every == 0 ? placeholder : 45 + i % 61);
                assertThat(found.examples).as(placeholder).isEqualTo(blank);
                assertThat(found.notes()).contains("line 2", "outlier", placeholder);
            }
        }
        ColumnFixture grams = feature(400, i -> i < 3 ? 72_000 + i : 45 + i % 61);
        assertThat(grams.firstNumeric().scale()).isBetween(17.0, 18.0);
        assertThat(grams.value("x\n80000\n")).isCloseTo(165, within(1e-3));
        assertThat(label(400, i -> i == 0 ? 999_999 : i % 61).description).contains("399 rows", "'999999'");
        assertThat(feature(400, i -> i == 0 ? 999_999 : i % 61, "--numeric=x")
                        .firstNumeric()
                        .adjustment())
                .isNull();
        assertThat(feature(400, i -> i < 370 ? 0 : 1 << (i - 370))
                        .firstNumeric()
                        .adjustment())
                .as("a long tail")
                .isNull();
    }

    @Test
    void naIsAClassAmongCodesAndInTypedText() throws IOException {
        ColumnFixture regions = label(90, i -> List.of("NA", "EMEA", "APAC").get(i % 3));
        assertThat(regions.model.labels()).containsExactly("APAC", "EMEA", "NA");
        assertThat(regions.firstNumeric().mean()).isEqualTo(44.5);
        IntFunction<Object> animals = i -> List.of("NA", "cat", "dog").get(i % 3);
        assertThat(label(90, animals).description).contains("60 rows", "'NA' (30 rows) as missing");
        assertThat(label(90, animals, "--categorical=y").examples.count()).isEqualTo(90);
        String json = table("{\"x\":1,\"y\":null}", 90, i -> "{\"x\":" + i + ",\"y\":\"" + animals.apply(i) + "\"}");
        assertThat(new ColumnFixture(temp, json).examples.count()).isEqualTo(90);
    }

    @ParameterizedTest
    @CsvSource({
        "PassengerId,1,1,true",
        "customer_id,5000,37,true",
        "Order No.,1001,2,true",
        "line,0,1,true",
        "CUSTID,5000,37,true",
        "InvoiceNo,5000,17,true",
        "Kundennr.,5000,17,true",
        "Rechnungsnummer,5000,17,true",
        "SK_ID_CURR,100002,3,true",
        "ticket,100000000,1,true",
        "amount_paid,10,2,false",
        "uric_acid,30,2,false",
        "dose_mg,1,1,false",
        "year,1800,1,false",
        "paid,100,37,false",
        "area,30,2,false"
    })
    void runningNumbersAreLeftOut(String name, int start, int step, boolean ignored) throws IOException {
        String rows = table(name + ",age,y", 200, i -> (start + i * step) + "," + i % 50 + ",c" + i / 100);
        assertThat(new ColumnFixture(temp, rows).description).contains(name + (ignored ? " ignored" : " numeric"));
        assertThat(new ColumnFixture(temp, rows, "--numeric", name).description).contains(name + " numeric");
    }

    @Test
    void paddedDigitsAreCodes() throws IOException {
        assertThat(feature(400, i -> String.format(Locale.ROOT, "%05d", i % 100 * 900)).description)
                .contains("x categorical 100 values");
        assertThat(feature(40, i -> "0" + i % 9 + "30").description).contains("x numeric");
        String json = table("", 40, i -> "{\"x\":\"00" + i % 9 + "\",\"y\":" + i % 2 + "}");
        assertThat(new ColumnFixture(temp, json).description).contains("x categorical 9 values: '000'");
    }

    @Test
    void equalNumbersAreOneValue() throws IOException {
        List<String> spellings = List.of("1", "1.000", "01", "1e0", "+1", "2.5", "2.50");
        assertThat(label(70, i -> spellings.get(i % 7), "--task=classification")
                        .model
                        .labels())
                .containsExactly("1", "2.5");
        assertThat(label(20, i -> (1L << 60) + i % 2).model.labels()).hasSize(2);
        assertThat(feature(20, i -> i < 9 ? 500 : "2.200").examples)
                .isEqualTo(feature(20, i -> i < 9 ? 500 : 2200).examples);
    }

    @Test
    void shortDottedDatesAreToldFromVersions() throws IOException {
        assertThat(feature(60, i -> (1 + i % 28) + "." + (1 + i % 12) + ".24").examples)
                .isEqualTo(feature(60, i -> "2024-" + (1 + i % 12) + "-" + (1 + i % 28)).examples);
        assertThat(feature(60, i -> "1." + (1 + i % 12) + "." + (20 + i / 12)).examples)
                .isEqualTo(feature(60, i -> (2020 + i / 12) + "-" + (1 + i % 12) + "-1").examples);
        assertThat(feature(60, i -> (1 + i % 2) + "." + (1 + i % 3) + "." + (10 + i % 4)).description)
                .contains("x categorical");
    }
}
