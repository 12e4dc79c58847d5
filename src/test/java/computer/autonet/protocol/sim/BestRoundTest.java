package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.CHECKED;
import static computer.autonet.protocol.sim.ScriptedProject.LAW;
import static computer.autonet.protocol.sim.ScriptedProject.REWARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskTerms;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Projects with scripted validation losses. {@code -Dautonet.best.seeds=N} plays more random ones. */
class BestRoundTest {
    private static ProjectTerms terms(int rounds, ScalingTerms scaling, int patience) {
        return ScriptedProject.terms(rounds, 2, scaling.with(Optional.of(new BestRound(patience))), 0, REWARD);
    }

    /** @param losses by round number; the last one repeats */
    private static ScriptedProject project(long seed, ProjectTerms terms, int... losses) {
        var project = new ScriptedProject(seed, terms, 4, 3);
        project.coordinators.forEach(seat -> seat.report = task -> {
            int base = project.state().models().indexOf(task.base());
            return report(
                    task,
                    losses[Math.min(task.round(), losses.length) - 1],
                    base < 0 ? 99 : losses[Math.min(base, losses.length - 1)]);
        });
        return project;
    }

    private static RoundReport report(TaskTerms task, int loss, int baseLoss) {
        return RoundReport.of("accuracy", 0.5, loss, List.of()).withBaseLoss(task, baseLoss);
    }

    /** Has that many seats report one false loss for a round's model and for its base. */
    private static ScriptedProject lying(ScriptedProject project, int seats, int round, int loss) {
        for (ScriptedMember seat : project.coordinators.subList(0, seats)) {
            Function<TaskTerms, RoundReport> honest = seat.report;
            seat.report = task -> task.round() == round ? report(task, loss, loss) : honest.apply(task);
        }
        return project;
    }

    private static void assertOwnerPaidOnlyEarnings(ScriptedProject project) {
        double earned = project.state().summaries().stream()
                .mapToDouble(round -> ScriptedProject.tokens(round.earned()))
                .sum();
        assertThat(project.gain(project.owner)).isCloseTo(-earned, within(1e-6));
    }

    @Test
    void best01TheTermNeedsVersion3AndAPatienceInRange() {
        ProjectTerms terms = terms(4, ScalingTerms.NONE, 3);
        assertThat(terms.unfit(LAW)).isEmpty();
        assertThat(terms.unfit(LAW.with(Parameter.RULES_VERSION, 2))
                        .orElseThrow()
                        .remedy())
                .contains("rules-version=3");
        for (int patience : List.of(-1, Integer.MAX_VALUE)) {
            assertThat(terms(4, CHECKED, patience).unfit(LAW).orElseThrow().detail())
                    .contains("patience");
        }
    }

    @Test
    void best02WithoutTheTermABaseLossIsRefusedAndTheLastRoundIsTheResult() {
        var project = project(1, ScriptedProject.terms(3, 2), 1, 2, 3);
        ScriptedMember eager = project.coordinators.get(0);
        eager.report = task ->
                new RoundReport("accuracy", 500_000, 1_000_000, List.of(), 1, Optional.empty(), Optional.empty());
        project.start().finish();

        assertThat(project.settled().get(0).silent()).containsExactly(eager.key.identity());
        assertThat(project.state().ranking().rounds()).containsExactly(3, 2, 1);
        assertThat(project.state().scaling().orElseThrow().losses()).isEmpty();
    }

    @Test
    void best03WithoutPatienceAllRoundsRunAndTheEarlierWinsATie() {
        var project =
                project(1, terms(4, ScalingTerms.NONE, 0), 5, 3, 3, 4).start().finish();

        assertThat(project.state().ranking().rounds()).containsExactly(2, 3, 4, 1);
        assertThat(project.state().hasStoppedEarly()).isFalse();
    }

