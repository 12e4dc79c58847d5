package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.task.Vote;
import computer.autonet.protocol.yuma.Fixed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a task's committee is seated and votes, and what its votes decide. */
class TaskVoteRulesTest extends TaskFixture {
    private static Vote about(List<Identity> unreadable, List<Identity> odd) {
        Vote usual = vote(10_000, 10_000);
        return new Vote(
                unreadable,
                odd,
                usual.scores(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                usual.evidence(),
                Optional.empty(),
                Tables.empty());
    }

    private void untilVotes() {
        untilTruths();
        PROPOSERS.forEach(proposer -> accepted(task.ask(proposer, truth())));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
        seat();
    }

    @Test
    void task17ATruthUnlikeTheOthersIsNamedByTheVotesAndItsProposerIsWrong() {
        untilVotes();
        allVote(about(List.of(), PROPOSERS.subList(1, 2)));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.wrong()).containsExactly(new MemberKey(Role.PROPOSER, PROPOSERS.get(1)));
        assertThat(result.truths()).containsExactly(PROPOSERS.get(0), PROPOSERS.get(2));
        assertThat(result.accepted()).hasSize(2);
    }

    @Test
    void task17OneSeatConvictsNoProposer() {
        untilVotes();
        Vote accuser = about(List.of(), PROPOSERS.subList(1, 2));
        for (Identity c : COMMITTEE) {
            seal(c, c.equals(COMMITTEE.get(0)) ? accuser : vote(10_000, 10_000));
        }
        for (Identity c : COMMITTEE) {
            Vote vote = c.equals(COMMITTEE.get(0)) ? accuser : vote(10_000, 10_000);
            accepted(task.ask(c, new TaskCommand.OpenVote(vote, SALT)));
        }
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.wrong()).isEmpty();
        assertThat(result.poorCoordinators()).containsExactly(COMMITTEE.get(0));
    }

    @Test
    void task10Task13AVoteNamesRevealedTruthsInOrderAndWithoutMostOfThemNothingElse() {
        untilVotes();
        for (Vote malformed : List.of(
                about(List.of(BOB), List.of()),
                about(List.of(), List.of(PROPOSERS.get(1), PROPOSERS.get(0))),
                about(PROPOSERS.subList(0, 1), PROPOSERS.subList(0, 1)),
                about(PROPOSERS.subList(0, 2), List.of()))) {
            assertThat(task.state).isInstanceOf(TaskState.Sealing.class);
            var before = task.state;
            COMMITTEE.forEach(c -> seal(c, malformed));
            refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(malformed, SALT)), Code.INVALID_ARGUMENT);
            task.state = before;
        }
        allVote(Vote.blind(PROPOSERS.subList(0, 2), Hash.digest("none")));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.PROPOSER, PROPOSERS.subList(0, 2)));
    }

    @Test
    void task07WhoHasAPartInTheTaskIsNeverDrawn() {
        untilSeating();
        var draw = task.sent(ProjectCommand.DrawCommittee.class).get(0);
        assertThat(draw.excluded()).containsAll(SOLVERS).contains(PROPOSER);
    }

    @Test
    void task08AThirdOfTheSeatsMayStayEmptyAndNoMore() {
        untilSeating();
        var one = List.of(new Seat(COMMITTEE.get(0), Tables.empty()));
        refused(
                task.ask(
                        process(Kind.PROJECT, "other"),
                        new TaskCommand.Committee(one, Tables.empty(), Optional.empty())),
                Code.NOT_AUTHORISED);
        accepted(task.ask(PROJECT, new TaskCommand.Committee(one, Tables.empty(), Optional.empty())));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_COMMITTEE);
    }

    @Test
    void task09Task10AVoteIsSealedOnceAndSpeaksOfExactlyTheUpdates() {
        untilSeating();
        seat();
        Identity c = COMMITTEE.get(0);
        refused(task.ask(BOB, new TaskCommand.SealVote(SALT)), Code.NOT_AUTHORISED);
        seal(c, vote(10_000, 0));
        refused(task.ask(c, new TaskCommand.SealVote(SALT)), Code.ALREADY_DONE);
        refused(task.ask(c, new TaskCommand.OpenVote(vote(10_000, 0), SALT)), Code.WRONG_PHASE);
        COMMITTEE.subList(1, 3).forEach(other -> seal(other, vote(10_000, 0)));
        refused(task.ask(c, new TaskCommand.OpenVote(vote(-1, 0), SALT)), Code.INVALID_ARGUMENT);
        refused(task.ask(c, new TaskCommand.OpenVote(vote(Long.MAX_VALUE, 0), SALT)), Code.INVALID_ARGUMENT);
        refused(
                task.ask(
                        c,
                        new TaskCommand.OpenVote(
                                new Vote(
                                        List.of(),
                                        List.of(),
                                        Tables.empty(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        Tables.empty(),
                                        Hash.digest("e"),
                                        Optional.empty(),
                                        Tables.empty()),
                                SALT)),
                Code.INVALID_ARGUMENT);
        refused(task.ask(c, new TaskCommand.OpenVote(vote(10_001, 0), SALT)), Code.COMMITMENT_MISMATCH);
        accepted(task.ask(c, new TaskCommand.OpenVote(vote(10_000, 0), SALT)));
        refused(task.ask(c, new TaskCommand.OpenVote(vote(10_000, 0), SALT)), Code.ALREADY_DONE);
    }

    @Test
    void task11Task13TwoSilentCommitteesEndUndecidedAndAreAllNamed() {
        untilSeating();
        seat();
        seal(COMMITTEE.get(0), vote(10_000, 0));
        task.deadline();
        refused(task.ask(COMMITTEE.get(1), new TaskCommand.OpenVote(vote(10_000, 0), SALT)), Code.NOT_AUTHORISED);
        task.deadline();
        var draw = task.sent(ProjectCommand.DrawCommittee.class).get(0);
        assertThat(draw.excluded()).containsAll(COMMITTEE);
        seat();
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.UNDECIDED);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.COORDINATOR, COMMITTEE));
    }

    @Test
    void task12WhatTheCommitteeAgreesOnIsAcceptedAndPaidByShare() {
        untilSeating();
        seat();
        var scores = Tables.with(Tables.<Identity, Long>empty(), SOLVERS.get(0), 500_000L);
        allVote(new Vote(
                List.of(),
                List.of(),
                scores,
                List.of(),
                List.of(SOLVERS.get(1)),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty()));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(0));
        assertThat(result.rejected()).containsExactly(SOLVERS.get(1));
        assertThat(result.incentives()).containsOnlyKeys(SOLVERS.get(0));
        assertThat(result.incentives().get(SOLVERS.get(0)))
                .as("half of a solver's part of two")
                .isBetween(Fixed.ONE / 4 - Fixed.ONE / 60_000, Fixed.ONE / 4);
        assertThat(result.silent()).isEmpty();
        assertThat(result.dividends()).containsOnlyKeys(COMMITTEE);
    }

    @Test
    void task12WhereNobodyHasEarnedAnythingUpdatesAreAcceptedAndCoordinatorsArePaid() {
        untilSeating();
        seat();
        allVote(vote(0, 0));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.accepted()).hasSize(2);
        assertThat(result.incentives().values()).containsOnly(0L);
        assertThat(result.dividends().values()).allMatch(share -> share > 0);
    }

    private static Vote leavingOut(Vote vote, List<Identity> solvers) {
        return new Vote(
                List.of(),
                List.of(),
                vote.scores(),
                solvers,
                vote.rejected(),
                List.of(),
                List.of(),
                Tables.empty(),
                vote.evidence(),
                Optional.empty(),
                Tables.empty());
    }

    @Test
    void task12MostSeatsSayWhichAcceptedUpdatesAreNotAveraged() {
        untilSeating();
        seat();
        vote(1, vote(0, 0), leavingOut(vote(0, 0), List.of(SOLVERS.get(1))));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.accepted()).hasSize(2);
        assertThat(result.averaged().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(0));
        assertThat(result.poorCoordinators()).containsExactly(COMMITTEE.get(0));
    }

    @Test
    void task10OnlyAcceptedUpdatesAreLeftOutEachOnceAndAsItWasSealed() {
        untilSeating();
        seat();
        var scores = Tables.with(Tables.<Identity, Long>empty(), SOLVERS.get(0), 0L);
        var sealed = new Vote(
                List.of(),
                List.of(),
                scores,
                List.of(),
                List.of(SOLVERS.get(1)),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty());
        COMMITTEE.forEach(seat -> seal(seat, sealed));
        Map.of(
                        List.of(SOLVERS.get(1)), Code.INVALID_ARGUMENT,
                        List.of(SOLVERS.get(0), SOLVERS.get(0)), Code.INVALID_ARGUMENT,
                        List.of(SOLVERS.get(0)), Code.COMMITMENT_MISMATCH)
                .forEach((solvers, code) -> refused(
                        task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(leavingOut(sealed, solvers), SALT)), code));
    }

    @Test
    void task12VotesThatRejectOtherUpdatesDoNotAgree() {
        untilSeating();
        seat();
        var scores = Tables.with(Tables.<Identity, Long>empty(), SOLVERS.get(0), 0L);
        var strict = new Vote(
                List.of(),
                List.of(),
                scores,
                List.of(),
                List.of(SOLVERS.get(1)),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("evidence"),
                Optional.empty(),
                Tables.empty());
        vote(1, strict, vote(0, 0));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.accepted()).hasSize(2);
        assertThat(result.poorCoordinators()).containsExactly(COMMITTEE.get(0));
    }
}
