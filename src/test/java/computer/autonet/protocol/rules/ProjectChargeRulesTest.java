package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.owned;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a project charges members who are silent or wrong. */
class ProjectChargeRulesTest extends ProjectFixture {
    @Test
    void proj12WhoDeclinesASeatThatItWasDrawnForPaysForSilenceUnlessItHasNoRoom() {
        found(Bench.terms());
        gather();
        var member = new MemberKey(Role.SOLVER, SOLVER);
        for (Code code : List.of(Code.NO_CAPACITY, Code.NOT_AUTHORISED)) {
            propose();
            project.done(escrow, REWARD, REWARD_LOCKED);
            project.beacon();
            project.bounce(
                    owned(Kind.SOLVER, SOLVER.address()),
                    new SolverCommand.Assign(reference(), SOLVER),
                    new Refusal(code, "no", "stop"));
            boolean free = code == Code.NO_CAPACITY;
            assertThat(now().roster().get(member).charged()).isEqualTo(free ? Amount.ZERO : Amount.ofTokens(1));
            assertThat(now().roster().get(member).away()).isEqualTo(!free);
            if (free) {
                accepted(project.ask(ALICE, new ProjectCommand.Resume()));
            }
        }
    }

    @Test
    void proj23Agg06WhoCertifiedWhatNobodyElseComputedIsSlashedAndNamed() {
        found(Bench.terms());
        gather();
        average();
        var wrong = new MemberKey(Role.COORDINATOR, COORDINATORS.get(0));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.empty(), List.of(), List.of(wrong), List.of())));
        assertThat(now().roster().get(wrong).charged()).isEqualTo(Amount.ofTokens(100));
        assertThat(now().summaries().get(0).wrong()).containsExactly(wrong);
        assertThat(project.sent(AccountCommand.Pay.class).stream()
                        .flatMap(pay -> pay.payments().stream())
                        .map(p -> p.amount().toString()))
                .as("the shares of the aggregator that did not deliver and of the only one with a dividend return")
                .containsExactlyInAnyOrder("60", "10", "10", "100");
        assertThat(project.penalties(wrong.identity())).containsExactly(Reason.FALSE_RESULT);
    }

    /** Publishes a round in which this coordinator signed something false; what its account is asked to pay. */
    private AccountCommand.Pay slash(Identity coordinator) {
        average();
        var wrong = List.of(new MemberKey(Role.COORDINATOR, coordinator));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), wrong, List.of())));
        return project.sent(AccountCommand.Pay.class).stream()
                .filter(pay -> pay.payments().get(0).amount().equals(Amount.ofTokens(100)))
                .findFirst()
                .orElseThrow();
    }

    private List<Identity> nextCommittee() {
        return seat(run(), List.of(SOLVER, PROPOSER)).stream()
                .map(Seat::coordinator)
                .toList();
    }

    /** Attack: the host of its account keeps the slash back, or stamps the answer so far ahead that it never arrives. */
    @Test
    void proj31WhoseAccountDoesNotConfirmASlashIsNotDrawnAfterTheNextAttempt() {
        found(Bench.terms("mlp", 5, 1, Amount.ofTokens(1)));
        gather();
        Identity cheat = COORDINATORS.get(2);
        var pay = slash(cheat);
        assertThat(now().eligible(Role.COORDINATOR, Law.FIRST).places())
                .as("the next attempt opens before any account can answer")
                .containsKey(cheat);
        publish();
        var unconfirmed = project.state;
        assertThat(nextCommittee()).hasSize(2).doesNotContain(cheat);

        project.state = unconfirmed;
        project.done(account(BOB), pay);
        assertThat(project.state).as("another account has paid nothing").isEqualTo(unconfirmed);
        project.done(account(cheat), pay);
        publish();
        assertThat(nextCommittee()).contains(cheat);
    }

    /** Attack: it has withdrawn its stake by a false clock, and serves with nothing at stake. */
    @Test
    void proj31WhoseChargeBouncesLeaves() {
        found(Bench.terms("mlp", 5, 1, Amount.ofTokens(1)));
        gather();
        Identity cheat = COORDINATORS.get(2);
        var key = new MemberKey(Role.COORDINATOR, cheat);
        project.bounce(account(cheat), slash(cheat));
        assertThat(now().roster().get(key).leaving()).isTrue();
        publish();
        assertThat(now().roster()).doesNotContainKey(key).hasSize(5);
    }

    @Test
    void proj23WhoseWorkDoesNotRepeatIsSlashedAndNamedAlsoInAVoidAttempt() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(
                        reference(),
                        VoidReason.NO_SOLUTION,
                        List.of(),
                        List.of(),
                        MemberKey.all(Role.SOLVER, List.of(SOLVER)),
                        Optional.empty())));
        var forger = new MemberKey(Role.SOLVER, SOLVER);
        assertThat(now().roster().get(forger).charged()).isEqualTo(Amount.ofTokens(10));
        assertThat(now().summaries().get(0).wrong()).containsExactly(forger);
        assertThat(now().summaries().get(0).silent()).isEmpty();
    }

    @Test
    void task19AnAppealInVainCostsTheSameIfTheRoundComesToNothingLater() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        var seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(seats, Optional.of(SOLVER)))));
        accepted(project.ask(aggregation, new ProjectCommand.Unpublished(reference(), List.of())));
        assertThat(now().roster().get(new MemberKey(Role.SOLVER, SOLVER)).charged())
                .isEqualTo(Amount.ofTokens(19));
        assertThat(project.penalties(SOLVER)).containsExactly(Reason.FAILED_APPEAL, Reason.FORGED_TRAINING);
    }

    @Test
    void proj13WithoutATruthTheProposerCompensatesThoseWhoTrained() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        accepted(project.ask(task, voided(VoidReason.NO_TRUTH)));
        assertThat(project.sent(AccountCommand.Pay.class))
                .containsExactly(new AccountCommand.Pay(0, List.of(new Payment(SOLVER.address(), Amount.ofTokens(2)))));
        refused(project.ask(task, voided(VoidReason.NO_TRUTH)), Code.WRONG_PHASE);
    }

    @Test
    void proj12AProposerThatIsSilentInItsTurnPaysAndHasNoFurtherOneUntilItIsBack() {
        gatherThree(5);
        Identity silent = ((Stage.Proposing) stage()).proposers().get(0);
        for (Identity proposer : PROPOSERS) {
            if (!proposer.equals(silent)) {
                accepted(project.ask(proposer, proposal(1)));
            }
        }
        project.deadline();
        assertThat(((Stage.Funding) stage()).proposal().truths()).hasSize(2).doesNotContainKey(silent);
        assertThat(charged()).containsExactly("10");
        project.bounce(escrow, REWARD);
        accepted(project.ask(ALICE, new ProjectCommand.Resume()));
        assertThat(((Stage.Proposing) stage()).proposers()).hasSize(2).doesNotContain(silent);
        assertThat(now().roster().get(new MemberKey(Role.PROPOSER, silent)).away())
                .isTrue();
    }

    @Test
    void stake04AProposerStakesInProportionToTheRewardAndLosesThatForAnOddTruth() {
        gatherThree(5);
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.PROPOSER, Amount.ofTokens(299), project.nowMillis)),
                Code.STAKE_TOO_LOW);
        ProcessId task = run();
        var odd = new MemberKey(Role.PROPOSER, PROPOSERS.get(1));
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(
                        reference(), VoidReason.NO_SOLUTION, List.of(), List.of(), List.of(odd), Optional.empty())));
        assertThat(charged()).containsExactly("300");
        assertThat(now().summaries().get(0).wrong()).containsExactly(odd);
        assertThat(project.penalties(odd.identity())).containsExactly(Reason.OUTLIER_SET);
    }

    @Test
    void proj13WhereNoSolverCommitsNoProposerPays() {
        gatherThree(5);
        Identity first = ((Stage.Proposing) stage()).proposers().get(0);
        ProcessId task = run();
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(
                        reference(),
                        VoidReason.NO_COMMITMENT,
                        List.of(),
                        MemberKey.all(Role.SOLVER, List.of(SOLVER)),
                        List.of(),
                        Optional.empty())));
        assertThat(charged()).containsExactly("1");
        assertThat(now().roster().get(new MemberKey(Role.PROPOSER, first)).charged())
                .isEqualTo(Amount.ZERO);
    }
}
