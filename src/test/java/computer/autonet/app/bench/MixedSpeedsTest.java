package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** WORK-25, WORK-33, QUORUM-07: the real engines and the terms of {@code train}, with machines that are fifty times slower than the owner's. */
@Tag("devices")
class MixedSpeedsTest {
    private static final int RATIO = 50;
    private static final int ROUNDS = 6;
    private static final Duration STEP = Duration.ofMillis(8);
    private static final double SLOW_SPEED = LoraCosts.DEFAULT_BATCH * 1e3 / (RATIO * STEP.toMillis());

    private record Outcome(ProjectState.Founded project, List<Identity> slow, List<String> troubles) {
        List<Identity> members() {
            return project.roster().keySet().stream().map(MemberKey::identity).toList();
        }

        void assertNobodyIsLateOrCharged() {
            assertThat(project.settledRound()).isEqualTo(ROUNDS);
            assertThat(project.summaries())
                    .hasSize(ROUNDS)
                    .flatMap(RoundSummary::silent)
                    .isEmpty();
            assertThat(project.roster().values())
                    .allMatch(member -> member.charged().isZero());
        }
    }

    /** A slow machine trains for 25.6 s, which is within half of the shortest deadline, and validates for 16 s. */
    private static Outcome run(
            long seed, int slots, int machines, int slowSolvers, int slowSeats, TrainSettings options) {
        System.out.println("seed " + seed);
        var costs = new LoraCosts(
                RoundTimingTest.costs(460_800).manifest(),
                LoraCosts.DEFAULT_WINDOW,
                LoraCosts.DEFAULT_BATCH,
                1_000_000,
                STEP,
                STEP,
                Duration.ZERO,
                STEP.multipliedBy(40));
        SimulatedJob usual = SimulatedJob.timed(costs, slots, ROUNDS);
        var training = SimulatedTraining.start(
                new SimulatedJob(costs, usual.proxy(), usual.recipe(), slots, machines, options),
                RoundTimingTest.fixed(128),
                seed);
        List<Identity> solvers = new ArrayList<>(training.workers().subList(0, machines));
        Collections.shuffle(solvers, new Random(seed));
        List<Identity> slow = new ArrayList<>(solvers.subList(0, slowSolvers));
        slow.addAll(training.workers().subList(machines, machines + slowSeats));
        slow.forEach(worker -> training.machine(worker).slowDown(RATIO));
        training.finish();
        return new Outcome(training.state(training.projects().get(0)), slow, List.copyOf(training.troubles()));
    }

    @ParameterizedTest
    @CsvSource({"1, 8, 16, 2, 1", "2, 8, 8, 1, 1", "3, 8, 12, 9, 2", "4, 3, 3, 1, 1", "5, 3, 6, 3, 3"})
    void aProjectForTheSlowSpeedAdmitsAndPaysEverybody(
            long seed, int slots, int machines, int slowSolvers, int slowSeats) {
        Outcome outcome = run(
                seed,
                slots,
                machines,
                slowSolvers,
                slowSeats,
                TrainSettings.DEFAULTS.with(TrainOption.WORKER_SPEED, SLOW_SPEED));

        outcome.assertNobodyIsLateOrCharged();
        assertThat(outcome.troubles()).isEmpty();
        assertThat(outcome.project().terms().scalingOrNone().headStart()).isTrue();
        assertThat(outcome.members()).containsAll(outcome.slow());
        assertThat(outcome.project().roster().values())
                .noneMatch(member -> member.earned().isZero());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8})
    void aProjectForTheOwnersSpeedRunsWithoutTheSlowMachines(int slots) {
        Outcome outcome = run(slots, slots, 2 * slots, 2, 0, TrainSettings.DEFAULTS);

        outcome.assertNobodyIsLateOrCharged();
        assertThat(outcome.members()).doesNotContainAnyElementsOf(outcome.slow());
        assertThat(outcome.troubles())
                .singleElement()
                .asString()
                .contains("a quorum can end the time to commit", "5 examples/s");
    }
}
