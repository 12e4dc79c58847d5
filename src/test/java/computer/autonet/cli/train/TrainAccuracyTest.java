package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the default options reach on real data. They must match three solvers, which is the default on a network. */
@Tag("models")
@Timeout(3_600)
class TrainAccuracyTest {
    private static final String ADULT_COLUMNS =
            "age,workclass,fnlwgt,education,education-num,marital-status,occupation,relationship,race,sex,capital-gain,capital-loss,hours-per-week,native-country,income";

    @TempDir
    Path folder;

    @Test
    void adultReaches85Percent() throws IOException {
        requireAccuracy(0.85, List.of(adult("adult.data"), "--label", "income", "--test", adult("adult.test")));
    }

    /** Seeds differ by about 0.3 points. */
    @Test
    void adultReaches87PercentWithAutoAsTheMeanOfThreeSeeds() throws IOException {
        List<Object> job =
                List.of(adult("adult.data"), "--label=income", "--model=auto", "--test", adult("adult.test"));
        double sum = 0;
        for (int seed = 1; seed <= 3; seed++) {
            double accuracy = new TrainRuns(folder)
                    .train("auto-" + seed, job, "--seed", seed)
                    .at("/metrics/accuracy")
                    .asDouble();
            System.out.println("accuracy with auto and seed " + seed + ": " + accuracy);
            sum += accuracy;
        }
        assertThat(sum / 3).isGreaterThanOrEqualTo(0.87);
    }

    @Test
    void banking77Reaches90Percent() throws IOException {
        requireAccuracy(
                0.90,
                List.of(
                        TestData.require("data/banking77/train.csv"),
                        "--text",
                        "text",
                        "--label",
                        "category",
                        "--test",
                        TestData.require("data/banking77/test.csv")));
    }

    private void requireAccuracy(double minimum, List<Object> arguments) throws IOException {
        var runs = new TrainRuns(folder);
        double local = runs.train("local", arguments).at("/metrics/accuracy").asDouble();
        double averaged = runs.train("averaged", arguments, "--solvers", 3)
                .at("/metrics/accuracy")
                .asDouble();
        System.out.println("accuracy by default " + local + ", with three solvers " + averaged);
        assertThat(local).isGreaterThanOrEqualTo(minimum).isGreaterThanOrEqualTo(averaged - 0.01);
    }

    @Test
    void aPenguinsMassIsPredictedAsWellAsByLeastSquares() throws IOException {
        var runs = new TrainRuns(folder);
        requireLeastSquares(
                runs.penguins("train.csv", row -> row % 4 != 0),
                runs.penguins("test.csv", row -> row % 4 == 0),
                "body_mass_g");
    }

    @Test
    void anAdultsAgeIsPredictedAsWellAsByLeastSquares() throws IOException {
        requireLeastSquares(adult("adult.data"), adult("adult.test"), "age");
    }

    private void requireLeastSquares(Path train, Path test, String label) throws IOException {
        double rmse = new TrainRuns(folder)
                .train("model", train, "--label", label, "--test", test)
                .get("metrics")
                .get("rmse")
                .asDouble();
        Map<String, byte[]> preprocessing =
                ModelFolder.read(folder.resolve("model")).preprocessing();
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            double baseline = LeastSquares.rmse(
                    importer.whole(importer.analyze(train, preprocessing)),
                    importer.whole(importer.analyze(test, preprocessing)));
            System.out.println("rmse of " + label + " " + rmse + ", by least squares " + baseline);
            assertThat(rmse).isLessThanOrEqualTo(1.02 * baseline);
        }
    }

    /** The UCI files have no header, and the test file has a comment and a full stop after each label. */
    private Path adult(String name) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(TestData.require("data/adult/" + name + ".gz")))) {
            String rows = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("^\\|.*\n", "")
                    .replace("K.", "K");
            return Files.writeString(folder.resolve(name + ".csv"), ADULT_COLUMNS + "\n" + rows);
        }
    }
}
