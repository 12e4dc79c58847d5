package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.role.Service;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a project pays for a round and for keeping its blobs, and what returns to its owner. */
class ProjectPayRulesTest extends ProjectFixture {
    @ParameterizedTest
    @CsvSource({"false, 750000, 0, 0, 45", "false, 750000, 0, 1, 60", "true, 0, 250000, 1, 15", "true, 0, 750000, 1, 45"
    })
    void reward05TheTermsSayWhatWorkAndUsefulnessEarn(
            boolean privateData, long workPay, long privateWeight, long useful, String earned) {
        found(paying(privateData, workPay, privateWeight));
        gather();
        assertThat(paid(useful << 32, Tables.empty())).containsExactly(earned, "25", "10", "5");
    }

    @Test
    void reward05Agg06AnAcceptedUpdateThatIsNotAveragedIsPaidForItsWork() {
        found(paying(false, 750_000, 0));
        gather();
        ProcessId task = run();
        TaskResult usual = result(seat(task, List.of(SOLVER, PROPOSER)), Optional.empty(), 0, Tables.empty());
        var leftOut = new TaskResult(
                usual.truths(),
                usual.accepted(),
                List.of(SOLVER),
                usual.rejected(),
                usual.silent(),
                usual.wrong(),
                usual.poorCoordinators(),
                usual.incentives(),
                usual.copied(),
                usual.dividends(),
                usual.bonds(),
                usual.certifiers(),
                usual.appellant(),
                Optional.empty(),
                Optional.empty(),
                List.of());
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), leftOut)));
        assertThat(project.sent(AggregatorCommand.Aggregate.class)
                        .get(0)
                        .terms()
                        .updates())
                .isEmpty();
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of(), List.of())));
        assertThat(now().roster().get(new MemberKey(Role.SOLVER, SOLVER)).earned())
                .isEqualTo(Amount.ofTokens(45));
        assertThat(now().summaries().get(0).unaveraged()).containsExactly(SOLVER);
    }

    @Test
    void proj10Proj11Proj12ARoundIsPaidOnceAndEveryPlaceIsFreed() {
        found(Bench.terms());
        gather();
        average();
        var published = new ProjectCommand.Published(
                reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of(), List.of());
        refused(
                project.ask(
                        aggregation,
                        new ProjectCommand.Published(
                                Hash.digest("old"),
                                blob("model"),
                                Optional.of(AGGREGATOR),
                                List.of(),
                                List.of(),
                                List.of())),
                Code.WRONG_PHASE);
        accepted(project.ask(aggregation, published));
        Map<Boolean, List<AccountCommand.Pay>> paid = project.sent(AccountCommand.Pay.class).stream()
                .collect(Collectors.partitioningBy(pay -> pay.lock() == 3));
        assertThat(paid.get(true)).hasSize(1);
        assertThat(project.sent()).as("and the rest is free").contains(new AccountCommand.Release(3, 0));
        assertThat(paid.get(true).get(0).payments().stream().map(p -> p.amount().toString()))
                .containsExactlyInAnyOrder("60", "25", "10", "5");
        assertThat(project.sent(SolverCommand.Release.class))
                .allMatch(release -> release.service() == Service.GOOD)
                .hasSize(1);
        assertThat(project.sent(CoordinatorCommand.Unseat.class).stream().map(u -> u.service()))
                .containsExactlyInAnyOrder(Service.GOOD, Service.SILENT, Service.POOR);
        assertThat(paid.get(false))
                .containsExactly(new AccountCommand.Pay(
                        0, List.of(new Payment(identity("treasury").address(), Amount.ofTokens(10)))));
        refused(project.ask(aggregation, published), Code.WRONG_PHASE);
    }

    /** What the round pays from its reward. */
    private List<String> paid(long incentive, SortedMap<Identity, Long> copied) {
        ProcessId task = run();
        var seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(
                task, new ProjectCommand.Decided(reference(), result(seats, Optional.empty(), incentive, copied))));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of(), List.of())));
        return project.sent(AccountCommand.Pay.class).stream()
                .filter(pay -> pay.lock() == REWARD_LOCKED.lock())
                .flatMap(pay -> pay.payments().stream())
                .map(payment -> payment.amount().toString())
                .toList();
    }

    @Test
    void task21WorkAndUsefulnessArePaidForOwnImagesOnlyAndNobodyGetsTheRest() {
        found(Bench.terms());
        gather();
        assertThat(paid(1L << 32, Tables.with(Tables.empty(), SOLVER, 250_000L)))
                .containsExactly("45", "25", "10", "5");
    }

    @Test
    void law05AnAttemptKeepsTheLawThatItOpenedUnder() {
        found(Bench.terms());
        gather();
        project.law = Law.FIRST
                .with(Map.of("solver-pay", 500_000L, "silence-charge", 0L))
                .with(Parameter.SOLVER_STAKE, 200_000_000);
        average();
        assertThat(((Stage.Averaging) stage()).task().proposal().law()).isEqualTo(Law.FIRST);
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of(), List.of())));
        assertThat(project.sent(AccountCommand.Pay.class).stream()
                        .flatMap(pay -> pay.payments().stream())
                        .map(p -> p.amount().toString()))
                .as("the pay of the round, and what silence cost under the law of then")
                .containsExactlyInAnyOrder("60", "25", "10", "5", "10");
        assertThat(stage())
                .as("from the next attempt on a solver with 100 ATN is not drawn")
                .isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(200), project.nowMillis)));
        assertThat(((Stage.Proposing) stage()).law()).isEqualTo(project.law);
    }

    @Test
    void proj18AnEndedProjectReturnsWhatItsEscrowHasFree() {
        found(Bench.terms());
        refused(project.ask(BOB, new ProjectCommand.Close()), Code.NOT_YOURS);
        gather();
        refused(project.ask(ALICE, new ProjectCommand.Close()), Code.WRONG_PHASE);
        publish();
        publish();
        assertThat(stage()).isInstanceOf(Stage.Complete.class);
        assertThat(project.sent()).endsWith(new AccountCommand.Sweep(ALICE.address()));
        accepted(project.ask(ALICE, new ProjectCommand.Close()));
        assertThat(project.sent()).containsExactly(new AccountCommand.Sweep(ALICE.address()));
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)),
                Code.PROJECT_COMPLETE);
    }

    private static AgreementTerms keeping(int periods) {
        return new AgreementTerms(
                List.of(new KeptBlob(Hash.digest("model"), 1, List.of())),
                3,
                Amount.ofTokens(2),
                Amount.ofTokens(1),
                periods,
                60_000,
                1,
                1_000);
    }

    /** Whoever took the money before the reward is locked would have others propose for nothing. */
    @Test
    void proj28TheOwnerHasTheEscrowPayKeepersWithWhatIsFree() {
        found(Bench.terms());
        refused(project.ask(BOB, new ProjectCommand.Keep(keeping(1))), Code.NOT_YOURS);
        refused(project.ask(ALICE, new ProjectCommand.Keep(keeping(0))), Code.INVALID_ARGUMENT);
        accepted(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))));
        gather();
        refused(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))), Code.WRONG_PHASE);
        propose();
        assertThat(stage()).isInstanceOf(Stage.Funding.class);
        refused(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))), Code.WRONG_PHASE);
        project.done(escrow, REWARD, REWARD_LOCKED);
        accepted(project.ask(ALICE, new ProjectCommand.Keep(keeping(4))));
        assertThat(project.sent())
                .containsExactly(new AccountCommand.Create(
                        new AgreementCommand.Found(new Identity(project.id.hash()), keeping(4)),
                        Amount.ofTokens(24),
                        Asset.ATN));
    }

    /** Money that the project has spent itself is not on its way any more. */
    @Test
    void proj28Proj19WhatKeepersGetIsNotWaitedFor() {
        var funds = new Backing(
                ALICE.address(), 0, "founding", Asset.ATN, Amount.ofTokens(100), Long.MAX_VALUE, Tables.empty());
        accepted(project.ask(account(ALICE), new ProjectCommand.Found(ALICE, Bench.terms()).with(funds)));
        assertThat(now().escrow().awaited()).isEqualTo(Amount.ofTokens(100));
        accepted(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))));
        gather();
        propose();
        project.bounce(escrow, REWARD);
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
    }

    @Test
    void proj28TheOwnerEndsWhatTheProjectPays() {
        found(Bench.terms());
        ProcessId agreement = process(AgreementRules.KIND, "kept");
        refused(project.ask(BOB, new ProjectCommand.EndKeeping(agreement)), Code.NOT_YOURS);
        refused(project.ask(ALICE, new ProjectCommand.EndKeeping(escrow)), Code.INVALID_ARGUMENT);
        accepted(project.ask(ALICE, new ProjectCommand.EndKeeping(agreement)));
        assertThat(project.sent()).containsExactly(new AgreementCommand.End());
    }
}
