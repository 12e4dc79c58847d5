package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.protocol.project.ProjectTerms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The projects that {@code train --model trees} orders. */
class TreeJobsTest {
    private static final String TREES = "--model=trees";

    private final PenguinOrders penguins = new PenguinOrders();

    @AfterEach
    void close() {
        penguins.close();
    }

    private static TreeEnsemble trees(SavedModel model) {
        return TreeEnsemble.parse(model.parameters().toArray());
    }

    private static ProjectTerms terms(TrainingJob job) {
        return new TrainingQuote(
                        new TrainingOrder(job), PenguinOrders.offer("100"), KnownWorkers.NONE, PenguinOrders.LAW)
                .draft(job);
    }

    @Test
    void allSolversShareOneShardAndTheModelHasRoomForTheirSteps() {
        TrainingJob job =
                penguins.order(TREES, "--solvers=8", "--rounds=5", "--steps=7").first();
        ProjectTerms terms = terms(job);

        assertThat(job.data().shards()).hasSize(1);
        assertThat(trees(job.initial()).shape().capacity()).isEqualTo(8 * 5 * 7);
        assertThat(terms.safeguardsOrNone().aggregation()).isEqualTo(Aggregation.APPEND);
        assertThat(terms.ownerData().orElseThrow().decay()).isFalse();
        assertThat(terms.unfit(PenguinOrders.LAW)).isEmpty();
    }

    @Test
    void aLargeTableGetsRoundsForEveryShardAndTimeForItsRows() {
        TrainingJob small = penguins.order(TREES).first();
        var large = new ImportedData(
                Collections.nCopies(100, small.data().shards().get(0)),
                100_000_000,
                small.data().validation(),
                List.of(),
                0);

        TrainingJob job = PenguinOrders.flags(TREES).job(small.initial(), large, JobPlanner.Scaling.ON);

        assertThat(job.rounds() * job.solvers()).isGreaterThanOrEqualTo(100);
        assertThat(PenguinOrders.machine(Duration.ZERO).times(job).trainingMillis())
                .isGreaterThan(
                        100 * PenguinOrders.machine(Duration.ZERO).times(small).trainingMillis());
    }

    @Test
    void anExistingModelRefusesAShardThatItCannotScore() {
        TrainingJob small = penguins.order(TREES).first();
        var large =
                new ImportedData(small.data().shards(), 30_000_000, small.data().validation(), List.of(), 0);

        assertThatThrownBy(() -> PenguinOrders.flags(TREES).job(small.initial(), large, JobPlanner.Scaling.ON))
                .hasMessageContainingAll("3 classes", "not 30000000");
    }

    @Test
    void defaultRoundsShrinkToFitAndGivenOnesAreRefused() {
        assertThat(penguins.order(TREES, "--steps=1000").first().rounds()).isEqualTo(3);
        assertThatThrownBy(() -> penguins.order(TREES, "--steps=1000", "--rounds=4"))
                .hasMessageContainingAll("12,000 boosting steps", "use --rounds 3");
    }

    @Test
    void learn14TheRulesRefuseOptimisersSamplesAndEarlierVersions() {
        TrainingJob job = penguins.order(TREES).first();
        for (Optimization other :
                List.of(new Optimization(1, 0, false), new Optimization(0, 1, false), new Optimization(0, 0, true))) {
            assertThat(refusal(terms(job.with(job.initial(), job.plan().withOptimization(other))), PenguinOrders.LAW))
                    .contains("outer optimiser or eight-bit");
        }
        ProjectTerms sampled = terms(penguins.order("--samples=12").first());
        assertThat(refusal(sampled.with(terms(job).safeguardsOrNone()), PenguinOrders.LAW))
                .contains("sampled replay");
        assertThat(refusal(terms(job), Law.FIRST.with(Parameter.RULES_VERSION, 2)))
                .contains("trees needs version 3");
    }

    private static String refusal(ProjectTerms terms, Law law) {
        return terms.unfit(law).orElseThrow().detail();
    }

    @Test
    void aSearchTriesTreesOnlyIfAskedAndGivesEachTrialRoom() {
        TrainingOrder search = penguins.order(TREES, "--search=12", "--rounds=2");

        assertThat(search.jobs()).hasSize(12).allSatisfy(job -> {
            assertThat(job.plan().model()).isEqualTo(job.initial().manifest());
            assertThat(trees(job.initial()).shape().capacity())
                    .isEqualTo(2 * 3 * job.plan().steps());
        });
        assertThat(search.jobs().subList(0, 4)).map(job -> job.plan().model()).doesNotHaveDuplicates();
        assertThat(penguins.order("--search=16").jobs())
                .map(job -> job.initial().manifest().family())
                .doesNotContain("trees");
    }

    @Test
    @Tag("models")
    void aRunVerifiesResumesAndIsContinuedWithItsTrees(@TempDir Path folder) throws IOException {
        var runs = new TrainRuns(folder);
        List<String> job = List.of(TrainRuns.PENGUINS, "--label=species", "--rounds=2", "--steps=5");

        JsonNode result = runs.train("first", job, TREES);
        JsonNode continued = runs.train("second", job, "--from", folder.resolve("first"));

        assertThat(Main.run("verify", result.get("export").asText())).isZero();
        assertThat(runs.train("first", job, TREES).get("participants")).isEqualTo(result.get("participants"));
        assertThat(continued.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
        TreeEnsemble first = trees(ModelFolder.read(folder.resolve("first")));
        TreeEnsemble second = trees(ModelFolder.read(folder.resolve("second")));
        assertThat(second.steps()).isEqualTo(60);
        assertThat(second.startsWith(first.withCapacity(60))).isTrue();
    }
}
