package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.CheckRulesTest.forgeIn;
import static computer.autonet.protocol.sim.ScriptedProject.TRAINING_MILLIS;
import static computer.autonet.protocol.sim.ScriptedProject.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Identity;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.project.check.UpdateCheck;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Attempts to choose one's own checker or panel, and to hold up settlement. */
class CheckAttacksTest {
    private static ScriptedMember checker(ScriptedProject project) {
        return project.member(project.awaitJob(CheckJob.Action.CHECK).member().identity());
    }

    /** The coordinators that the first panel leaves for an appeal. */
    private static List<ScriptedMember> unseated(ScriptedProject project) {
        List<MemberKey> panel =
                project.awaitJob(CheckJob.Action.SEAL).check().step().replaying();
        return project.coordinators.stream()
                .filter(member -> !panel.contains(member.key))
                .toList();
    }

    private static List<UpdateCheck> history(ScriptedProject project) {
        return project.events(ProjectEvent.CheckChanged.class).stream()
                .map(ProjectEvent.CheckChanged::check)
                .toList();
    }

    @ParameterizedTest(name = "forges {0}, joins {1}")
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void check13CoordinatorsThatJoinOrReturnDuringADisputeJudgeNoAppeal(boolean forges, boolean joins) {
        var project = new ScriptedProject(1, terms(1, 1), 2, 6);
        List<ScriptedMember> accomplices = project.coordinators.subList(3, 6);
        accomplices.forEach(member -> member.awayWhen = () -> true);
        project.start(accomplices.stream().filter(member -> joins).toArray(ScriptedMember[]::new));
        ScriptedMember cheat = forges ? forgeIn(project, 1) : checker(project);
        cheat.conduct = forges ? Conduct.FORGES : Conduct.ACCUSES;
        project.awaitJob(CheckJob.Action.SEAL);
        for (ScriptedMember member : accomplices) {
            member.conduct = forges ? Conduct.TAKES_BRIBES : Conduct.ACCUSES;
            member.awayWhen = () -> false;
            if (joins) {
                member.join();
            }
        }
        project.finish();
        assertThat(history(project)).allMatch(check -> check.panels() <= 1);
        assertThat(project.settledForgeries()).isZero();
        assertThat(project.slashed()).containsExactly(cheat.key);
    }

    @ParameterizedTest(name = "{1} of {0} coordinators")
    @CsvSource({"5,2", "6,2", "6,3"})
    void check13AnAppealOverrulesOnlyWithMostVotesOfBothPanels(int coordinators, int bribed) {
        var project = new ScriptedProject(2, terms(1, 1), 2, coordinators).start();
        ScriptedMember forger = forgeIn(project, 1);
        unseated(project).subList(0, bribed).forEach(seat -> seat.conduct = Conduct.TAKES_BRIBES);
        forger.conduct = Conduct.HONEST;
        project.until(() -> !project.state().isPending(1));
        assertThat(history(project)).anyMatch(check -> check.panels() == 2);
        assertThat(project.state().isWithdrawn(1)).isTrue();
        assertThat(project.slashed()).isEqualTo(bribed == 3 ? List.of() : List.of(forger.key));
    }

    @Test
    void check08AnAppealThatCannotBeStaffedEndsAfterOneTimeToCommit() {
        var project = new ScriptedProject(3, terms(1, 1), 2, 5).start();
        ScriptedMember forger = forgeIn(project, 1);
        unseated(project).get(0).awayWhen = () ->
                history(project).stream().anyMatch(check -> check.verdict().isPresent());
        long seated = project.world.nowMillis();
        project.until(() -> project.state().isWithdrawn(1));
        assertThat(project.world.nowMillis() - seated - project.terms.phases().commitMillis())
                .isBetween(TRAINING_MILLIS, 2 * TRAINING_MILLIS);
        assertThat(project.slashed()).containsExactly(forger.key);
    }

