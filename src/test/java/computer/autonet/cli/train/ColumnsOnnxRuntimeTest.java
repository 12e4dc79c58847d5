package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Model;
import computer.autonet.api.Prediction;
import computer.autonet.ml.folder.ColumnsOnnx;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On raw rows, onnxruntime gives the results of {@code predict}. */
@Tag("models")
@Timeout(600)
class ColumnsOnnxRuntimeTest {
    @TempDir
    Path folder;

    private void assertAgreement(Path data, Path rows, String flags) throws Exception {
        assertAgreement(Path.of("src/test/python/columns_onnx.py"), data, rows, flags);
    }

    private void assertAgreement(Path script, Path data, Path rows, String flags) throws Exception {
        PythonPeer.interpreter();
        new TrainRuns(folder)
                .train("model", data, "--rounds=1", "--solvers=1", "--steps=40", List.of(flags.split(" ", -1)));
        JsonNode outputs = JsonMappers.JSON.readTree(PythonPeer.run(
                script, folder.resolve("model/" + ColumnsOnnx.FILE).toString(), rows.toString()));
        assertThat(outputs.get(0).valueStream().distinct().count()).isGreaterThan(20);
        try (Model model = Model.load(folder.resolve("model"))) {
            List<Prediction> predictions = model.predict(rows);
            assertThat(outputs.get(0)).hasSameSizeAs(predictions);
            for (int row = 0; row < predictions.size(); row++) {
                Prediction expected = predictions.get(row);
                float[] found = JsonMappers.JSON.treeToValue(outputs.get(0).get(row), float[].class);
                if (model.task().equals("regression")) {
                    assertThat((double) found[0])
                            .as("row %d", row)
                            .isCloseTo(
                                    expected.value().doubleValue(),
                                    within(1e-5 * (1 + Math.abs(expected.value().doubleValue()))));
                } else {
                    assertThat(found).as("row %d", row).containsExactly(expected.probabilities(), within(1e-5f));
                }
                if (model.task().equals("classification")) {
                    assertThat(outputs.get(1).get(row).get(0).asText()).isEqualTo(expected.label());
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--label=species --model=trees", "--label=species --model=mlp --categorical=year"})
    void penguinsWithMissingAndUnknownValues(String flags) throws Exception {
        String rows = Files.readString(LocalModels.PENGUINS)
                .replace("Dream,4", "Atlantis,4")
                .replace("Biscoe,5", "BISCOE,5")
                .replace("female,2009", "female,");
        assertAgreement(LocalModels.PENGUINS, Files.writeString(folder.resolve("rows.csv"), rows), flags);
    }

    @ParameterizedTest
    @ValueSource(strings = {"trees", "mlp"})
    void adultAsItIsPublished(String family) throws Exception {
        assertAgreement(adult("data"), adult("test"), "--label=income --model=" + family);
    }

    @Test
    void theManualsExampleKeepsCategoriesThatPandasWouldConvert() throws Exception {
        String example = Files.readString(Path.of("docs/models/export.md"))
                .split("```(python)?", -1)[1]
                .replace("\"model/model-columns.onnx\"", "sys.argv[1]")
                .replace("\"examples/penguins.csv\"", "sys.argv[2]");
        Path script = Files.writeString(
                folder.resolve("example.py"),
                "import json, sys" + example + "print(json.dumps([probabilities.tolist(), label.tolist()]))");
        var random = new SplittableRandom(1);
        var table = new StringBuilder("Wall Veneer,region,code,area,y\n");
        for (int row = 0; row < 400; row++) {
            int[] picks = random.ints(4, 0, 3).toArray();
            table.append(String.join(
                    ",",
                    List.of("None", "Brick", "").get(picks[0]),
                    List.of("NA", "EMEA", "APAC").get(picks[1]),
                    List.of("007", "1.10", "12").get(picks[2]),
                    row % 11 == 0 ? "?" : " " + (picks[3] + random.nextDouble()),
                    picks[0] + picks[1] + picks[2] + picks[3] > 4 ? "high\n" : "low\n"));
        }
        Path data = Files.writeString(folder.resolve("houses.csv"), table);
        assertAgreement(script, data, data, "--label=y --model=trees --categorical=code");
    }

    @Test
    void truthValuesInAnotherSpelling() throws Exception {
        var table = new StringBuilder("member,age,y\n");
        for (int row = 0; row < 200; row++) {
            table.append(
                    (row % 2 == 0 ? "True," : "False,") + (20 + row % 37) + (row % 2 == 0 ? ",plus\n" : ",basic\n"));
        }
        assertAgreement(
                Files.writeString(folder.resolve("words.csv"), table),
                Files.writeString(
                        folder.resolve("digits.csv"),
                        table.toString().replace("True", "1").replace("False", "f")),
                "--label=y --model=mlp");
    }

    private Path adult(String part) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(TestData.require("data/adult/adult." + part + ".gz")))) {
            return Files.writeString(
                    folder.resolve(part + ".csv"),
                    "age,work,fnlwgt,school,years,marriage,job,family,race,sex,gain,loss,hours,country,income\n"
                            + new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceFirst("^[|].*\n", ""));
        }
    }

    @ParameterizedTest
    @CsvSource({"trees, regression", "mlp, regression", "trees, count", "mlp, amount", "trees, tags", "mlp, tags"})
    void everyEncodingAndTarget(String family, String task) throws Exception {
        assertAgreement(
                orders(4_000, 400, task),
                orders(1_000, 450, task),
                "--label=y --split=random --model=" + family + " --task=" + task);
        assertThat(folder.resolve("model/config.json"))
                .content()
                .contains("WEEKDAY", "DAY_OF_YEAR", "TIME_OF_DAY", "offset\"", "-999")
                .contains(family.equals("trees") ? List.of("knots", "means") : List.of("max\""));
    }

    /** The columns are named like values inside the graph. */
    private Path orders(int rows, int shops, String task) throws IOException {
        var random = new SplittableRandom(rows);
        var table = new StringBuilder("input,output,value,zero,features,missing,y\n");
        for (int row = 0; row < rows; row++) {
            int shop = random.nextInt(shops);
            int meter = random.nextInt(100);
            int age = random.nextInt(20, 60);
            boolean member = random.nextBoolean();
            double exponent = random.nextDouble(-20, 20);
            LocalDateTime time = LocalDateTime.of(1967, 1, 1, 0, 0).plusHours(random.nextInt(60_000));
            long y = shop % 7
                    + meter / 20
                    + age / 10
                    + (member ? 3 : 0)
                    + Math.round(Math.abs(exponent) / 3)
                    + time.getHour() / 6 * 2L
                    + time.getDayOfWeek().getValue()
                    + time.getMonthValue() / 2;
            table.append(String.join(
                            ",",
                            "s" + shop,
                            row % 13 == 0 ? "" : time.toString(),
                            row % 17 == 0 ? "" : Double.toString(row == 1 ? 1e20 : Math.exp(exponent)),
                            Long.toString(5_000_000_000L + meter),
                            Integer.toString(row % 9 == 0 ? -999 : age),
                            Boolean.toString(member),
                            task.equals("tags")
                                    ? (y > 24 ? "large" : "small") + (shop % 2 == 0 ? ";even" : "")
                                    : Long.toString(y)))
                    .append('\n');
        }
        return Files.writeString(folder.resolve(rows + ".csv"), table);
    }
}
