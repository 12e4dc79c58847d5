package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.HeadStart;
import computer.autonet.protocol.project.Lineup;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ScalingState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.project.check.CheckStep;
import computer.autonet.protocol.project.check.CheckerRecord;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lineups under the real rules, with scripted members. */
class HeadStartRulesTest {
    private static final ScalingTerms EARLY = ScriptedProject.CHECKED.withHeadStart(true);
    private static final Law LAW = ScriptedProject.LAW.with(Parameter.RULES_VERSION, 4);
    private static final long VALIDATION_MILLIS = 6_000;

    private static ProjectTerms terms(int rounds, ScalingTerms scaling) {
        return ScriptedProject.terms(rounds, 3, scaling, 0, ScriptedProject.REWARD);
    }

    private static ScriptedProject project(long seed, int rounds, int solvers) {
        var project = ScriptedProject.atVersion4(seed, terms(rounds, EARLY), solvers, 3);
        project.coordinators.forEach(seat -> seat.voteMillis = VALIDATION_MILLIS);
        return project.start();
    }

    private static Lineup awaitLineup(ScriptedProject project) {
        project.until(
                () -> project.state().scaling().flatMap(ScalingState::lineup).isPresent());
        return project.state().scaling().flatMap(ScalingState::lineup).orElseThrow();
    }

    private static boolean hasLineup(ScriptedProject project, int round) {
        return project.state()
                .scaling()
                .flatMap(ScalingState::lineup)
                .filter(lineup -> lineup.round() >= round)
                .isPresent();
    }

    /** Fifteen solvers, and no quorum that would replace a stalling checker. */
    private static ScriptedProject patientProject(long seed) {
        var scaling =
                new ScalingTerms(0, 0, true, true, Optional.empty(), Optional.empty(), 0, false).withHeadStart(true);
        var project = ScriptedProject.atVersion4(seed, terms(4, scaling), 15, 3);
        project.coordinators.forEach(seat -> seat.voteMillis = VALIDATION_MILLIS);
        return project;
    }

    private static List<ScriptedMember> checkers(ScriptedProject project, int round) {
        return project.solvers.stream()
                .filter(solver -> project.state().checkJobs(solver.key).stream()
                        .anyMatch(job -> job.round() == round && job.action() == CheckJob.Action.CHECK))
                .toList();
    }

    private static TaskTerms awaitSecondRound(ScriptedProject project, int attempt) {
        Supplier<Optional<TaskTerms>> open = () -> project.state().stage() instanceof Stage.Running running
                ? project.world
                        .read(running.task(), TaskState.Committing.class)
                        .map(TaskState.Committing::terms)
                        .filter(task -> task.round() == 2 && task.attempt() == attempt)
                : Optional.empty();
        project.until(() -> open.get().isPresent());
        return open.get().orElseThrow();
    }

    private static HeadStart headStart(ScriptedProject project, Identity solver) {
        return HeadStart.of(project.id, project.state(), solver).orElseThrow();
    }

    @Test
    void ahead01TheTermNeedsVersionFourAndCheckers() {
        assertThat(terms(2, EARLY).unfit(LAW)).isEmpty();
        assertThat(terms(2, EARLY).unfit(ScriptedProject.LAW).orElseThrow().remedy())
                .contains("rules-version=4");
        assertThat(terms(2, ScalingTerms.NONE.withHeadStart(true))
                        .unfit(LAW)
                        .orElseThrow()
                        .detail())
                .contains("with checkers");
    }

    @Test
    void ahead02TheNextTaskAsksForExactlyTheExpectedTrainings() {
        ScriptedProject project = project(1, 2, 7);
        Lineup lineup = awaitLineup(project);
        List<HeadStart> expected = lineup.solvers().stream()
                .map(solver -> headStart(project, solver))
                .toList();
        assertThat(project.state().models()).isEmpty();

        TaskTerms task = awaitSecondRound(project, 1);

        assertThat(task.solvers()).hasSize(3).isEqualTo(lineup.solvers());
        assertThat(expected).allSatisfy(start -> {
            assertThat(start.recipe()).isEqualTo(task.recipe());
            assertThat(start.shard()).isEqualTo(task.shardOf(start.solver()));
            assertThat(start.seed())
                    .isEqualTo(task.assignment()
                            .orElseThrow()
                            .seedOf(task.solvers().indexOf(start.solver())));
            assertThat(start.prospect(project.state(), task.base())).isEqualTo(HeadStart.Prospect.ASSIGNED);
            assertThat(start.prospect(project.state(), project.terms.initialModel()))
                    .isEqualTo(HeadStart.Prospect.OBSOLETE);
        });
        assertThat(project.finish().events(ProjectEvent.LineupDrawn.class))
                .as("the last round draws none")
                .hasSize(1);
    }

