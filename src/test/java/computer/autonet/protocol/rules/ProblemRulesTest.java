package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.problem.Numbers;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemEvent;
import computer.autonet.protocol.problem.ProblemRules;
import computer.autonet.protocol.problem.ProblemState;
import computer.autonet.protocol.problem.ProblemState.Posed;
import computer.autonet.protocol.problem.ProblemState.Stage;
import computer.autonet.protocol.problem.ProblemTerms;
import computer.autonet.protocol.problem.Reducer;
import computer.autonet.protocol.problem.Work;
import computer.autonet.protocol.process.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Problems as somebody sees them who looks for a way to be drawn more often, or to have work for nothing. */
class ProblemRulesTest {
    private static final ProcessId COMMITTEE = ProcessId.committee(Bench.GENESIS.networkId());
    private static final Hash SALT = Hash.digest("salt");
    private static final long WORK = 10_000;
    private static final long REVEAL = 1_000;

    private Bench<ProblemState, ProblemCommand, ProblemEvent> problem = bench();

    private static Bench<ProblemState, ProblemCommand, ProblemEvent> bench() {
        return new Bench<>(new ProblemRules(), Bench.process(ProblemRules.KIND, "sums"));
    }

    private static Plan plan(int pieces, long withinMillis) {
        var piece = new Piece("part", "", 1, 0, List.of(), Amount.ofTokens(1), "");
        return new Plan(
                "sums",
                "",
                Collections.nCopies(pieces, piece),
                Reducer.SUM,
                new ProblemTerms(3, Amount.ofTokens(2), WORK, REVEAL, withinMillis),
                Optional.empty());
    }

    private static Backing backing(Identity who, String purpose, Amount amount, long untilMillis) {
        return new Backing(who.address(), 0, purpose, Asset.ATN, amount, untilMillis, Tables.empty());
    }

    private Posed posed() {
        return (Posed) problem.state;
    }

    /** With as many teams, which wait for a beacon. */
    private void pose(Plan plan, int teams) {
        long end = problem.nowMillis + plan.terms().withinMillis();
        accepted(problem.ask(
                account(ALICE),
                new ProblemCommand.Pose(ALICE, plan).with(backing(ALICE, "founding", plan.cost(), end))));
        for (int i = 0; i < teams; i++) {
            enter("team " + i);
        }
    }

    private void enter(String name) {
        Identity team = identity(name);
        accepted(problem.ask(
                account(team),
                new ProblemCommand.Enter(team, Tables.empty())
                        .with(backing(
                                team,
                                ProblemCommand.Enter.PURPOSE,
                                Amount.ofTokens(20),
                                problem.nowMillis + Duration.ofDays(365).toMillis()))));
    }

    private void draw(String beacon) {
        accepted(problem.ask(
                COMMITTEE,
                new ProblemCommand.Draw(posed().askedMillis(), Optional.of(new Beacon(1, Hash.digest(beacon))))));
    }

    private List<Identity> seated(long piece) {
        return Tables.at(posed().works(), piece).seats().stream()
                .map(Work.Seat::team)
                .toList();
    }

    private void seal(long piece, Identity team, long answer) {
        Hash seal = Work.seal(problem.id, piece, team, new Numbers(List.of(answer)), SALT);
        accepted(problem.ask(team, new ProblemCommand.Seal(seal)));
    }

    private void open(Identity team, long answer) {
        accepted(problem.ask(team, new ProblemCommand.Reveal(new Numbers(List.of(answer)), SALT)));
    }

    /** Attack: who poses a problem for a year has the reward back after a month, and the answers for nothing. */
    @Test
    void problem01TheRewardStaysLockedUntilTheProblemIsOver() {
        Plan year = plan(1, Duration.ofDays(365).toMillis());
        var account = new Bench<>(new AccountRules(), account(ALICE));
        accepted(account.ask(
                ALICE, new AccountCommand.Create(new ProblemCommand.Pose(ALICE, year), year.cost(), Asset.ATN)));
        long end = account.nowMillis + year.terms().withinMillis();
        assertThat(account.state.locks().values().iterator().next().untilMillis())
                .isGreaterThan(end);
        refused(
                problem.ask(
                        account(ALICE),
                        new ProblemCommand.Pose(ALICE, year).with(backing(ALICE, "founding", year.cost(), end - 1))),
                Code.STAKE_TOO_LOW);
    }

