package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The defaults and the estimate that follow from the measured runs of LoRA. */
class LoraScalingTest {
    private static final Optimization MOMENTUM = new Optimization(700_000, 300_000, true);
    private static final Optimization AVERAGING = new Optimization(0, 0, true);

    @TempDir
    Path folder;

    private final DataImporter importer = new DataImporter(ReadOptions.DEFAULTS, note -> {});
    private Path text;
    private String model;
    private TrainWorkflow workflow;
    private Function<TrainWorkflow, TrainWorkflow.Prepared> preparation;

    @BeforeEach
    void describeALongRun() throws IOException {
        model = "--model=" + TinyLlama.write(folder.resolve("base"));
        JobPlanner flags = PenguinOrders.flags(model, "--solvers=8", "--rounds=10");
        text = Files.writeString(
                folder.resolve("text"),
                IntStream.range(0, 300).mapToObj(i -> "line " + i).collect(Collectors.joining(" ")));
        workflow = new TrainWorkflow(
                TrainingListener.NONE,
                importer,
                DispatchingTrainer.withThreads(1),
                new TrainWorkflow.Locations(folder, Optional.empty(), Optional.empty(), Optional.empty()));
        preparation = reading -> reading.prepare(text, flags, JobPlanner.Scaling.ON);
    }

    @AfterEach
    void close() {
        importer.close();
    }

    private static List<Object> optimiser(TrainingJob job) {
        return List.of(job.plan().learningRateMicros(), job.plan().optimization());
    }

    private static List<Object> optimiser(TrainingJob like, JobPlanner.Scaling scaling, String flags) {
        JobPlanner planner = PenguinOrders.flags(flags.split(" "));
        return optimiser(planner.adapted(planner.job(like.initial(), like.data(), scaling)));
    }

    @Test
    void onlyALongRunWithManySolversGetsMomentumAndALongerOneALowerRate() {
        TrainingJob job = preparation.apply(workflow).order().first();

        assertThat(optimiser(job)).containsExactly(7_000, MOMENTUM);
        assertThat(optimiser(job, JobPlanner.Scaling.ON, "--solvers=4 --rounds=6"))
                .containsExactly(4_950, MOMENTUM);
        assertThat(optimiser(job, JobPlanner.Scaling.ON, "--solvers=8 --rounds=20 --steps=48"))
                .containsExactly(3_500, MOMENTUM);
        for (String flags : List.of(
                "--solvers=8",
                "--solvers=8 --rounds=5",
                "--rounds=10",
                "--solvers=8 --rounds=10 --learning-rate=0.004")) {
            assertThat(optimiser(job, JobPlanner.Scaling.ON, flags)).as(flags).containsExactly(4_000, AVERAGING);
        }
        assertThat(optimiser(job, JobPlanner.Scaling.OFF, "--solvers=8 --rounds=10"))
                .containsExactly(4_000, Optimization.PLAIN);
    }

    @Test
    void aRunOfThePreviousReleaseKeepsPlainAveraging() {
        TrainingJob job = preparation
                .apply(workflow.silent(importer.earlier(ReaderRevision.SECOND)))
                .order()
                .first();

        assertThat(optimiser(job)).containsExactly(4_000, AVERAGING);
    }

    private static LoraScaling.Run run(int solvers, double loss, int rounds) {
        return new LoraScaling.Run(solvers, loss, Collections.nCopies(rounds, solvers));
    }

    @Test
    void theGainIsInterpolatedAndAMissedLossAddsNone() {
        var scaling = new LoraScaling(
                36 * LoraScaling.ROUND_STEPS, 2, List.of(run(4, 2, 9), run(16, 1.9, 4), run(32, 2.1, 1)));

        assertThat(IntStream.of(1, 2, 4, 8, 16, 32, 64)
                        .mapToDouble(scaling::stepGain)
                        .toArray())
                .containsExactly(new double[] {1, 2, 4, 6, 9, 9, 9}, within(1e-9));
    }

    private TrainingEstimate estimate(Path data, String flags) {
        JobPlanner planner = PenguinOrders.flags(
                Stream.concat(Stream.of(model), Stream.of(flags.split(" "))).toArray(String[]::new));
        var quote = new TrainingQuote(
                workflow.prepare(data, planner, JobPlanner.Scaling.ON).order(),
                PenguinOrders.offer("100"),
                KnownWorkers.NONE,
                PenguinOrders.LAW);
        return new TrainingEstimate(quote, new MachineSpeed(Duration.ofSeconds(1), Duration.ZERO, Duration.ZERO));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--solvers=8",
                "--rounds=10",
                "--solvers=8 --rounds=10 --steps=4",
                "--solvers=8 --rounds=10 --learning-rate=0.004",
                "--solvers=8 --rounds=10 --search=2"
            })
    void theEstimateAssumesNoGainInStepsForAnUnmeasuredKindOfRun(String flags) {
        TrainingEstimate estimate = estimate(text, flags);

        assertThat(estimate.oneSolverMillis()).isEmpty();
        assertThat(estimate.advice()).doesNotContain("one solver");
    }

    @Test
    void theEstimateAdvisesAgainstANetworkForAFineTuningOfMinutesButNotForASearchOrOneOfHours() {
        TrainingEstimate minutes = estimate(text, "--solvers=8 --rounds=3 --steps=50");

        assertThat(minutes.networkMillis()).isLessThan(minutes.localMillis() / 2);
        assertThat(minutes.advice()).contains("hardly speed up", "train it on this machine");
        assertThat(estimate(text, "--solvers=8 --rounds=3 --steps=50 --search=2")
                        .advice())
                .contains("times as fast");
        assertThat(estimate(text, "--solvers=8 --rounds=3 --steps=500").advice())
                .contains("times as fast");
    }

    @Test
    void theEstimateAssumesNoGainInStepsForRewards() throws IOException {
        Path questions = Files.writeString(
                folder.resolve("questions.csv"),
                IntStream.range(0, 80)
                        .mapToObj(i -> "line " + i + "," + i % 10)
                        .collect(Collectors.joining("\n", "question,answer\n", "\n")));

        assertThat(estimate(questions, "--reward=exact --solvers=8 --rounds=10 --steps=24")
                        .oneSolverMillis())
                .isEmpty();
    }

    @Test
    void theEstimateComparesTheNetworkWithOneSolverThatReachesTheSameLoss() {
        TrainingEstimate estimate = estimate(text, "--solvers=8 --rounds=10");
        double alone = estimate.oneSolverMillis().orElseThrow();

        assertThat(estimate.localMillis()).isCloseTo(8 * 240_000L, within(10_000L));
        assertThat(alone).isCloseTo(240_000 * LoraScaling.MEASURED.stepGain(8), within(10_000.0));
        assertThat(estimate.advice())
                .contains(String.format(
                        Locale.ROOT,
                        "%.1f times as fast as one solver that reaches the same loss with the same --batch",
                        alone / estimate.networkMillis()));
    }
}
