package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.owned;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.terminal.ProjectStatus;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectClosingRulesTest extends ProjectFixture {
    private static final ProcessId CONSTITUTION = owned(Kind.CONSTITUTION, Bench.GENESIS.networkId());
    private static final ProcessId COURT = process(Kind.COURT, "court");
    private static final ProcessId TRIAL = process(TrialRules.KIND, "trial");
    private static final ProjectCommand CLOSE = new ProjectCommand.Close();
    private static final ProjectCommand BAN = new ProjectCommand.Ban(TRIAL, List.of());
    private static final ProjectCommand DESCRIBE = new ProjectCommand.Describe(CLOSE);

    @BeforeEach
    void enactVersion5() {
        project.law = Law.FIRST.with(Parameter.RULES_VERSION, 5);
    }

    private void start(int attempts) {
        found(Bench.terms("mlp", 2, attempts, Amount.ofTokens(100)));
        gather();
    }

    private void assertEnded() {
        assertThat(stage()).isInstanceOf(Stage.Complete.class);
        assertThat(project.sent()).endsWith(new AccountCommand.Sweep(ALICE.address()));
    }

    @Test
    void proj34TheOpenRoundIsPublishedAndPaidAndNoOtherFollows() {
        start(3);
        refused(project.ask(BOB, CLOSE), Code.NOT_YOURS);
        accepted(project.ask(ALICE, CLOSE));
        accepted(project.ask(ALICE, CLOSE));
        assertThat(project.sent()).isEmpty();
        assertThat(ProjectStatus.stage(now(), project.law)).startsWith("closing: waiting for proposer");
        assertThat(OpenProjects.objection(now(), Amount.ofTokens(1_000), project.law, Amount.ZERO))
                .contains("it ends after this round");
        publish();
        assertEnded();
        assertThat(now().servedRound()).isOne();
        assertThat(now().summaries().get(0).earned().isZero()).isFalse();
        refused(project.ask(ALICE, new ProjectCommand.Resume()), Code.WRONG_PHASE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void proj34AVoidAttemptIsChargedAndNeitherRepeatedNorPaused(int attempts) {
        start(attempts);
        ProcessId task = run();
        accepted(project.ask(ALICE, CLOSE));
        accepted(project.ask(task, voided(VoidReason.NO_TRUTH)));
        assertEnded();
        assertThat(project.sent(AccountCommand.Pay.class))
                .singleElement()
                .satisfies(pay -> assertThat(pay.payments().get(0).owner()).isEqualTo(SOLVER.address()));
    }

    @Test
    void proj34ARewardThatIsLockedAfterTheEndReturnsToo() {
        start(3);
        propose();
        accepted(project.ask(ALICE, CLOSE));
        project.deadline();
        assertEnded();
        project.done(escrow, REWARD, REWARD_LOCKED);
        assertThat(project.sent()).startsWith(new AccountCommand.Release(3, 0));
        assertEnded();
    }

    @Test
    void proj35AnEarlierProjectCanBeCancelledAfterTheUpgradeButNeverBanned() {
        project.law = Law.FIRST.with(Parameter.RULES_VERSION, 4);
        start(3);
        refused(project.ask(ALICE, CLOSE), Code.WRONG_PHASE);
        enactVersion5();
        refused(project.ask(COURT, DESCRIBE), Code.NOT_AUTHORISED);
        refused(project.ask(CONSTITUTION, BAN), Code.NOT_AUTHORISED);
        accepted(project.ask(ALICE, CLOSE));
        publish();
        assertEnded();
    }

    @Test
    void proj35AReportChangesNothing() {
        start(3);
        var before = now();
        refused(project.ask(account(BOB), DESCRIBE), Code.NOT_AUTHORISED);
        accepted(project.ask(COURT, DESCRIBE));
        assertThat(now()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void proj36OnlyTheConstitutionBansAndTheModelsStay(boolean finished) {
        start(3);
        if (finished) {
            publish();
            publish();
        }
        refused(project.ask(COURT, BAN), Code.NOT_AUTHORISED);
        refused(project.ask(process(Kind.CONSTITUTION, "another"), BAN), Code.NOT_AUTHORISED);
        accepted(project.ask(CONSTITUTION, BAN));
        if (!finished) {
            publish();
        }
        assertEnded();
        assertThat(now().settledRound()).isEqualTo(finished ? 2 : 1);
        assertThat(now().servedRound()).isZero();
        assertThat(ProjectStatus.stage(now(), project.law))
                .startsWith("banned by " + TRIAL)
                .doesNotContain("owner");
        refused(project.ask(CONSTITUTION, BAN), Code.ALREADY_DONE);
        refused(project.ask(COURT, DESCRIBE), Code.ALREADY_DONE);
    }

    @Test
    void proj37JurorsArePaidAfterTheRoundAndOnceThoughTwoSweepsLockTheirFees() {
        project.law = Law.FIRST.with(Parameter.RULES_VERSION, 6);
        start(3);
        var fees = List.of(new Payment(BOB.address(), Amount.ofTokens(1)));
        accepted(project.ask(CONSTITUTION, new ProjectCommand.Ban(TRIAL, fees)));
        assertThat(project.sent()).isEmpty();
        publish();
        accepted(project.ask(ALICE, CLOSE));
        AccountCommand.Lock request = project.sent(AccountCommand.Lock.class).get(0);

        lockFees(request, 8);
        assertThat(project.sent()).containsExactly(new AccountCommand.Pay(8, fees), new AccountCommand.Release(8, 0));
        lockFees(request, 9);
        assertThat(project.sent())
                .containsExactly(new AccountCommand.Release(9, 0), new AccountCommand.Sweep(ALICE.address()));
    }

    private void lockFees(AccountCommand.Lock request, long number) {
        project.done(
                owned(Kind.ACCOUNT, request.holder().hash()),
                request,
                new AccountEvent.Locked(
                        number,
                        request.holder(),
                        request.purpose(),
                        request.asset(),
                        request.amount(),
                        request.untilMillis()));
    }

    @Test
    void anOrganisationClosesOnlyItsOwnProject() {
        ProcessId circle = process(Kind.DAO, "circle");
        var owner = new Identity(circle.hash());
        accepted(project.ask(account(owner), new ProjectCommand.Found(owner, Bench.terms())));
        refused(project.ask(process(Kind.DAO, "rival"), CLOSE), Code.NOT_YOURS);
        accepted(project.ask(circle, CLOSE));
        assertThat(project.sent()).containsExactly(new AccountCommand.Sweep(circle.hash()));
    }
}
