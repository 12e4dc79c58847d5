package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.REWARD;
import static computer.autonet.protocol.sim.ScriptedProject.TRAINING_MILLIS;
import static computer.autonet.protocol.sim.ScriptedProject.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumRulesTest {
    private static ScriptedProject sampled(int slots, int solvers) {
        var scaling = new ScalingTerms(600_000, 0, false, false, ScriptedProject.QUORUM, Optional.empty(), 0, false);
        return new ScriptedProject(1, terms(3, slots, scaling, 2, REWARD), solvers, 3);
    }

    private static boolean isInPhase(ScriptedProject project, String phase) {
        Stage stage = project.state().stage();
        return stage instanceof Stage.Running running
                ? project.world
                        .read(running.task(), TaskState.class)
                        .filter(task -> task.name().equals(phase))
                        .isPresent()
                : stage.name().equals(phase);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Committing", "AwaitingSolutions", "Sharing", "Sealing", "Opening", "Averaging"})
    void quorum01Quorum02Quorum03AMemberThatVanishesInAnyPhaseIsLeftBehindWithoutACharge(String phase) {
        ScriptedProject project = sampled(4, 4).start();
        ScriptedMember lost = (List.of("Sealing", "Opening", "Averaging").contains(phase)
                        ? project.coordinators
                        : project.solvers)
                .get(0);
        lost.vanishesWhen = () -> project.state().round() == 2 && isInPhase(project, phase);
        project.finish();
        assertThat(project.roundMillis().get(0)).isLessThan(3 * TRAINING_MILLIS);
        assertThat(project.settled())
                .extracting(RoundSummary::silent)
                .containsExactly(List.of(), List.of(lost.key.identity()), List.of());
        assertThat(project.charged()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"VANISHED", "SLOW"})
    void quorum01Quorum04OneBadMachineLengthensNoRoundByMoreThanThirtyPercent(Conduct conduct) {
        long usual = Collections.max(
                new ScriptedProject(2, terms(6, 8), 18, 3).start().finish().roundMillis());
        for (boolean training : List.of(true, false)) {
            var project = new ScriptedProject(2, terms(6, 8), 18, 3).start();
            project.until(() -> project.state().round() == 2 && project.state().stage() instanceof Stage.Running);
            Identity bad = training
                    ? ((Stage.Running) project.state().stage()).solvers().get(0)
                    : project.awaitJob(CheckJob.Action.CHECK).member().identity();
            project.member(bad).conduct = conduct;
            project.finish();
            assertThat(project.roundMillis())
                    .as("usually %d ms; training: %s", usual, training)
                    .allMatch(millis -> millis <= 1.3 * usual);
            assertThat(project.charged()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"VANISHED", "SLOW"})
    void quorum04WithoutASpareMachineTheBoundHoldsForEveryRound(Conduct conduct) {
        long usual = Collections.max(
                new ScriptedProject(2, terms(3, 8), 16, 3).start().finish().roundMillis());
        var project = new ScriptedProject(2, terms(16, 8), 16, 3).start();
        project.member(project.awaitJob(CheckJob.Action.CHECK).member().identity()).conduct = conduct;
        List<Long> rounds = project.finish().roundMillis();

        assertThat(rounds).as("usually %d ms", usual).allMatch(millis -> millis <= 1.3 * usual);
    }

    @Test
    void quorum01InstantForgersCannotExcludeAnHonestSolver() {
        var project = new ScriptedProject(3, terms(1, 4), 4, 3).start();
        project.solvers.subList(1, 4).forEach(solver -> solver.conduct = Conduct.FORGES);
        project.until(() -> project.state().round() == 2);
        assertThat(project.state().summaries().get(0).accepted())
                .contains(project.solvers.get(0).key.identity());
    }

    @Test
    void quorum02SilenceWithoutAQuorumIsChargedOnceAndReturnersAndNewcomersAreDrawn() {
        ScriptedProject project = sampled(4, 5);
        List<ScriptedMember> solvers = project.solvers;
        solvers.subList(0, 2).forEach(solver -> solver.conduct = Conduct.VANISHED);
        project.start(solvers.get(4)).until(() -> project.state().round() == 2);
        solvers.get(1).conduct = Conduct.HONEST;
        solvers.get(4).join();
        project.finish();
        assertThat(project.settled())
                .extracting(round -> round.accepted().size())
                .containsExactly(2, 2, 4);
        assertThat(project.events(ProjectEvent.Charged.class))
                .extracting(ProjectEvent.Charged::member)
                .containsExactlyInAnyOrder(solvers.get(0).key, solvers.get(1).key);
    }

    @Test
    void quorum05AProjectContinuesWhenASolverLeaves() {
        ScriptedProject project = sampled(4, 4).start();
        project.solvers.get(0).party.act(project.id, new ProjectCommand.Leave(Role.SOLVER));
        assertThat(project.finish().settled())
                .extracting(round -> round.accepted().size())
                .containsExactly(4, 3, 3);
    }

    @Test
    void scale03SeatsEarnTheSameWhateverTheirHistory() {
        var project = new ScriptedProject(4, terms(5, 3, ScalingTerms.NONE, 0, REWARD), 3, 5)
                .start()
                .finish();
        assertThat(project.events(ProjectEvent.AttemptEnded.class).stream()
                        .flatMap(round -> round.earnings().stream())
                        .filter(earning -> earning.member().role() == Role.COORDINATOR))
                .hasSize(15)
                .allSatisfy(earning ->
                        assertThat(ScriptedProject.tokens(earning.amount())).isCloseTo(25.0 / 3, within(1e-6)));
    }

    @Test
    void quorum06AWrongSeatCannotVoidARoundByLeavingASlowSeatBehind() {
        var project = new ScriptedProject(5, terms(2, 2), 4, 3).start();
        project.coordinators.get(0).votesWrongly = true;
        project.coordinators.get(1).voteMillis = TRAINING_MILLIS;
        project.finish();
        assertThat(project.events(ProjectEvent.Excused.class)).hasSize(2);
        assertThat(project.state().summaries()).hasSize(2);
        assertThat(project.charged()).doesNotContain(project.coordinators.get(1).key);
        assertThat(project.gain(project.coordinators.get(1).party)).isPositive();
        assertThat(project.gain(project.coordinators.get(0).party)).isNotPositive();
    }

    @Test
    void quorum07AFloorForVotesNeedsVersion4AndMustFitTheTimeToVote() {
        LongFunction<ProjectTerms> withFloor = millis -> terms(
                1,
                2,
                new ScalingTerms(
                        0, 0, false, true, Optional.of(new Quorum(1_000, 0, millis)), Optional.empty(), 0, false),
                0,
                REWARD);
        Law law = ScriptedProject.LAW.with(Parameter.RULES_VERSION, 4);
        long longest = withFloor.apply(0).phases().sealMillis();

        assertThat(withFloor.apply(longest).unfit(law)).isEmpty();
        assertThat(withFloor.apply(1).unfit(ScriptedProject.LAW).orElseThrow().remedy())
                .contains("rules-version=4");
        assertThat(List.of(-1L, longest + 1))
                .map(millis -> withFloor.apply(millis).unfit(law).orElseThrow().detail())
                .allMatch(detail -> detail.contains("time for a vote"));
    }
}