    @Test
    void ahead03ASolverThatStepsOutIsReplacedInItsSlotAtNoCost() {
        ScriptedProject project = project(2, 2, 7);
        List<Identity> drawn = awaitLineup(project).solvers();
        project.member(drawn.get(0)).awayWhen = () -> true;

        assertThat(awaitSecondRound(project, 1).solvers())
                .hasSize(3)
                .doesNotContain(drawn.get(0))
                .endsWith(drawn.get(1), drawn.get(2));
        assertThat(project.finish().charged()).isEmpty();
    }

    @Test
    void ahead03ARepeatedAttemptHasNoLineup() {
        ScriptedProject project = project(3, 2, 7);
        List<Identity> drawn = awaitLineup(project).solvers();
        HeadStart start = headStart(project, drawn.get(0));
        drawn.forEach(solver -> project.member(solver).conduct = Conduct.VANISHED);

        TaskTerms task = awaitSecondRound(project, 2);

        assertThat(task.assignment().orElseThrow().seedOf(0)).isNotEqualTo(start.seed());
        assertThat(task.assignment().orElseThrow().headStartMillis()).isZero();
        assertThat(start.prospect(project.state(), task.base())).isEqualTo(HeadStart.Prospect.OBSOLETE);
    }

    @Test
    void ahead03MissingTheLineupDoesNotWinACheck() {
        ScriptedProject project = project(4, 2, 9);
        project.until(() -> project.state().stage() instanceof Stage.Running);
        List<Identity> training = ((Stage.Running) project.state().stage()).solvers();
        List<ScriptedMember> dodgers = project.solvers.stream()
                .filter(solver -> !training.contains(solver.key.identity()))
                .limit(3)
                .toList();
        dodgers.forEach(solver -> solver.awayWhen =
                () -> project.state().scaling().flatMap(ScalingState::lineup).isEmpty());

        assertThat(awaitLineup(project).eligible()).hasSize(6);
        awaitSecondRound(project, 1);

        assertThat(dodgers).allSatisfy(solver -> {
            assertThat(Tables.at(project.state().frozen(), solver.key).away()).isFalse();
            assertThat(project.state().checkJobs(solver.key)).isEmpty();
        });
    }

    @Test
    void ahead03JoiningAfterTheLineupDoesNotWinACheck() {
        var project = ScriptedProject.atVersion4(5, terms(2, EARLY), 9, 3);
        project.coordinators.forEach(seat -> seat.voteMillis = VALIDATION_MILLIS);
        List<ScriptedMember> newcomers = project.solvers.subList(6, 9);
        awaitLineup(project.start(newcomers.toArray(ScriptedMember[]::new)));
        newcomers.forEach(ScriptedMember::join);

        awaitSecondRound(project, 1);

        assertThat(project.solvers)
                .anyMatch(solver -> !project.state().checkJobs(solver.key).isEmpty());
        assertThat(newcomers).allSatisfy(solver -> {
            assertThat(project.state().frozen()).containsKey(solver.key);
            assertThat(project.state().checkJobs(solver.key)).isEmpty();
        });
    }

    @Test
    void ahead03ANewcomerWinsNoCheckWhileTheNextRoundWaitsToOpen() {
        ScriptedProject project = patientProject(6);
        List<ScriptedMember> newcomers = project.solvers.subList(9, 15);
        awaitSecondRound(project.start(newcomers.toArray(ScriptedMember[]::new)), 1);
        checkers(project, 1).get(0).conduct = Conduct.IGNORES_CHECKS;
        project.until(() -> hasLineup(project, 4));
        newcomers.forEach(ScriptedMember::join);

        project.until(() -> !checkers(project, 3).isEmpty());

        assertThat(project.state().stage()).isInstanceOf(Stage.Gathering.class);
        assertThat(checkers(project, 3)).hasSize(3).doesNotContainAnyElementsOf(newcomers);
    }

