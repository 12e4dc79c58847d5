package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An account of 2,000 ATN that stakes in one project after another, with undivided lock times. */
class StakeReuseRulesTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final Bench<AccountState, AccountCommand, AccountEvent> alice =
            new Bench<>(new AccountRules(), Bench.account(ALICE));

    StakeReuseRulesTest() {
        alice.law = Law.FIRST.with(Parameter.RULES_VERSION, 4);
    }

    /** Each lock has a project of its own. */
    private static ProcessId project(long lock) {
        return Bench.process(Kind.PROJECT, "project " + lock);
    }

    private Decision<AccountEvent> stake(Role role, long atn) {
        return alice.ask(
                ALICE,
                ProjectCommand.Join.stake(
                        project(alice.state.nextLock()), role, Amount.ofTokens(atn), alice.nowMillis));
    }

    private long release(long lock) {
        long free = alice.nowMillis
                + alice.law.lockMillis(Role.labelled(lock(lock).purpose()).orElseThrow());
        accepted(alice.ask(project(lock), new AccountCommand.Release(lock, free)));
        return free;
    }

    private long serve(Role role, long atn) {
        accepted(stake(role, atn));
        return release(alice.state.nextLock() - 1);
    }

    private Lock lock(long number) {
        return Tables.at(alice.state.locks(), number);
    }

    private Decision<AccountEvent> slash(ProcessId by, long lock, long atn) {
        return alice.ask(by, new AccountCommand.Pay(lock, List.of(new Payment(BOB.address(), Amount.ofTokens(atn)))));
    }

    @ParameterizedTest
    @EnumSource
    void stake07OneStakeBacksMoreProjectsThanAnAccountHasLocks(Role role) {
        long free = 0;
        for (int i = 0; i <= AccountRules.MAX_LOCKS; i++) {
            alice.nowMillis += 60_000;
            free = serve(role, 1_500);
        }
        assertThat(alice.state.locks()).hasSize(1);
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(500));

        var withdraw = new AccountCommand.Withdraw(alice.state.locks().firstKey());
        alice.nowMillis = free - 1;
        refused(alice.ask(ALICE, withdraw), Code.STILL_LOCKED);
        alice.nowMillis = free;
        accepted(alice.ask(ALICE, withdraw));
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(2_000));
    }

    @Test
    void stake07AStakeOfVersion3IsReusedOnlyUnderVersion4() {
        Law next = alice.law;
        alice.law = next.with(Parameter.RULES_VERSION, 3);
        serve(Role.SOLVER, 1_500);
        refused(stake(Role.SOLVER, 1_500), Code.INSUFFICIENT_FUNDS);
        alice.law = next;
        accepted(stake(Role.SOLVER, 1_500));
    }

    @Test
    void stake07OnlyOneProjectAtATimeCanSlashTheMoney() {
        accepted(stake(Role.SOLVER, 2_000));
        refused(stake(Role.SOLVER, 50), Code.INSUFFICIENT_FUNDS);
        accepted(slash(project(0), 0, 200));
        release(0);

        refused(stake(Role.SOLVER, 1_801), Code.INSUFFICIENT_FUNDS);
        refused(stake(Role.SOLVER, 49), Code.STAKE_TOO_LOW);
        accepted(stake(Role.SOLVER, 1_800));
        refused(slash(project(0), 0, 1), Code.NO_SUCH_LOCK);
        refused(slash(project(0), 1, 1), Code.NOT_AUTHORISED);
        accepted(slash(project(1), 1, 1_800));
    }

    @Test
    void stake07AReleasedStakeFundsNothingButAProjectStakeThatOutlastsIt() {
        long free = serve(Role.COORDINATOR, 2_000);
        Amount amount = Amount.ofTokens(500);
        for (AccountCommand command : List.<AccountCommand>of(
                new AccountCommand.Transfer(BOB.address(), amount),
                new AccountCommand.Create(new ProjectCommand.Found(ALICE, Bench.terms()), amount, Asset.ATN),
                ProjectCommand.Join.stake(Bench.process(Kind.DAO, "own"), Role.SOLVER, amount, alice.nowMillis),
                new AccountCommand.Lock(project(1), "solver", Asset.ATN, amount, free, Optional.empty()),
                new AccountCommand.Lock(
                        project(1),
                        "solver",
                        Asset.ATN,
                        amount,
                        free - 1,
                        Optional.of(new ProjectCommand.Join(Optional.empty()))))) {
            refused(alice.ask(ALICE, command), Code.INSUFFICIENT_FUNDS);
        }
    }

    @Test
    void stake07AValidatorsStakeBacksNoProject() {
        ProcessId committee = ProcessId.committee(Bench.GENESIS.networkId());
        accepted(alice.ask(
                ALICE,
                new AccountCommand.Lock(
                        committee,
                        CommitteeCommand.Enrol.PURPOSE,
                        Asset.ATN,
                        Amount.ofTokens(2_000),
                        20 * DAY,
                        Optional.empty())));
        accepted(alice.ask(committee, new AccountCommand.Release(0, 14 * DAY)));
        refused(stake(Role.SOLVER, 50), Code.INSUFFICIENT_FUNDS);
    }

    @Test
    void stake08ARoleWithAShorterLockTimeFreesNothingEarlier() {
        long free = serve(Role.COORDINATOR, 2_000);
        assertThat(serve(Role.SOLVER, 2_000)).isLessThan(free);
        assertThat(lock(1).untilMillis()).isEqualTo(free);
    }

    @Test
    void stake08ARefusedStakeReturnsOnlyItsNewMoneyToTheBalance() {
        long free = serve(Role.SOLVER, 500);
        accepted(stake(Role.SOLVER, 800));
        alice.bounce(project(1), alice.sent().get(0));

        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(1_500));
        assertThat(lock(1).untilMillis()).isEqualTo(free);
        accepted(stake(Role.SOLVER, 2_000));
    }

    @Test
    void stake08AnEmptyBalanceDoesNotAvoidTheFeeForANonexistentProject() {
        serve(Role.SOLVER, 2_000);
        accepted(stake(Role.SOLVER, 2_000));
        alice.bounce(project(1), alice.sent().get(0), new Refusal(Code.NOT_THE_CREATOR, "no", "stop"));

        Amount fee = alice.law.amount(Parameter.FIRST_PAYMENT);
        assertThat(alice.sent(AccountCommand.Credit.class))
                .map(AccountCommand.Credit::amount)
                .containsExactly(fee);
        assertThat(alice.state.balance()).isEqualTo(Amount.ZERO);
        assertThat(lock(1).amount()).isEqualTo(Amount.ofTokens(2_000).minus(fee));
    }

    private Bench<AccountState, AccountCommand, AccountEvent> accomplice() {
        var bob = new Bench<>(new AccountRules(), Bench.account(BOB));
        bob.law = alice.law;
        return bob;
    }

    private AccountCommand.Credit award(long lock, long atn) {
        accepted(slash(project(lock), lock, atn));
        return alice.sent(AccountCommand.Credit.class).get(0);
    }

    @Test
    void stake09AnAccompliceCanStakeASlashedStakeButNotWithdrawItEarly() {
        var bob = accomplice();
        long free = serve(Role.COORDINATOR, 2_000);
        accepted(stake(Role.SOLVER, 2_000));
        for (int i = 0; i < 4; i++) {
            accepted(bob.ask(alice.id, award(1, 500)));
        }
        assertThat(bob.state.balance()).isEqualTo(Amount.ZERO);
        assertThat(bob.state.locks()).hasSize(1);

        accepted(bob.ask(BOB, ProjectCommand.Join.stake(project(2), Role.SOLVER, Amount.ofTokens(800), bob.nowMillis)));
        accepted(
                bob.ask(project(2), new AccountCommand.Release(bob.state.locks().lastKey(), 0)));
        List<AccountCommand.Withdraw> withdrawals = bob.state.locks().keySet().stream()
                .map(AccountCommand.Withdraw::new)
                .toList();
        bob.nowMillis = free - 1;
        assertThat(withdrawals).hasSize(2).allSatisfy(each -> refused(bob.ask(BOB, each), Code.STILL_LOCKED));
        bob.nowMillis = free;
        withdrawals.forEach(each -> accepted(bob.ask(BOB, each)));
        assertThat(bob.state.balance()).isEqualTo(Amount.ofTokens(2_000));
    }

    @Test
    void stake09AFullAccountNeitherFreesAnAwardNorGrowsWithEachProject() {
        var bob = accomplice();
        accepted(bob.ask(
                alice.id,
                new AccountCommand.Credit(
                        BOB.address(), Amount.ofTokens(AccountRules.MAX_LOCKS), Asset.ATN, Optional.empty())));
        for (int i = 0; i < AccountRules.MAX_LOCKS; i++) {
            accepted(bob.ask(
                    BOB,
                    new AccountCommand.Lock(
                            project(1), "award", Asset.ATN, Amount.ofTokens(1), DAY, Optional.empty())));
        }
        serve(Role.COORDINATOR, 2_000);
        for (long lock = 1; lock <= 3; lock++) {
            accepted(stake(Role.SOLVER, 100));
            accepted(bob.ask(alice.id, award(lock, 100)));
        }
        assertThat(bob.state.balance()).isEqualTo(Amount.ZERO);
        assertThat(bob.state.locks()).hasSize(AccountRules.MAX_LOCKS + 1);
        assertThat(StakeReuse.reusable(bob.state, bob.law)).isEqualTo(Amount.ofTokens(300));
    }

    @Test
    void stake09OnlyAnInheritedLockTimeDelaysAnAward() {
        accepted(stake(Role.SOLVER, 500));
        assertThat(award(0, 1).locked()).isEmpty();
        long free = release(0);
        accepted(stake(Role.SOLVER, 500));
        alice.nowMillis = free - 1;
        assertThat(award(1, 1).locked()).isPresent();
        alice.nowMillis = free;
        assertThat(award(1, 1).locked()).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void noSequenceOfStakesCreatesMoneyFreesItEarlyOrPilesUpLocks(long seed) {
        var random = new SplittableRandom(seed);
        List<Long> held = new ArrayList<>();
        // At least this much must stay out of the balance until that time.
        var bound = new TreeMap<Long, Amount>();
        for (int step = 0; step < 2_000; step++) {
            alice.nowMillis += random.nextLong(DAY / 20);
            bound.headMap(alice.nowMillis, true).clear();
            Role role = List.of(Role.values()).get(random.nextInt(Role.values().length));
            long atn = random.nextLong(50, 1_200);
            long number = alice.state.nextLock();
            if (!held.isEmpty() && random.nextBoolean()) {
                long lock = held.remove(random.nextInt(held.size()));
                long free = release(lock);
                bound.put(free, lock(lock).amount());
            } else if (Amount.ofTokens(atn).covers(alice.law.minimumStake(role))
                    && StakeReuse.available(alice.state, alice.law).covers(Amount.ofTokens(atn))) {
                accepted(stake(role, atn));
                if (random.nextInt(4) == 0) {
                    alice.bounce(project(number), alice.sent().get(0));
                } else {
                    held.add(number);
                }
            } else {
                assertThat(stake(role, atn)).isInstanceOf(Decision.Refused.class);
            }
            assertThat(alice.state.total()).isEqualTo(Amount.ofTokens(2_000));
            assertThat(alice.state.locks()).hasSizeLessThan(20);
            assertThat(held).noneMatch(lock -> lock(lock).released());
            assertThat(bound.entrySet()).allMatch(this::staysLocked);
        }
    }

    private boolean staysLocked(Map.Entry<Long, Amount> promise) {
        return alice.state.locks().values().stream()
                .filter(lock -> lock.untilMillis() >= promise.getKey())
                .map(Lock::amount)
                .reduce(Amount.ZERO, Amount::plus)
                .covers(promise.getValue());
    }
}
