package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.ParsedFlags;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.record.RecordJson;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table that is large enough for the validation set and the tree settings of a local training to differ from a network's. */
@Tag("integration")
class LargeLocalTableTest {
    private static final int ROWS = 110_000;

    private final PenguinOrders orders = new PenguinOrders();

    @TempDir
    Path folder;

    private Path table;

    @BeforeEach
    void writeTable() throws IOException {
        var random = new SplittableRandom(1);
        var text = new StringBuilder("a,b,species\n");
        for (int row = 0; row < ROWS; row++) {
            double a = random.nextDouble();
            text.append(a + "," + random.nextDouble() + "," + (a > random.nextDouble() ? "up\n" : "down\n"));
        }
        table = Files.writeString(folder.resolve("large.csv"), text);
    }

    @AfterEach
    void close() {
        orders.close();
    }

    private TrainWorkflow.Prepared prepare(JobPlanner planner) {
        return orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), folder, Optional.empty())
                .prepare(table, planner, JobPlanner.Scaling.ON);
    }

    private TrainingOrder local(String... flags) {
        return prepare(JobPlanner.local(ParsedFlags.of(flags))).order();
    }

    @Test
    void learn17ADefaultRunIsReproduced() throws IOException {
        var runs = new TrainRuns(folder);

        JsonNode result = runs.train("model", table, "--label=species", "--model=auto");

        assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.7);
        assertThat(folder.resolve("model/README.md")).content().contains("2,200 for validation");
        runs.assertReproduced("model", table);
    }

    /** A variant with a network's long warm-up would lose the first rung. */
    @Test
    void everyTrialOfASearchHasTheLocalWarmUp() {
        assertThat(local("--model=trees", "--search=4").jobs())
                .extracting(job -> job.initial().manifest().settings().get("warm-up"))
                .hasSize(4)
                .containsOnly("0");
    }

    /** BEST-07 */
    @ParameterizedTest
    @CsvSource({"FIFTH, false, 24, 50, 150000, 3", "SIXTH, true, 20, 50, 240000, 1"})
    void onlyANewRunGrowsAdaptiveTrees(
            ReaderRevision revision, boolean adaptive, int rounds, int steps, int rateMicros, int patience) {
        TrainWorkflow workflow =
                orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), folder, Optional.empty());

        TrainingJob job = workflow.silent(
                        adaptive ? workflow.importer() : workflow.importer().earlier(revision))
                .prepare(table, JobPlanner.local(ParsedFlags.of("--model=trees")), JobPlanner.Scaling.ON)
                .order()
                .first();

        assertThat(job.initial().manifest().settings().containsKey("adaptive")).isEqualTo(adaptive);
        assertThat(List.of(job.rounds(), job.plan().steps(), job.plan().learningRateMicros()))
                .containsExactly(rounds, steps, rateMicros);
        assertThat(job.bestRound().orElseThrow().patience()).isEqualTo(patience);
    }

    @ParameterizedTest
    @CsvSource({"false, 2000", "true, 2200"})
    void learn17AContinuationKeepsTheValidationRowsOfItsEarlierModel(boolean wasLocal, int rows) throws IOException {
        TrainSettings trees = ParsedFlags.of("--model=trees");
        TrainWorkflow.Prepared first = prepare(wasLocal ? JobPlanner.local(trees) : new JobPlanner(trees));
        Path earlier = folder.resolve("earlier");
        ModelFolder.write(earlier, first.order().first().initial(), LocalModels.CARD);
        JsonNode data = RecordJson.write(first.inputs().source().orElseThrow().data());
        Files.write(
                earlier.resolve(ModelStatement.FILE),
                JsonMappers.JSON.writeValueAsBytes(Map.of("predicate", Map.of("training", Map.of("data", data)))));

        TrainingJob continued = local("--from=" + earlier).first();

        assertThat(continued.solvers()).isOne();
        assertThat(continued.data().validation().count()).isEqualTo(rows);
        assertThat(continued.data().validation().id())
                .isEqualTo(first.order().first().data().validation().id());
    }
}
