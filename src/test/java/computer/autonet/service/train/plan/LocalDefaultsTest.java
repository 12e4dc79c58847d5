package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.api.ParsedFlags;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingRun;
import computer.autonet.service.train.run.TrainWorkflow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalDefaultsTest {
    private final PenguinOrders orders = new PenguinOrders();
    private final TrainWorkflow workflow = orders.workflow(
            TrainingListener.NONE, DispatchingTrainer.withThreads(1), Path.of("unused"), Optional.empty());

    @AfterEach
    void close() {
        orders.close();
    }

    private static Function<TrainWorkflow, TrainWorkflow.Prepared> local(String flags) {
        JobPlanner planner = JobPlanner.local(ParsedFlags.of(flags.split(" ", -1)));
        return reading -> reading.prepare(Path.of(TrainRuns.PENGUINS), planner, JobPlanner.Scaling.ON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--model=auto", "--model=mlp", "--batch=32", "--search=2"})
    void learn16OneSolverTrainsOnAllRowsWhateverTheThreads(String flags) {
        TrainingOrder order = local(flags + " --threads=1").apply(workflow).order();

        assertThat(order.jobs())
                .allMatch(job -> job.solvers() == 1 && job.data().shards().size() == 1);
        assertThat(local(flags + " --threads=8").apply(workflow).order().fingerprint())
                .isEqualTo(order.fingerprint());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--solvers=1",
                "--solvers=3",
                "--model=trees --rounds=2",
                "--model=trees --steps=5",
                "--epochs=2",
                "--learning-rate=0.01",
                "--aggregation=median",
                "--samples=2"
            })
    void learn16AnOptionOfTheScheduleGivesTheJobOfANetwork(String flags) {
        assertThat(local(flags).apply(workflow).order().fingerprint())
                .isEqualTo(orders.order(flags.split(" ", -1)).fingerprint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--model=auto", "--model=mlp"})
    void learn16ARunOfTheLastReleaseContinuesWithItsThreeSolvers(String flag) {
        TrainingOrder found = local(flag)
                .apply(workflow.silent(workflow.importer().earlier(ReaderRevision.FOURTH)))
                .order();

        assertThat(found.first().solvers()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "--model=auto, 1 solver and 3 rounds of 64 steps, 3 solvers and 8 rounds of 25 steps",
        "--search=2 --rounds=2 --steps=5, 3 solvers and 2 rounds of 5 steps, 1 solver and 2 rounds of 5 steps"
    })
    @Tag("integration")
    void anEstimateTimesAndNamesTheJobThatWouldRunHere(String flags, String here, String onNetwork) throws Exception {
        List<String> lines = new ArrayList<>();
        TrainSettings settings = ParsedFlags.of((TrainRuns.PENGUINS + " --label=species " + flags).split(" ", -1));

        new TrainingRun(settings.with(TrainOption.ESTIMATE, true), lines::add).run();

        assertThat(lines).anyMatch(line -> line.contains("with " + here + ";") && line.endsWith(onNetwork));
    }

    @Test
    void aRunWhoseEncodingTheLastReleaseGuessedIsFoundWithTheFlag() {
        var earlier = new TrainWorkflow(
                TrainingListener.NONE,
                workflow.importer().earlier(ReaderRevision.FIFTH),
                workflow.trainer(),
                workflow.locations());
        var started = local("--model=mlp").apply(earlier).order().fingerprint();
        var flags = ParsedFlags.of("--label=species", "--encoding=cp1252");

        try (var named = new DataImporter(flags.reading(), flags.splitting(), note -> {})) {
            assertThat(named.earlierReadings(ReaderRevision.FIFTH))
                    .map(reader -> local("--model=mlp")
                            .apply(workflow.silent(reader))
                            .order()
                            .fingerprint())
                    .contains(started);
        }
    }
}
