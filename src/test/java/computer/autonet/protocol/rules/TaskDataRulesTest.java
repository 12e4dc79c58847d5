package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How solvers share their data, and what follows when work is forged or data is copied. */
class TaskDataRulesTest extends TaskFixture {
    @Test
    void task18WhoseTrainingIsSampledSharesItsRunAndNobodyElseDoes() {
        var withRun = new TaskCommand.ShareData(new DataShare(
                blob("data"), blob("keys"), Optional.of(blob("run")), Optional.empty(), Optional.empty()));
        untilSharing(2, Optional.of(Hash.digest("beacon")));
        var evidence = ((TaskState.Sharing) task.state).seating().evidence();
        Sample first = evidence.sample(SOLVERS.get(0)).orElseThrow();
        assertThat(first.segments())
                .hasSize(2)
                .allMatch(segment -> segment < Bench.terms().recipe().segments());
        assertThat(first.seed())
                .isNotEqualTo(evidence.sample(SOLVERS.get(1)).orElseThrow().seed());
        refused(task.ask(SOLVERS.get(0), share()), Code.INVALID_ARGUMENT);
        SOLVERS.forEach(solver -> accepted(task.ask(solver, withRun)));
        assertThat(task.state).isInstanceOf(TaskState.Sealing.class);
    }

    @Test
    void task18ARunIsNotSharedWhereTheWholeIsRepeated() {
        untilSharing();
        refused(
                task.ask(
                        SOLVERS.get(0),
                        new TaskCommand.ShareData(new DataShare(
                                blob("data"),
                                blob("keys"),
                                Optional.of(blob("run")),
                                Optional.empty(),
                                Optional.empty()))),
                Code.INVALID_ARGUMENT);
    }

    @Test
    void task15TheCommitteeWaitsForDataAndWhoDoesNotShareItIsSilent() {
        untilSharing();
        refused(task.ask(COMMITTEE.get(0), new TaskCommand.SealVote(SALT)), Code.WRONG_PHASE);
        refused(task.ask(BOB, share()), Code.NOT_AUTHORISED);
        accepted(task.ask(SOLVERS.get(1), share()));
        refused(task.ask(SOLVERS.get(1), share()), Code.ALREADY_DONE);
        task.deadline();
        assertThat(task.state).isInstanceOf(TaskState.Sealing.class);
        allVote(new Vote(
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                Hash.digest("e"),
                Optional.empty(),
                Tables.empty()));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(1));
    }

    private static Vote copied(Vote vote, Identity solver, long part) {
        return new Vote(
                List.of(),
                List.of(),
                vote.scores(),
                List.of(),
                vote.rejected(),
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), solver, part),
                vote.evidence(),
                Optional.empty(),
                Tables.empty());
    }

    @Test
    void task21MostSeatsSayHowMuchIsCopiedAndASeatThatSaysMoreEarnsNothing() {
        untilSharing();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, share())));
        Identity second = SOLVERS.get(1);
        vote(1, copied(vote(0, 0), second, 490_001), copied(vote(0, 0), second, 490_000));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.copied()).isEqualTo(Tables.with(Tables.<Identity, Long>empty(), second, 490_000L));
        assertThat(result.poorCoordinators()).containsExactly(COMMITTEE.get(0));
    }

    @Test
    void task21WhatIsCopiedIsSealedAndIsAPartOfAnAcceptedUpdatesImages() {
        untilSharing();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, share())));
        Identity second = SOLVERS.get(1);
        Vote sealed = copied(vote(0, 0), second, Law.WHOLE);
        COMMITTEE.forEach(c -> seal(c, sealed));
        Identity seat = COMMITTEE.get(0);
        var rejecting = new Vote(
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), SOLVERS.get(0), 0L),
                List.of(),
                List.of(second),
                List.of(),
                List.of(),
                Tables.empty(),
                SALT,
                Optional.empty(),
                Tables.empty());
        for (Vote unfit : List.of(
                copied(sealed, second, 0), copied(sealed, second, Law.WHOLE + 1), copied(rejecting, second, 1))) {
            refused(task.ask(seat, new TaskCommand.OpenVote(unfit, SALT)), Code.INVALID_ARGUMENT);
        }
        refused(task.ask(seat, new TaskCommand.OpenVote(copied(sealed, second, 1), SALT)), Code.COMMITMENT_MISMATCH);
        accepted(task.ask(seat, new TaskCommand.OpenVote(sealed, SALT)));
    }

    @Test
    void task21NobodyCanSayThatPrivateDataIsCopied() {
        untilSeating();
        seat();
        Vote vote = copied(vote(0, 0), SOLVERS.get(1), 1);
        COMMITTEE.forEach(c -> seal(c, vote));
        refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(vote, SALT)), Code.INVALID_ARGUMENT);
    }

    @Test
    void task15WithoutAnyDataThereIsNothingToJudge() {
        untilSharing();
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    @Test
    void task16WhatDoesNotRepeatLeavesTheRoundAndItsSolverIsNamed() {
        untilSharing();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, share())));
        allVote(forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L)));
        accepted(task.ask(SOLVERS.get(0), new TaskCommand.Plead(false)));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.wrong()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.rejected()).isEmpty();
        assertThat(result.silent()).isEmpty();
        assertThat(result.incentives()).containsOnlyKeys(SOLVERS.get(1));
    }

    /** One seat that finds a forgery, or finds none, changes nothing, and only loses its dividend. */
    @Test
    void task16OneSeatConvictsNobody() {
        untilSharing();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, share())));
        Vote accuser = forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L));
        Vote others = vote(10_000, 10_000);
        for (Identity c : COMMITTEE) {
            seal(c, c.equals(COMMITTEE.get(0)) ? accuser : others);
        }
        for (Identity c : COMMITTEE) {
            accepted(task.ask(c, new TaskCommand.OpenVote(c.equals(COMMITTEE.get(0)) ? accuser : others, SALT)));
        }
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.wrong()).isEmpty();
        assertThat(result.accepted()).hasSize(2);
        assertThat(result.poorCoordinators()).containsExactly(COMMITTEE.get(0));
    }

    @Test
    void task16WhereAllForgeTheAttemptIsVoidAndAllAreNamed() {
        untilSharing();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, share())));
        allVote(new Vote(
                List.of(),
                List.of(),
                Tables.empty(),
                List.of(),
                List.of(),
                List.of(),
                SOLVERS,
                Tables.empty(),
                Hash.digest("e"),
                Optional.empty(),
                Tables.empty()));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, new TaskCommand.Plead(false))));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().wrong()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
        assertThat(voided().silent()).isEmpty();
    }

    @Test
    void task16WhereDataIsPrivateNobodyCanBeAccused() {
        untilSeating();
        seat();
        Vote accusing = forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L));
        COMMITTEE.forEach(c -> seal(c, accusing));
        refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(accusing, SALT)), Code.INVALID_ARGUMENT);
    }
}
