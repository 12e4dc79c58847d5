package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.app.bench.sim.SimulatedMachine;
import computer.autonet.base.Identity;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckJob;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real engines on modelled 20/100 Mbit links. All costs are fixed, so no result depends on this machine's speed. */
@Tag("computing")
class RoundTimingTest {
    private static final long SEED = 1;
    private static final LoraCosts LORA = costs(460_800);

    /** A late check holds up a round only once three are pending. */
    private static final int ROUNDS = 7;

    /** Close to what {@code bench scale} measures. */
    static LoraCosts costs(int parameters) {
        Map<String, String> settings = new TreeMap<>(LanguageBenchmark.SMOL_LM.toSettings());
        settings.put("typical_tokens", "64");
        long cost = LanguageBenchmark.SMOL_LM.cost(64) + 64L * parameters;
        var manifest = new ModelManifest(
                LlamaFamily.NAME,
                LanguageBenchmark.texts(1, 64, 0).schema(),
                settings,
                Map.of(),
                Map.of(),
                parameters,
                cost);
        return new LoraCosts(
                manifest,
                64,
                2,
                270_000_000,
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                Duration.ofNanos(10L * parameters),
                Duration.ofSeconds(8));
    }

    /** Each message costs 0.2 ms, and is processed at 50 MB/s. */
    static ProtocolCosts fixed(int blobScale) {
        return new ProtocolCosts(() -> 0, 200_000, 20, blobScale);
    }

    private static ProjectState.Founded state(SimulatedTraining training) {
        return training.state(training.projects().get(0));
    }

    /** Eight solvers on sixteen machines. The fault strikes a training or a checking machine as the second round's task opens. */
    private static SimulatedTraining run(boolean headStart, boolean trains, Consumer<SimulatedMachine> fault) {
        var training = start(SimulatedJob.timed(LORA, 8, ROUNDS), headStart);
        training.until(() -> state(training).round() == 2 && state(training).stage() instanceof Stage.Running);
        ProjectState.Founded project = state(training);
        Identity checker = project.roster().keySet().stream()
                .filter(member ->
                        project.checkJobs(member).stream().anyMatch(job -> job.action() == CheckJob.Action.CHECK))
                .findFirst()
                .orElseThrow()
                .identity();
        fault.accept(training.machine(
                trains ? ((Stage.Running) project.stage()).solvers().get(0) : checker));
        training.finish();
        return training;
    }

    /** Overrides the choice of {@code train}. */
    private static SimulatedTraining start(SimulatedJob job, boolean headStart) {
        var training = new SimulatedTraining(job, 1, fixed(128), SEED);
        ProjectTerms terms = training.upload();
        training.launch(
                ProjectTerms.withOwnerData(
                        terms.name(),
                        terms.recipe(),
                        terms.initialModel(),
                        terms.rounds(),
                        terms.reward(),
                        terms.solvers(),
                        terms.coordinators(),
                        terms.attempts(),
                        terms.phases(),
                        terms.samples(),
                        terms.ownerData()
                                .orElseThrow()
                                .with(terms.scalingOrNone().withHeadStart(headStart))),
                terms.rounds());
        return training;
    }

    /** Of the rounds after the first. */
    private static double meanRoundSeconds(SimulatedJob job, boolean headStart) {
        SimulatedTraining training = start(job, headStart);
        training.finish();
        assertThat(training.troubles()).isEmpty();
        return IntStream.rangeClosed(2, job.recipe().rounds())
                .mapToDouble(training.timeline()::roundSeconds)
                .average()
                .orElseThrow();
    }

    @Test
    @Tag("models")
    void eightLoraSolversStoreUnderSevenMegabytesPerRoundAndTrainNearlyAllTheTime() {
        var training = SimulatedTraining.start(SimulatedJob.timed(LORA, 8, 2), fixed(1), SEED);
        training.finish();

        assertThat(training.timeline().roundBytes(2)).isBetween((8 + 4) * 460_800L, 7_000_000L);
        assertThat(LORA.localSeconds(SimulatedJob.TIMED_STEPS, 0)
                        / training.timeline().roundSeconds(2))
                .isBetween(0.95, 1.0);
        assertThat(training.troubles()).isEmpty();

        assertThat(meanRoundSeconds(SimulatedJob.timed(LORA, 8, 2), true))
                .as("the same round with shortened vectors, as the other tests run it")
                .isCloseTo(training.timeline().roundSeconds(2), Percentage.withPercentage(2));
    }