    @Test
    void ahead03MissingTheLineupWinsNoReplacementCheckDuringValidation() {
        ScriptedProject project = patientProject(7).start();
        List<Identity> training = awaitSecondRound(project, 1).solvers();
        List<ScriptedMember> stalling = checkers(project, 1);
        stalling.forEach(checker -> checker.conduct = Conduct.IGNORES_CHECKS);
        List<ScriptedMember> dodgers = project.solvers.stream()
                .filter(solver -> !stalling.contains(solver) && !training.contains(solver.key.identity()))
                .limit(5)
                .toList();
        dodgers.forEach(solver -> solver.awayWhen = () -> !hasLineup(project, 3));
        project.until(() -> hasLineup(project, 3));
        stalling.forEach(checker -> checker.conduct = Conduct.DECLINES);

        project.until(() -> checkers(project, 1).stream()
                        .filter(checker -> !stalling.contains(checker))
                        .count()
                == 3);

        assertThat(project.state().round()).isEqualTo(2);
        assertThat(checkers(project, 1)).doesNotContainAnyElementsOf(dodgers);
    }

    @Test
    void ahead08ALateSolverIsSuspendedAsACheckerAtNoCost() {
        ScriptedProject project = project(8, 2, 6);
        ScriptedMember slow = project.member(awaitLineup(project).solvers().get(0));
        slow.conduct = Conduct.SLOW;

        assertThat(project.finish().events(ProjectEvent.CheckerRated.class))
                .containsExactly(new ProjectEvent.CheckerRated(new CheckerRecord(slow.key, 0, true, 0)));
        assertThat(project.charged()).isEmpty();
    }

    @Test
    void ahead08ALateSolverIsNotDrawnUntilItDeliversAgain() {
        List<Turn> turns = turnsAfterLateTraining(6);

        assertThat(turns).noneMatch(Turn::suspended);
        assertThat(turns).as("checks after its reinstatement").isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void ahead08ALateSolverStillChecksIfThePoolWouldBeSmallWithoutIt(int solvers) {
        assertThat(turnsAfterLateTraining(solvers)).contains(new Turn(true, false));
    }

    @Test
    void ahead08ALateSolverStillRechecks() {
        assertThat(turnsAfterLateTraining(7))
                .filteredOn(Turn::suspended)
                .isNotEmpty()
                .allMatch(Turn::recheck);
    }

    private record Turn(boolean suspended, boolean recheck) {}

    /** The checks for which a solver is drawn after it was late once, over several seeds. */
    private static List<Turn> turnsAfterLateTraining(int solvers) {
        List<Turn> turns = new ArrayList<>();
        for (int seed = 1; seed <= 6; seed++) {
            ScriptedProject project = project(seed, 6, solvers);
            ScriptedMember slow = project.member(awaitLineup(project).solvers().get(0));
            slow.conduct = Conduct.SLOW;
            var late = new ProjectEvent.CheckerRated(new CheckerRecord(slow.key, 0, true, 0));
            project.until(() -> project.state().models().size() >= 2);
            slow.conduct = Conduct.HONEST;
            boolean suspended = false;
            for (ProjectEvent event : project.finish().events(ProjectEvent.class).stream()
                    .dropWhile(each -> !each.equals(late))
                    .toList()) {
                if (event instanceof ProjectEvent.CheckerRated rated
                        && rated.checker().member().equals(slow.key)) {
                    suspended = rated.checker().suspended();
                } else if (event instanceof ProjectEvent.CheckChanged changed
                        && changed.check().step() instanceof CheckStep.Replaying step
                        && step.checker().equals(slow.key)) {
                    turns.add(new Turn(suspended, !changed.check().approvers().isEmpty()));
                }
            }
        }
        return turns;
    }
}