    @Test
    void best05AnImprovementRenewsThePatienceAndVoidAttemptsDoNotUseIt() {
        var project =
                project(1, terms(9, ScalingTerms.NONE, 2), 5, 6, 4, 4, 7, 1).start();
        project.until(() -> project.state().round() == 4);
        project.solvers.forEach(solver -> solver.conduct = Conduct.MALFORMED);
        project.until(() -> project.state().attempt() == 3);
        project.solvers.forEach(solver -> solver.conduct = Conduct.HONEST);
        project.finish();

        assertThat(project.state().models()).hasSize(5);
        assertThat(project.state().ranking().best()).isEqualTo(3);
        assertThat(project.gain(project.owner)).isCloseTo(-500, within(1e-6));
    }

    @Test
    void best04AMarketWaitsForTheChecksOfABetterRound() {
        var project = project(1, terms(2, CHECKED, 0), 5, 4).start();
        project.until(() -> project.state().isFinal(1) && project.state().isPending(2));

        assertThat(project.state().ranking().best()).isEqualTo(2);
        assertThat(project.state().servedRound()).isEqualTo(1);
        assertThat(project.finish().state().servedRound()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 1"})
    void best06AForgeryThatStallsTheLossDoesNotEndTheProjectUnlessItsOwnerDoes(boolean closes, int result) {
        var project = project(1, terms(9, CHECKED, 1), 5, 8, 4, 6);
        project.solvers.forEach(solver -> solver.forgesWhen =
                task -> task.round() == 2 && task.solvers().get(0).equals(solver.key.identity()));
        project.start().until(() -> project.state().hasStoppedEarly());
        assertThat(project.state().awaitsChecks()).isTrue();
        if (closes) {
            project.owner.act(project.id, new ProjectCommand.Close());
        }
        project.finish();

        assertThat(project.state().isWithdrawn(2)).isTrue();
        assertThat(project.state().ranking().best()).isEqualTo(result);
        assertOwnerPaidOnlyEarnings(project);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "3, 1000"})
    void best03OneCommitteesFalseLossNeitherStopsAnImprovingProjectNorBecomesItsResult(int liars, int loss) {
        var project = lying(project(1, terms(6, ScalingTerms.NONE, 3), 9, 8, 7, 6, 5, 4), liars, 2, loss)
                .start()
                .finish();

        assertThat(project.state().ranking().best()).isEqualTo(6);
        if (liars == 1) {
            assertThat(project.gain(project.coordinators.get(0).party))
                    .isLessThan(project.gain(project.coordinators.get(2).party));
        }
    }

    @Test
    void best03AFalseImprovementBuysItsCommitteeOneMoreRound() {
        var project = lying(project(1, terms(9, ScalingTerms.NONE, 2), 1, 2), 3, 3, 0)
                .start()
                .finish();

        assertThat(project.state().models()).hasSize(4);
        assertThat(project.state().ranking().best()).isEqualTo(1);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("autonet.best.seeds", 4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void underFaultsAndForgeryAProjectStopsAtTheFirstStallOfItsFinalRounds(long seed) {
        var random = new SplittableRandom(seed);
        int patience = random.nextInt(1, 4);
        int forgedRound = random.nextInt(1, 5);
        var project = project(
                seed,
                terms(6, seed % 4 == 0 ? ScalingTerms.NONE : CHECKED, patience),
                random.ints(12, 1, 9).toArray());
        project.solvers.get(0).forgesWhen = task -> task.round() >= forgedRound;
        project.start().world.disturb(seed % 2 == 0 ? World.Faults.MANY : World.Faults.NONE);
        List<RoundSummary> rounds = project.finish().settled();

        List<Long> losses = rounds.stream()
                .map(round -> round.report().orElseThrow().lossMicros())
                .toList();
        int best = 0;
        for (int count = 1; count <= losses.size(); count++) {
            best = losses.indexOf(Collections.min(losses.subList(0, count)));
            assertThat(count == 6 || count - 1 - best == patience)
                    .as("seed %d ends after %d of %s", seed, count, losses)
                    .isEqualTo(count == losses.size());
        }
        assertThat(project.state().servedRound()).isEqualTo(rounds.get(best).round());
        assertOwnerPaidOnlyEarnings(project);
    }
}