    /** Attack: somebody who has entered under many names reads the beacon first, and takes away names until the draw suits it. */
    @Test
    void problem03WhoLeavesWhileABeaconIsAwaitedDoesNotChangeWhoElseIsDrawn() {
        int teams = 8;
        pose(plan(1, 100_000), teams);
        draw("beacon");
        List<Identity> drawn = seated(1);
        for (int i = 0; i < teams; i++) {
            problem = bench();
            pose(plan(1, 100_000), teams);
            Identity leaver = identity("team " + i);
            accepted(problem.ask(leaver, new ProblemCommand.Leave()));
            refused(problem.ask(leaver, new ProblemCommand.Leave()), Code.ALREADY_DONE);
            assertThat(problem.sent()).isEmpty();
            draw("beacon");
            List<Identity> others = new ArrayList<>(drawn);
            others.remove(leaver);
            assertThat(seated(1)).hasSize(3).containsAll(others).doesNotContain(leaver);
            assertThat(problem.sent())
                    .as("then it has its stake back")
                    .containsExactly(new AccountCommand.Release(0, 0));
            assertThat(posed().teams()).hasSize(teams - 1);
        }
    }

    @Test
    void problem03WhoLeavesIsNotHeldUpByACommitteeThatMakesNoBeacon() {
        pose(plan(1, 1_000_000), 4);
        accepted(problem.ask(identity("team 0"), new ProblemCommand.Leave()));
        problem.deadline();
        assertThat(posed().teams()).hasSize(3);
        assertThat(problem.sent(CommitteeCommand.Await.class)).hasSize(1);
    }

    /** Attack: three teams of one owner fail at one piece, and others have worked on another piece for nothing. */
    @Test
    void problem05Problem07WhoHasWorkedIsPaidAlthoughOthersFail() {
        pose(plan(2, 1_000_000), 9);
        for (int failure = 1; failure <= 3; failure++) {
            draw("beacon " + failure);
            List<Identity> failing = seated(1);
            long answer = 0;
            for (Identity team : failing) {
                seal(1, team, ++answer);
            }
            if (failure == 3) {
                seated(2).forEach(team -> seal(2, team, 7));
                open(seated(2).get(0), 7);
            }
            answer = 0;
            for (Identity team : failing) {
                open(team, ++answer);
            }
            assertThat(posed().failures()).containsEntry(1L, failure);
        }
        assertThat(posed().stage()).isEqualTo(Stage.OPEN);
        assertThat(posed().askedMillis()).as("nobody begins anything more").isZero();
        List<Identity> working = seated(2);
        open(working.get(1), 7);
        open(working.get(2), 7);
        assertThat(problem.sent(AccountCommand.Pay.class))
                .hasSize(1)
                .first()
                .satisfies(pay -> assertThat(pay.payments()).hasSize(3));
        assertThat(posed().stage()).isEqualTo(Stage.UNSOLVED);
        assertThat(posed().teams()).isEmpty();
    }

    /** Attack: a committee makes its beacon so late that teams work on what nobody will pay. */
    @Test
    void problem07NoPieceBeginsThatCannotBeDoneInTime() {
        pose(plan(1, WORK + REVEAL), 3);
        problem.nowMillis++;
        draw("beacon");
        assertThat(posed().works()).isEmpty();
        problem.deadline();
        assertThat(posed().stage()).isEqualTo(Stage.UNSOLVED);
        assertThat(posed().teams()).isEmpty();
    }

    /** A host that is late by a moment does not cost teams their pay. */
    @Test
    void problem07AProblemDoesNotEndWhileTeamsOpenTheirAnswers() {
        pose(plan(1, WORK + REVEAL), 4);
        draw("beacon");
        List<Identity> teams = seated(1);
        seal(1, teams.get(0), 7);
        seal(1, teams.get(1), 7);
        problem.deadline(5);
        open(teams.get(0), 7);
        problem.nowMillis = posed().latestMillis() + 1;
        open(teams.get(1), 7);
        assertThat(posed().stage()).isEqualTo(Stage.SOLVED);
    }
}