    @ParameterizedTest(name = "{0} slots, {1} solvers, avoids training {2}")
    @CsvSource({"4,6,false", "4,5,true", "2,3,true"})
    void check03NoSlotCanCountOnAnIdleSolver(int slots, int solvers, boolean avoidsTraining) {
        var project = new ScriptedProject(4, terms(16, slots), solvers, 3).start();
        ScriptedMember accomplice = project.solvers.get(0);
        if (avoidsTraining) {
            accomplice.avoidTraining();
        }
        List<RoundSummary> rounds = project.finish().settled();
        var checkedSlots = new ArrayList<Integer>();
        for (int i = 0; i + 1 < rounds.size(); i++) {
            RoundSummary round = rounds.get(i);
            List<Identity> busy = rounds.get(i + 1).accepted();
            project.events(ProjectEvent.CheckChanged.class).stream()
                    .filter(event -> event.task().equals(round.task().orElseThrow()))
                    .map(ProjectEvent.CheckChanged::check)
                    .filter(check -> check.approvers().stream().anyMatch(member -> !busy.contains(member.identity())))
                    .forEach(check -> checkedSlots.add(
                            round.accepted().indexOf(check.update().solver())));
        }
        assertThat(IntStream.range(0, slots))
                .as("slots checked by the idle solver: %s", checkedSlots)
                .allMatch(slot -> checkedSlots.contains(slot) && Collections.frequency(checkedSlots, slot) <= 12);
    }

    @Test
    void check06PassingACheckToAnotherAccompliceDoesNotAvoidTheRecheck(@TempDir Path folder) throws IOException {
        var project = new ScriptedProject(5, terms(1, 1), 5, 3).start();
        ScriptedMember forger = forgeIn(project, 1);
        ScriptedMember first = checker(project);
        first.conduct = Conduct.DECLINES;
        project.until(() -> project.state().checkJobs(first.key).isEmpty());
        ScriptedMember second = checker(project);
        second.conduct = Conduct.TAKES_BRIBES;
        project.finish();
        assertThat(project.slashed()).containsExactlyInAnyOrder(forger.key, second.key);
        assertThat(ServedWorld.penalties(project.world, folder, second.key.identity()))
                .containsExactly("APPROVED_FORGERY");
    }

    @Test
    void check07AConvictionDoesNotSaveAFalseAccuserOfAnotherUpdate() {
        var project = new ScriptedProject(6, terms(2, 3), 3, 6).start();
        CheckJob job = project.awaitJob(CheckJob.Action.CHECK);
        ScriptedMember accuser = project.member(job.member().identity());
        ScriptedMember forger = project.member(job.update().solver());
        forger.forgesWhen = task -> task.round() == 2;
        forger.appeals = false;
        accuser.pleads = false;
        accuser.party.act(project.id, job.report(Optional.empty()));
        project.until(() -> !project.state().isPending(1));
        assertThat(project.slashed()).containsExactly(forger.key, accuser.key);
        assertThat(project.state().isFinal(1)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"DECLINES", "IGNORES_CHECKS"})
    void check14OnlyTheFirstDelayIsFree(Conduct conduct) {
        var project = new ScriptedProject(7, terms(10, 4), 8, 3).start();
        ScriptedMember shirker = checker(project);
        shirker.conduct = conduct;
        project.until(() -> project.events(ProjectEvent.CheckerRated.class).stream()
                .anyMatch(event -> event.checker().misses() == 2));
        shirker.conduct = Conduct.HONEST;
        project.finish();
        long delayed = history(project).stream()
                .filter(check -> check.replaced().contains(shirker.key))
                .map(UpdateCheck::commitment)
                .distinct()
                .count();
        assertThat(delayed).isGreaterThan(1);
        assertThat(project.gain(shirker.party))
                .as("%s", project.events(ProjectEvent.CheckerRated.class))
                .isCloseTo((shirker.trainings - (delayed - 1)) * project.price(), within(1e-6));
    }

    @Test
    void check14AMemberThatNeverTrainsDelaysOneCheck() {
        var project = new ScriptedProject(8, terms(8, 4), 5, 3).start();
        ScriptedMember shirker = project.solvers.get(0);
        shirker.conduct = Conduct.DECLINES;
        shirker.avoidTraining();
        assertThat(history(project.finish()))
                .filteredOn(check -> check.step().replaying().contains(shirker.key))
                .hasSize(1);
    }
}
