package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskRules;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.TruthSeal;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.task.Vote;
import computer.autonet.protocol.yuma.Fixed;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TaskRulesTest {
    private static final ProcessId PROJECT = process(Kind.PROJECT, "project");
    private static final Identity PROPOSER = identity("proposer");
    private static final List<Identity> SOLVERS =
            Stream.of("s1", "s2").map(Bench::identity).sorted().toList();
    private static final List<Identity> COMMITTEE =
            Stream.of("c1", "c2", "c3").map(Bench::identity).sorted().toList();
    private static final Hash SALT = Hash.digest("salt");
    private static final Hash TRACE = Hash.digest("trace");

    private final Bench<TaskState, TaskCommand, TaskEvent> task =
            new Bench<>(new TaskRules(), process(Kind.TASK, "task"));

    private TaskCommand.Open open() {
        return open(Tables.empty());
    }

    private static TaskCommand.Open open(SortedMap<Identity, Hash> data) {
        return open(data, List.of(PROPOSER));
    }

    private static TaskCommand.Open open(SortedMap<Identity, Hash> data, List<Identity> proposers) {
        return open(data, proposers, 0);
    }

    private static TaskCommand.Open open(SortedMap<Identity, Hash> data, List<Identity> proposers, int samples) {
        var truths = new TreeMap<Identity, TruthSeal>();
        proposers.forEach(who -> truths.put(
                who, new TruthSeal(Commitments.truth(PROJECT, 1, who, blob("tc"), blob("truth"), SALT), blob("tc"))));
        return new TaskCommand.Open(new TaskTerms(
                PROJECT,
                1,
                1,
                Commitments.reference(PROJECT, 1, 1),
                truths,
                proposers.size() / 2 + 1,
                Bench.terms().recipe(),
                blob("base"),
                Optional.empty(),
                SOLVERS,
                data,
                samples,
                Law.WHOLE,
                3,
                Bench.terms().phases(),
                Law.FIRST));
    }

    private void commit(Identity solver) {
        accepted(task.ask(
                solver,
                new TaskCommand.Commit(Commitments.update(task.id, solver, blob("uc"), blob("u"), SALT, TRACE))));
    }

    private static TaskCommand.RevealSolution solution() {
        return new TaskCommand.RevealSolution(blob("uc"), blob("u"), TRACE, SALT);
    }

    private static TaskCommand.RevealTruth truth() {
        return new TaskCommand.RevealTruth(blob("truth"), SALT);
    }

    private void untilTruth() {
        accepted(task.ask(PROJECT, open()));
        SOLVERS.forEach(this::commit);
    }

    private void untilSeating() {
        untilTruth();
        accepted(task.ask(PROPOSER, truth()));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
    }

    private void seat() {
        seat(Optional.empty());
    }

    private void seat(Optional<Hash> beacon) {
        var seats = COMMITTEE.stream().map(c -> new Seat(c, Tables.empty())).toList();
        accepted(task.ask(PROJECT, new TaskCommand.Committee(seats, Tables.empty(), beacon)));
    }

    private static Vote vote(long first, long second) {
        var scores = Tables.with(Tables.<Identity, Long>empty(), SOLVERS.get(0), first);
        return new Vote(
                Tables.with(scores, SOLVERS.get(1), second), List.of(), List.of(), List.of(), Hash.digest("evidence"));
    }

    private void seal(Identity coordinator, Vote vote) {
        accepted(task.ask(coordinator, new TaskCommand.SealVote(Commitments.vote(task.id, coordinator, vote, SALT))));
    }

    private void allVote(Vote vote) {
        COMMITTEE.forEach(c -> seal(c, vote));
        COMMITTEE.forEach(c -> accepted(task.ask(c, new TaskCommand.OpenVote(vote, SALT))));
    }

    private ProjectCommand.Voided voided() {
        return task.sent(ProjectCommand.Voided.class).get(0);
    }

    @Test
    void task01OnlyItsProjectOpensATaskAndOnce() {
        refused(task.ask(process(Kind.PROJECT, "other"), open()), Code.NOT_AUTHORISED);
        accepted(task.ask(PROJECT, open()));
        refused(task.ask(PROJECT, open()), Code.ALREADY_DONE);
    }

    @Test
    void task02CommitmentsBindEachOfTheirFields() {
        Hash one = Commitments.update(task.id, BOB, blob("a"), blob("b"), SALT, TRACE);
        assertThat(List.of(
                        Commitments.update(PROJECT, BOB, blob("a"), blob("b"), SALT, TRACE),
                        Commitments.update(task.id, PROPOSER, blob("a"), blob("b"), SALT, TRACE),
                        Commitments.update(task.id, BOB, blob("b"), blob("b"), SALT, TRACE),
                        Commitments.update(task.id, BOB, blob("a"), blob("a"), SALT, TRACE),
                        Commitments.update(task.id, BOB, blob("a"), blob("b"), TRACE, TRACE),
                        Commitments.update(task.id, BOB, blob("a"), blob("b"), SALT, SALT)))
                .doesNotContain(one)
                .doesNotHaveDuplicates();
        // The layout of docs/spec/task.md, by hand: tag, project, round, attempt.
        byte[] number = new byte[32];
        number[31] = 1;
        assertThat(Commitments.reference(PROJECT, 1, 1))
                .isEqualTo(Hash.digest(
                        Hash.digest("autonet/attempt/1").toArray(),
                        PROJECT.hash().toArray(),
                        number,
                        number));
    }

    @Test
    void task03ACopierCommitsAndCannotOpen() {
        accepted(task.ask(PROJECT, open()));
        refused(task.ask(BOB, new TaskCommand.Commit(SALT)), Code.NOT_AUTHORISED);
        Identity copier = SOLVERS.get(1);
        commit(SOLVERS.get(0));
        refused(task.ask(SOLVERS.get(0), new TaskCommand.Commit(SALT)), Code.ALREADY_DONE);
        Hash copied = Commitments.update(task.id, SOLVERS.get(0), blob("uc"), blob("u"), SALT, TRACE);
        accepted(task.ask(copier, new TaskCommand.Commit(copied)));
        accepted(task.ask(PROPOSER, truth()));
        refused(task.ask(copier, solution()), Code.COMMITMENT_MISMATCH);
        accepted(task.ask(SOLVERS.get(0), solution()));
    }

    @Test
    void task04TheTruthIsOpenedByItsProposerAndNeverBeforeCommitsClose() {
        accepted(task.ask(PROJECT, open()));
        refused(task.ask(PROPOSER, truth()), Code.WRONG_PHASE);
        SOLVERS.forEach(this::commit);
        refused(task.ask(BOB, truth()), Code.NOT_AUTHORISED);
        refused(task.ask(PROPOSER, new TaskCommand.RevealTruth(blob("other"), SALT)), Code.COMMITMENT_MISMATCH);
        accepted(task.ask(PROPOSER, truth()));
        assertThat(task.sent())
                .containsExactly(new ProjectCommand.TruthRevealed(
                        Commitments.reference(PROJECT, 1, 1), PROPOSER, blob("truth")));
    }

    @Test
    void task05Task06SolutionsAreOpenedOnceAfterTheTruthAndTheLastOneEndsThePhase() {
        untilTruth();
        refused(task.ask(SOLVERS.get(0), solution()), Code.WRONG_PHASE);
        accepted(task.ask(PROPOSER, truth()));
        refused(task.ask(BOB, solution()), Code.NOT_AUTHORISED);
        accepted(task.ask(SOLVERS.get(0), solution()));
        refused(task.ask(SOLVERS.get(0), solution()), Code.ALREADY_DONE);
        accepted(task.ask(SOLVERS.get(1), solution()));
        assertThat(task.state).isInstanceOf(TaskState.Seating.class);
    }

    @Test
    void task06WithoutATruthInTimeThoseWhoCommittedAreCompensated() {
        accepted(task.ask(PROJECT, open()));
        commit(SOLVERS.get(0));
        task.deadline();
        assertThat(task.state).isInstanceOf(TaskState.AwaitingTruth.class);
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).containsExactly(SOLVERS.get(0));
        assertThat(voided().silent())
                .containsExactly(new MemberKey(Role.PROPOSER, PROPOSER), new MemberKey(Role.SOLVER, SOLVERS.get(1)));
    }

    @Test
    void task06WhereNobodyCommitsTheReasonSaysSo() {
        accepted(task.ask(PROJECT, open()));
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_COMMITMENT);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    private static final List<Identity> PROPOSERS =
            Stream.of("p1", "p2", "p3").map(Bench::identity).sorted().toList();

    /** With three proposers, until commits are closed. */
    private void untilTruths() {
        accepted(task.ask(PROJECT, open(Tables.empty(), PROPOSERS)));
        SOLVERS.forEach(this::commit);
    }

    @Test
    void task04OfThreeTruthsTwoSufficeAndWhoKeptTheThirdIsSilent() {
        untilTruths();
        accepted(task.ask(PROPOSERS.get(0), truth()));
        refused(task.ask(PROPOSERS.get(0), truth()), Code.ALREADY_DONE);
        refused(task.ask(SOLVERS.get(0), solution()), Code.WRONG_PHASE);
        accepted(task.ask(PROPOSERS.get(2), truth()));
        task.deadline();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
        assertThat(task.sent(ProjectCommand.DrawCommittee.class).get(0).excluded())
                .as("also who kept its truth has a part")
                .containsAll(PROPOSERS);
        seat();
        allVote(vote(10_000, 10_000));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.truths()).containsExactly(PROPOSERS.get(0), PROPOSERS.get(2));
        assertThat(result.silent()).containsExactly(new MemberKey(Role.PROPOSER, PROPOSERS.get(1)));
    }

    @Test
    void task04OneTruthOfThreeNeverJudgesAlone() {
        untilTruths();
        accepted(task.ask(PROPOSERS.get(0), truth()));
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).isEqualTo(SOLVERS);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.PROPOSER, PROPOSERS.subList(1, 3)));
    }

    @Test
    void task14ATruthThatTheProjectKnowsLeavesTheRoundWheneverThatIsHeard() {
        for (int revealed = 1; revealed <= 3; revealed++) {
            task.state = new TaskState.Unopened();
            untilTruths();
            accepted(task.ask(PROPOSERS.get(0), truth()));
            var told = task.sent().get(0);
            for (Identity proposer : PROPOSERS.subList(1, revealed)) {
                accepted(task.ask(proposer, truth()));
            }
            task.bounce(PROJECT, told);
            if (revealed < 3) {
                refused(task.ask(PROPOSERS.get(0), truth()), Code.ALREADY_DONE);
                PROPOSERS.subList(revealed, 3).forEach(proposer -> accepted(task.ask(proposer, truth())));
            }
            assertThat(task.state).isInstanceOf(TaskState.AwaitingSolutions.class);
            assertThat(((TaskState.AwaitingSolutions) task.state).evidence().truths())
                    .containsOnlyKeys(PROPOSERS.subList(1, 3));
        }
    }

    private static Vote about(List<Identity> unreadable, List<Identity> odd) {
        Vote usual = vote(10_000, 10_000);
        return new Vote(
                unreadable, odd, usual.scores(), List.of(), List.of(), List.of(), Tables.empty(), usual.evidence());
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
                task.ask(process(Kind.PROJECT, "other"), new TaskCommand.Committee(one, Tables.empty())),
                Code.NOT_AUTHORISED);
        accepted(task.ask(PROJECT, new TaskCommand.Committee(one, Tables.empty())));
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
                                new Vote(Tables.empty(), List.of(), List.of(), List.of(), Hash.digest("e")), SALT)),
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
        allVote(new Vote(scores, List.of(SOLVERS.get(1)), List.of(), List.of(), Hash.digest("evidence")));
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

    @Test
    void task12VotesThatRejectOtherUpdatesDoNotAgree() {
        untilSeating();
        seat();
        var scores = Tables.with(Tables.<Identity, Long>empty(), SOLVERS.get(0), 0L);
        var strict = new Vote(scores, List.of(SOLVERS.get(1)), List.of(), List.of(), Hash.digest("evidence"));
        vote(1, strict, vote(0, 0));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.accepted()).hasSize(2);
        assertThat(result.poorCoordinators()).containsExactly(COMMITTEE.get(0));
    }

    @Test
    void task13ATruthThatMostCannotReadIsNone() {
        untilSeating();
        seat();
        allVote(Vote.blind(List.of(PROPOSER), Hash.digest("none")));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).isEqualTo(SOLVERS);
    }

    @Test
    void task13UpdatesThatNobodyCanReadCountAsSilence() {
        untilSeating();
        seat();
        allVote(new Vote(Tables.empty(), List.of(), SOLVERS, List.of(), Hash.digest("evidence")));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    /** One vote for each seat. */
    private void vote(List<Vote> votes) {
        for (int i = 0; i < votes.size(); i++) {
            seal(COMMITTEE.get(i), votes.get(i));
        }
        for (int i = 0; i < votes.size(); i++) {
            accepted(task.ask(COMMITTEE.get(i), new TaskCommand.OpenVote(votes.get(i), SALT)));
        }
    }

    /** The first seats vote one thing, the others another. */
    private void vote(int first, Vote vote, Vote other) {
        vote(Stream.concat(
                        Collections.nCopies(first, vote).stream(),
                        Collections.nCopies(COMMITTEE.size() - first, other).stream())
                .toList());
    }

    @Test
    void task12AnUpdateThatOnlySomeSeatsCanReadCostsNobodyElseAndHoldsUpNothing() {
        Identity sender = SOLVERS.get(0);
        Vote without = unreadable(List.of(sender), "evidence without it");
        for (int readers = 0; readers <= COMMITTEE.size(); readers++) {
            task.state = new TaskState.Unopened();
            untilSeating();
            seat();
            vote(readers, vote(10_000, 10_000), without);
            boolean read = 2 * readers > COMMITTEE.size();
            var result = task.sent(ProjectCommand.Decided.class).get(0).result();
            assertThat(result.silent())
                    .as("%s can read it", readers)
                    .isEqualTo(read ? List.of() : List.of(new MemberKey(Role.SOLVER, sender)));
            assertThat(result.wrong()).isEmpty();
            assertThat(result.accepted().stream().map(u -> u.solver()))
                    .isEqualTo(read ? SOLVERS : SOLVERS.subList(1, 2));
            assertThat(result.poorCoordinators())
                    .isEqualTo(read ? COMMITTEE.subList(readers, 3) : COMMITTEE.subList(0, readers));
        }
    }

    private static Vote unreadable(List<Identity> solvers, String evidence) {
        return unreadable(SOLVERS, solvers, evidence);
    }

    private static Vote unreadable(List<Identity> all, List<Identity> solvers, String evidence) {
        var scores = new TreeMap<Identity, Long>();
        all.stream().filter(solver -> !solvers.contains(solver)).forEach(solver -> scores.put(solver, 10_000L));
        return new Vote(scores, List.of(), solvers, List.of(), Hash.digest(evidence));
    }

    /** Each seat can read other updates; most cannot read the first solver's. */
    private void disagree() {
        vote(List.of(
                unreadable(List.of(), "both"),
                unreadable(SOLVERS.subList(0, 1), "the second"),
                unreadable(SOLVERS, "none")));
    }

    @Test
    void task13ACommitteeThatDoesNotAgreeLeavesNothingThatMostSeatsCannotReadToTheNext() {
        untilSeating();
        seat();
        disagree();
        var draw = task.sent(ProjectCommand.DrawCommittee.class).get(0);
        assertThat(draw.silent()).isEmpty();
        assertThat(draw.excluded()).containsAll(SOLVERS);
        seat();
        allVote(new Vote(
                Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L),
                List.of(),
                List.of(),
                List.of(),
                Hash.digest("evidence")));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(1));
    }

    @Test
    void task13WhoMostSeatsCannotReadIsSilentAlsoIfNothingIsDecided() {
        untilSeating();
        seat();
        vote(List.of(vote(0, 0), unreadable(List.of(), "other"), unreadable(List.of(), "third")));
        seat();
        disagree();
        assertThat(voided().reason()).isEqualTo(VoidReason.UNDECIDED);
        assertThat(voided().silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));

        task.state = new TaskState.Unopened();
        untilSeating();
        seat();
        vote(List.of(unreadable(SOLVERS, "a"), unreadable(SOLVERS, "b"), unreadable(SOLVERS, "c")));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    /** What each seat can read of an update that is left to judge: two solvers can do no worse by storing theirs late. */
    private void readByChance(SplittableRandom random) {
        List<Identity> left = List.copyOf(((TaskState.Sealing) task.state)
                .seating()
                .evidence()
                .solutions()
                .keySet());
        vote(Stream.generate(() ->
                        left.stream().filter(solver -> random.nextBoolean()).toList())
                .limit(COMMITTEE.size())
                .map(solvers -> unreadable(left, solvers, "without " + solvers))
                .toList());
    }

    @Test
    void task13TwoWhoseUpdatesAreReadByChanceSeldomLeaveARoundUndecidedAndNobodyElseIsNamed() {
        var random = new SplittableRandom(1);
        int undecided = 0;
        for (int trial = 0; trial < 1_000; trial++) {
            task.state = new TaskState.Unopened();
            untilSeating();
            seat();
            readByChance(random);
            if (task.state instanceof TaskState.Seating) {
                seat();
                readByChance(random);
            }
            List<MemberKey> silent;
            if (task.state instanceof TaskState.Decided decided) {
                silent = decided.result().silent();
                assertThat(decided.result().wrong()).isEmpty();
            } else {
                silent = voided().silent();
                assertThat(voided().wrong()).isEmpty();
                undecided += voided().reason() == VoidReason.UNDECIDED ? 1 : 0;
            }
            assertThat(MemberKey.all(Role.SOLVER, SOLVERS)).containsAll(silent);
        }
        // (6 / 64) * (24 / 64): all three see something else, at first although most can read each update.
        assertThat(undecided).isBetween(15, 60);
    }

    @Test
    void task13ATruthThatOnlySomeSeatsCanReadCostsItsProposerAlone() {
        for (int readers = 0; readers <= COMMITTEE.size(); readers++) {
            task.state = new TaskState.Unopened();
            untilSeating();
            seat();
            vote(readers, vote(10_000, 10_000), Vote.blind(List.of(PROPOSER), Hash.digest("none")));
            if (2 * readers > COMMITTEE.size()) {
                var result = task.sent(ProjectCommand.Decided.class).get(0).result();
                assertThat(result.silent()).isEmpty();
                assertThat(result.wrong()).isEmpty();
            } else {
                assertThat(voided().silent()).containsExactly(new MemberKey(Role.PROPOSER, PROPOSER));
                assertThat(voided().wrong()).isEmpty();
                assertThat(voided().compensated()).isEqualTo(SOLVERS);
            }
        }
    }

    /** Until the committee is seated, with solvers who joined with data. */
    private void untilSharing() {
        untilSharing(0, Optional.empty());
    }

    private void untilSharing(int samples, Optional<Hash> beacon) {
        var data = new TreeMap<Identity, Hash>();
        SOLVERS.forEach(solver -> data.put(solver, solver.address()));
        accepted(task.ask(PROJECT, open(data, List.of(PROPOSER), samples)));
        SOLVERS.forEach(this::commit);
        accepted(task.ask(PROPOSER, truth()));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
        seat(beacon);
    }

    @Test
    void task18WhoseTrainingIsSampledSharesItsRunAndNobodyElseDoes() {
        var withRun = new TaskCommand.ShareData(new DataShare(blob("data"), blob("keys"), Optional.of(blob("run"))));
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
                        new TaskCommand.ShareData(new DataShare(blob("data"), blob("keys"), Optional.of(blob("run"))))),
                Code.INVALID_ARGUMENT);
    }

    private static TaskCommand.ShareData share() {
        return new TaskCommand.ShareData(new DataShare(blob("data"), blob("keys")));
    }

    private static Vote forged(Identity forger, SortedMap<Identity, Long> scores) {
        return new Vote(scores, List.of(), List.of(), List.of(forger), Hash.digest("evidence"));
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
                Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L),
                List.of(),
                List.of(),
                List.of(),
                Hash.digest("e")));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.silent()).containsExactly(new MemberKey(Role.SOLVER, SOLVERS.get(0)));
        assertThat(result.accepted().stream().map(u -> u.solver())).containsExactly(SOLVERS.get(1));
    }

    private static Vote copied(Vote vote, Identity solver, long part) {
        return new Vote(
                List.of(),
                List.of(),
                vote.scores(),
                vote.rejected(),
                List.of(),
                List.of(),
                Tables.with(Tables.empty(), solver, part),
                vote.evidence());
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
        var rejecting =
                new Vote(Tables.with(Tables.empty(), SOLVERS.get(0), 0L), List.of(second), List.of(), List.of(), SALT);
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
        allVote(new Vote(Tables.empty(), List.of(), List.of(), SOLVERS, Hash.digest("e")));
        SOLVERS.forEach(solver -> accepted(task.ask(solver, new TaskCommand.Plead(false))));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_SOLUTION);
        assertThat(voided().wrong()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
        assertThat(voided().silent()).isEmpty();
    }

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
        accepted(task.ask(PROJECT, new TaskCommand.Committee(seats, Tables.empty())));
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
                Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L),
                List.of(),
                List.of(),
                List.of(),
                Hash.digest("evidence")));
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
        var withRun = new TaskCommand.ShareData(new DataShare(blob("data"), blob("keys"), Optional.of(blob("run"))));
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

    @Test
    void task16WhereDataIsPrivateNobodyCanBeAccused() {
        untilSeating();
        seat();
        Vote accusing = forged(SOLVERS.get(0), Tables.with(Tables.empty(), SOLVERS.get(1), 10_000L));
        COMMITTEE.forEach(c -> seal(c, accusing));
        refused(task.ask(COMMITTEE.get(0), new TaskCommand.OpenVote(accusing, SALT)), Code.INVALID_ARGUMENT);
    }

    @Test
    void task14ATruthThatTheProjectKnowsAndADrawThatItRefusesEndTheAttempt() {
        untilTruth();
        accepted(task.ask(PROPOSER, truth()));
        var revealed = task.sent().get(0);
        task.bounce(PROJECT, revealed);
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).isEqualTo(SOLVERS);
        task.bounce(PROJECT, revealed);
        assertThat(task.sent()).as("once is enough").isEmpty();

        task.state = new TaskState.Unopened();
        untilSeating();
        task.bounce(PROJECT, task.sent().get(0));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_COMMITTEE);
    }
}