    @Test
    @Tag("models")
    void aHeadStartTakesValidationOutOfEveryRoundButOne() {
        SimulatedJob job = SimulatedJob.timed(LORA, 8, 5);
        double waiting = meanRoundSeconds(job, false);
        double early = meanRoundSeconds(job, true);

        System.out.println(
                "seed " + SEED + ": rounds of " + early + " s with a head start, and " + waiting + " s without");
        assertThat(waiting - early).isGreaterThan((double) LORA.validation().toSeconds());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    @Tag("faults")
    void aVanishedOrThreefoldSlowerSolverCausesABoundedDelayWithAndWithoutAHeadStart(boolean trains, boolean vanishes) {
        Consumer<SimulatedMachine> fault = vanishes ? SimulatedMachine::stop : machine -> machine.slowDown(3);
        double usualRoundSeconds = meanRoundSeconds(SimulatedJob.timed(LORA, 8, 2), false);
        SimulatedTraining training = run(false, trains, fault);
        SimulatedTraining early = run(true, trains, fault);

        for (SimulatedTraining each : List.of(training, early)) {
            System.out.println("seed " + SEED + ", trains " + trains + ", vanishes " + vanishes + ", head start "
                    + each.equals(early) + ": " + each.seconds() + " s, with rounds of " + laterRounds(each));
            assertThat(state(each).summaries().get(1).accepted()).hasSize(trains ? 7 : 8);
        }
        assertThat(laterRounds(training)).allMatch(seconds -> seconds <= 1.3 * usualRoundSeconds);
        // A slow checker returns, so one round can wait twice: for the replacement of its old check, and for its
        // training.
        double bound = trains || vanishes ? 1.3 : 1.5;
        assertThat(laterRounds(early)).allMatch(seconds -> seconds <= bound * usualRoundSeconds);
        assertThat(early.seconds()).isLessThan(training.seconds());
    }

    private static List<Double> laterRounds(SimulatedTraining training) {
        return IntStream.rangeClosed(2, ROUNDS)
                .mapToObj(training.timeline()::roundSeconds)
                .toList();
    }

    @Test
    @Tag("models")
    void aSearchRunsItsTrialsSideBySideAndStopsTheDroppedOnes() {
        var search = SimulatedSearch.run(SimulatedJob.timed(LORA, 3, 2), 4, fixed(250), SEED);
        var single = SimulatedTraining.start(SimulatedJob.timed(LORA, 3, 2), fixed(250), SEED);
        single.finish();

        assertThat(search.network().projects())
                .extracting(project -> search.network().state(project).settledRound())
                .containsExactly(2, 2, 1, 1);
        assertThat(search.localSeconds()).isEqualTo(6 * (64 + 8));
        assertThat(search.network().seconds() / single.seconds()).isBetween(1.0, 1.25);
    }

    /** Full vectors for 132 machines would not fit the heap, so they are shortened and their bytes weighted. */
    @Test
    @Tag("models")
    void sixtyFourSolversWithEightMillionParametersMeetEveryDeadline() {
        var training = SimulatedTraining.start(SimulatedJob.timed(costs(8_000_000), 64, 2), fixed(250), SEED);
        training.finish();
        System.out.println(
                "seed " + SEED + ": a round of " + training.timeline().roundSeconds(2) + " s; "
                        + training.timeline().phaseSeconds());

        assertThat(state(training).summaries()).hasSize(2).allSatisfy(round -> {
            assertThat(round.accepted()).hasSize(64);
            assertThat(round.silent()).isEmpty();
        });
        assertThat(state(training).roster().values())
                .hasSize(132)
                .allMatch(member -> member.charged().isZero());
        assertThat(training.timeline().roundBytes(2)).isGreaterThan(64 * 8_000_000L);
        assertThat(training.troubles()).isEmpty();
    }
}
