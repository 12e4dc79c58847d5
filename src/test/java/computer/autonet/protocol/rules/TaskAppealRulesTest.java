package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a convicted solver appeals to a second committee. */
class TaskAppealRulesTest extends TaskFixture {
    private static final List<Identity> PANEL =
            Stream.of("d1", "d2", "d3").map(Bench::identity).sorted().toList();

    /** Until the first committee has convicted the first solver. */
    private void untilPleading() {
        untilSharing();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, share())));
        allVote(forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L)));
        assertThat(task.state).isInstanceOf(TaskState.Pleading.class);
    }

    /** Until the second committee, of other members, has the data of these. */
    private void appeal(List<Identity> sharing) {
        accepted(task.ask(SOLVERS.get(0), new TaskCommand.Plead(true)));
        var wanted = task.sent(ProjectCommand.DrawCommittee.class).get(0);
        assertThat(wanted.excluded()).containsAll(COMMITTEE);
        assertThat(wanted.silent()).isEmpty();
        var seats = PANEL.stream().map(c -> new Seat(c, Tables.empty())).toList();
        accepted(task.ask(PROJECT, new TaskCommand.Committee(seats, Tables.empty(), Optional.empty())));
        sharing.forEach(solver -> accepted(task.ask(solver, share())));
        if (sharing.size() < SOLVERS.size()) {
            task.deadline();
        }
    }

    private TaskResult judgedAgain(Vote vote) {
        PANEL.forEach(c -> seal(c, vote));
        PANEL.forEach(c -> accepted(task.ask(c, new TaskCommand.OpenVote(vote, SALT))));
        return task.sent(ProjectCommand.Decided.class).get(0).result();
    }

    @Test
    void task19WhoIsConvictedAnswersAndNobodyElse() {
        untilPleading();
        refused(task.ask(SOLVERS.get(1), new TaskCommand.Plead(true)), Code.NOT_AUTHORISED);
        task.deadline();
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.silent())
                .as("whoever says nothing keeps the others waiting")
                .containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        refused(task.ask(SOLVERS.get(0), new TaskCommand.Plead(true)), Code.WRONG_PHASE);
    }

    @Test
    void task19WhoConvictedASolverWhoseWorkStandsIsSlashedInItsPlace() {
        untilPleading();
        appeal(SOLVERS);
        TaskResult result = judgedAgain(vote(10_000, 10_000));
        assertThat(result.accepted()).hasSize(2);
        assertThat(result.wrong()).isEqualTo(MemberKey.all(Role.COORDINATOR, COMMITTEE));
        assertThat(result.dividends().keySet()).containsExactlyElementsOf(PANEL);
    }

    @Test
    void task19AnAppealInVainIsNamed() {
        untilPleading();
        appeal(SOLVERS);
        TaskResult result = judgedAgain(forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L)));
        assertThat(result.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.appellant()).contains(SOLVERS.get(0));
    }

    /** Else a forger would appeal, show nothing, and pay for silence alone. */
    @Test
    void task19WhoHidesFromTheSecondCommitteeIsNotAcquitted() {
        untilPleading();
        appeal(List.of(SOLVERS.get(1)));
        TaskResult result = judgedAgain(new Vote(
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty()));
        assertThat(result.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
    }

    /** Else whoever forged alone would appeal for nothing. */
    @Test
    void task19WhoAppealsAndShowsNothingHasAppealedInVainAlsoIfNobodyElseShowsAnything() {
        untilPleading();
        appeal(List.of());
        TaskResult result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.appellant()).contains(SOLVERS.get(0));
        assertThat(result.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(1));
    }

    /** A project takes samples where whole trainings last too long: the second committee has no more time than the first. */
    @Test
    void task18Task19AnotherCommitteeRepeatsTheSegmentsThatTheFirstOneDid() {
        var withRun = new TaskCommand.ShareData(new DataShare(
                blob("data"), blob("keys"), Optional.of(blob("run")), Optional.empty(), Optional.empty()));
        untilSharing(2, Optional.of(Hash.digest("beacon")));
        Sample first = ((TaskState.Sharing) task.state)
                .seating()
                .evidence()
                .sample(SOLVERS.get(0))
                .orElseThrow();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, withRun)));
        allVote(forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L)));
        accepted(task.ask(SOLVERS.get(0), new TaskCommand.Plead(true)));
        var seats = PANEL.stream().map(c -> new Seat(c, Tables.empty())).toList();
        accepted(task.ask(
                PROJECT, new TaskCommand.Committee(seats, Tables.empty(), Optional.of(Hash.digest("next beacon")))));
        assertThat(((TaskState.Sharing) task.state).seating().evidence().sample(SOLVERS.get(0)))
                .contains(first);
    }

    @Test
    void task19WithoutASecondAnswerTheFirstStands() {
        untilPleading();
        accepted(task.ask(SOLVERS.get(0), new TaskCommand.Plead(true)));
        task.bounce(PROJECT, task.sent().get(0));
        var refused = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(refused.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));

        task.state = new TaskState.Unopened();
        untilPleading();
        appeal(SOLVERS);
        task.deadline();
        var silent = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(silent.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(silent.appellant()).as("it is not to blame").isEmpty();
        assertThat(silent.silent())
                .as("who keeps silent so that a false conviction stands")
                .isEqualTo(MemberKey.all(Role.COORDINATOR, PANEL));
        assertThat(silent.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(1));
    }
}
