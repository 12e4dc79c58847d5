package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.ParsedFlags;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.DataPreparation;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.record.RecordedRound;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-34, DATA-35 */
class RefitTest {
    @TempDir
    Path temp;

    /** Sales double on day 430. */
    private Path sales(int first, int end) throws IOException {
        var random = new Random(first);
        List<String> lines = new ArrayList<>(List.of("date,offer,sales"));
        for (int day = first; day < end; day++) {
            int offer = random.nextInt(4);
            lines.add(LocalDate.of(2023, 1, 1).plusDays(day) + "," + offer + ","
                    + (float) ((day < 430 ? 100 : 200) + 10 * offer + 3 * random.nextGaussian()));
        }
        return Files.write(temp.resolve(first + ".csv"), lines);
    }

    private double rmse(Path data) throws IOException {
        return JsonMappers.JSON
                .readTree(Printed.by(TrainRuns.words("predict", temp.resolve("m"), data, "--json")))
                .required("rmse")
                .asDouble();
    }

    private List<String> notesOfContinuing(Path data, String... flags) {
        TrainSettings settings = ParsedFlags.of(flags).with(TrainOption.FROM, temp.resolve("m"));
        try (var importer = new DataImporter(settings.reading(), settings.splitting(), line -> {})) {
            var workflow = new TrainWorkflow(
                    TrainingListener.NONE,
                    importer,
                    DispatchingTrainer.withThreads(1),
                    TrainWorkflow.Locations.of(settings));
            DataPreparation.of(workflow, data, new JobPlanner(settings), JobPlanner.Scaling.ON);
            return importer.notes().stream()
                    .filter(note -> note.contains("earlier model"))
                    .toList();
        }
    }

    @Test
    void aRefitLearnsTheLatestRowsKeepsTheScoresAndIsRemembered() throws IOException {
        var runs = new TrainRuns(temp);
        Path old = sales(0, 500);
        Path next = sales(500, 514);
        List<Object> job = List.of(
                old, "--label=sales", "--model=auto", "--split-time=date", "--rounds=1", "--solvers=1", "--steps=80");
        JsonNode plain = runs.train("m", job);
        assertThat(plain.required("notes").toString()).contains("--refit");
        assertThat(rmse(next)).isGreaterThan(70);
        assertThat(notesOfContinuing(old, "--split-time=date")).isEmpty();
        assertThat(notesOfContinuing(old)).isEmpty();
        assertThatThrownBy(() -> notesOfContinuing(old, "--split=random"))
                .hasMessageContainingAll("VALIDATION_SEEN", "--validation");
        assertThat(notesOfContinuing(next, "--seed=2"))
                .singleElement()
                .asString()
                .startsWith("note:");

        JsonNode refitted = runs.train("m", job, "--refit");
        assertThat(refitted.required("project")).isEqualTo(plain.required("project"));
        assertThat(refitted.required("metrics")).isEqualTo(plain.required("metrics"));
        assertThat(rmse(next)).isLessThan(45);
        runs.assertReproduced("m", old);
        assertThatThrownBy(() -> notesOfContinuing(old, "--split-time=date"))
                .hasMessageContainingAll("VALIDATION_SEEN", "--validation");
    }

    @Test
    void aModelThatNoUpdateImprovedSaysSoInJsonCardAndReport() throws IOException {
        List<String> lines = new ArrayList<>(List.of("day,x,y"));
        for (int day = 0; day < 200; day++) {
            // The effect reverses in the validation period.
            lines.add(day + "," + day % 2 + "," + ((day % 2 == 0) == (day < 160)));
        }
        Path data = Files.write(temp.resolve("t.csv"), lines);
        var runs = new TrainRuns(temp);
        JsonNode result = runs.train(
                "m", data, "--label=y", "--model=trees", "--split-time=day", "--rounds=1", "--solvers=1", "--refit");

        String warning = "do not describe the refitted one";
        assertThat(result.at("/evaluation/warnings").findValuesAsText("code")).contains("MODEL_UNCHANGED");
        assertThat(result.required("warnings").toString()).contains("no update was used", warning);
        assertThat(temp.resolve("m/README.md")).content().contains(warning);
        assertThat(temp.resolve("m/report.html")).content().contains(warning);
        assertThat(runs.assertReproduced("m", data)).doesNotContain("wording");
    }

    @Tag("models")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--model=trees --split-by=g --split-time=day",
                "--model=mlp --search=2",
                "--model=trees --validation"
            })
    void aRefitWithLabelMeansAndWeightsIsReproduced(String flags) throws IOException {
        var random = new Random(1);
        List<String> lines = new ArrayList<>(List.of("g,day,shop,x,w,y"));
        for (int i = 0; i < 3_000; i++) {
            float x = random.nextFloat();
            lines.add("g" + i % 30 + "," + i / 30 + ",s" + random.nextInt(300) + "," + x + "," + (1 + i % 4) + ","
                    + (x > random.nextFloat()));
        }
        Path data = Files.write(temp.resolve("t.csv"), lines.subList(0, 2_801));
        lines.subList(1, 2_801).clear();
        List<Object> separate = flags.endsWith("--validation")
                ? List.of("--validation", Files.write(temp.resolve("v.csv"), lines))
                : List.of();
        var runs = new TrainRuns(temp);
        runs.train(
                "m",
                data,
                "--label=y",
                "--refit",
                "--rounds=2",
                "--weight=w",
                "--class-weight=balanced",
                List.of(flags.replace(" --validation", "").split(" ")),
                separate);
        assertThat(temp.resolve("m/README.md"))
                .content()
                .contains("refitted on " + (separate.isEmpty() ? "2,800" : "3,000"));
        runs.assertReproduced("m", data, separate);
    }

    private static RecordedRound round(int number, boolean averaged, long loss) {
        return new RecordedRound(
                number, 1, false, List.of(), List.of(new RecordedRound.AcceptedUpdate(0, 0, averaged, "")), 0, loss);
    }

    @Test
    void itStopsBeforeTheRoundsThatOverfitted() {
        assertThat(Refit.usefulRounds(
                        List.of(round(1, true, 100), round(2, true, 101), round(3, false, 101), round(4, true, 110)),
                        1))
                .isEqualTo(2);
        assertThat(Refit.usefulRounds(List.of(round(1, false, 100), round(2, false, 100)), 1))
                .isEqualTo(2);
    }

    @Test
    void aCommandThatDoesNotWaitCannotRefit() {
        assertThatThrownBy(new OptionRules(ParsedFlags.of("--refit").with(TrainOption.DETACH, true))::check)
                .hasMessageContaining("--refit needs");
    }

    @Test
    void aDivergedRefitIsNotSavedAndTheSameRunThenDeliversWithoutIt() throws IOException {
        var runs = new TrainRuns(temp);
        List<String> job = List.of(
                TrainRuns.PENGUINS, "--label=species", "--model=mlp", "--learning-rate=1", "--rounds=1", "--steps=3");

        assertThat(SingleNode.refused(runs.command("m", job, "--refit"))).contains("REFIT_DIVERGED");
        assertThat(temp.resolve("m/model.safetensors")).doesNotExist();
        runs.train("m", job);
        assertThat(temp.resolve("m/model.safetensors")).exists();
    }
}
