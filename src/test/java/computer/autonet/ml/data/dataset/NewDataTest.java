package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.ColumnFixture.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New data is read as the training data was. */
class NewDataTest {
    @TempDir
    Path temp;

    private ColumnFixture german() throws IOException {
        return new ColumnFixture(temp, "rent;rooms;y\n2.200;2,5;a\n500;3;b\n900;;b\n");
    }

    @Test
    void theModelsMarkHoldsUnlessTheFileProvesAnother() throws IOException {
        ColumnFixture flats = german();
        assertThat(flats.value("rent;rooms\n2.200;3\n")).isCloseTo(2200, within(0.01));
        assertThat(flats.notes).isEmpty();
        assertThat(flats.value("rent;rooms\n2,200;3.5\n")).isCloseTo(2200, within(0.01));
        assertThat(flats.notes()).contains("decimal point");
        assertThat(flats.value("rent;rooms\n2.200;3\n", "--decimal=point")).isCloseTo(2.2, within(0.01));
        assertThat(flats.value("{\"rent\":2.200,\"rooms\":3}", "--decimal=comma"))
                .isCloseTo(2.2, within(0.01));
        assertThat(flats.value("{\"rent\":\"2.200\",\"rooms\":3.5}")).isCloseTo(2200, within(0.01));
    }

    @Test
    void aMissingNumberIsNamedIfTheTrainingDataHadNone() throws IOException {
        ColumnFixture flats = german();
        flats.read("rent;rooms\n500;\n");
        assertThat(flats.notes).isEmpty();
        flats.read("rent;rooms\n500;3\n;3\n");
        assertThat(flats.notes()).contains("line 3", "rent", "its mean is used");
    }

    @Test
    void aModelWithoutConventionsKeepsItsReadingAndItsBytes() throws IOException {
        ColumnFixture flats = german();
        flats.model = new Preprocessing(
                new TableInput(List.of(new NumericColumn("rent", 1, 2, false, null, null)), List.of()),
                flats.model.target());
        assertThat(flats.model.toJson())
                .hasToString(
                        ("{'input':{'type':'table','numeric':[{'column':'rent','mean':1.0,'scale':2.0,'missingFlag':false}],"
                                        + "'categorical':[]},'target':{'type':'classification','column':'y','labels':['a','b']}}")
                                .replace('\'', '"'));
        assertThat(flats.value("rent\n2.200\n")).isCloseTo(2.2, within(0.01));
        assertThat(flats.notes()).contains("--decimal");
        assertThatThrownBy(() -> flats.read("rent\n$5\n")).hasMessageContaining("without a unit");
    }

    @Test
    void theModelsDateOrderHoldsUnlessTheFileProvesAnother() throws IOException {
        var american = new ColumnFixture(temp, table("x,y", 28, i -> "2/" + (i + 1) + "/2024,c" + i % 2));
        double expected = american.value("x\n2024-02-03\n");
        for (String cells : List.of("2/3/2024", "3/2/2024\n13/2/2024", "03.02.2024")) {
            assertThat(american.value("x\n" + cells)).as(cells).isEqualTo(expected);
        }
    }

    @Test
    void anotherUnitIsRefusedAndPercentagesKeepTheirScale() throws IOException {
        var percent = new ColumnFixture(temp, "x,y\n10%,a\n30%,b\n");
        assertThat(percent.value("{\"x\":0.25}")).isEqualTo(percent.value("x\n25%\n"));
        assertThatThrownBy(() -> percent.read("x\n25\n")).hasMessageContaining("lacks the column's '%'");
        assertThat(new ColumnFixture(temp, "x,y\n10,a\n30,b\n").value("x\n25%\n"))
                .isEqualTo(25);
        var dollars = new ColumnFixture(temp, "x,y\n$10,a\n$30,b\n");
        assertThat(dollars.value("x\n25\n")).isEqualTo(25);
        assertThatThrownBy(() -> dollars.read("x\n25 €\n")).hasMessageContainingAll("line 2", "'$'");
    }

    @Test
    void otherSpellingsMatchAndUnknownValuesAreCountedAndNamed() throws IOException {
        var areas = new ColumnFixture(
                temp, table("zip,y", 80, i -> "0" + (2100 + i) + (i < 9 ? ",north" : ",south")), "--categorical=zip");
        assertThat(areas.read(table("zip,y", 80, i -> (2100 + i) + ",North")))
                .isEqualTo(
                        IntStream.range(0, 80).mapToObj(i -> List.of((float) i)).toList());
        assertThat(areas.truths).containsOnly("north");
        areas.read(table("zip,y", 500, i -> (3000 + i) + (i < 3 ? ",east" : ",south")));
        assertThat(areas.notes()).contains("'3000', '3001'", "(500 rows)", "'east' (3 rows)");
    }

    @Test
    void everyRowIsPredictedOrNamed() throws IOException {
        ColumnFixture flats = german();
        assertThat(flats.read("Flats\nrent;rooms\n1;1\n;\nrent;rooms\nNA;NA\n")).hasSize(2);
        assertThat(flats.notes()).contains("(line 1)", "(line 4)", "(line 5)");
        assertThat(flats.read("{\"rent\":5}")).isEqualTo(flats.read("rent;rooms\n5;\n"));
        assertThatThrownBy(() -> flats.read("{\"rooms\":5}")).hasMessageContaining("no column 'rent'");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aRowsPredictionDoesNotDependOnTheOtherRows(int seed) throws IOException {
        System.out.println("seed " + seed);
        var random = new Random(seed);
        Locale locale = List.of(Locale.US, Locale.GERMANY, Locale.FRANCE).get(seed % 3);
        var dates = DateTimeFormatter.ofPattern(
                List.of("M/d/yy", "dd.MM.yyyy", "dd/MM/yyyy", "MM.dd.yyyy").get(seed % 4), Locale.ROOT);
        String header = "rent;ratio;share;day;weight;region;y\n";
        List<String> rows = Stream.generate(() -> String.format(
                        locale,
                        "%,d;%.3f;%d%%;%s;%s;%s;c%d",
                        random.nextInt(3_000),
                        4 * random.nextDouble(),
                        random.nextInt(100),
                        dates.format(LocalDate.ofYearDay(2023, 1 + random.nextInt(365))),
                        random.nextInt(5) == 0
                                ? List.of("", "-", "<5", "999999").get(random.nextInt(4))
                                : "" + random.nextInt(90),
                        List.of("NA", "EU", "APAC", "").get(random.nextInt(4)),
                        random.nextInt(2)))
                .limit(130)
                .toList();
        Path file = Files.writeString(temp.resolve("t.csv"), header + String.join("\n", rows.subList(0, 100)));
        Path model = temp.resolve("model");
        ModelFolder.write(
                model, LocalModels.train(file, ReadOptions.labelled("y"), Optional.empty()), LocalModels.CARD);
        List<JsonNode> together = LocalModels.predict(model, Files.writeString(file, header + String.join("\n", rows)))
                .findValues("probabilities");
        for (int trial = 0; trial < 20; trial++) {
            List<Integer> chosen =
                    random.ints(1 + trial / 8, 0, rows.size()).boxed().toList();
            String part = chosen.stream().map(rows::get).collect(Collectors.joining("\n", header, "\n"));
            assertThat(LocalModels.predict(model, Files.writeString(file, part)).findValues("probabilities"))
                    .as(part)
                    .isEqualTo(chosen.stream().map(together::get).toList());
        }
    }
}
