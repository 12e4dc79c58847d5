package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.GOLD;
import static computer.autonet.protocol.rules.Bench.SILVER;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Outgoing;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.program.Post;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountRulesTest {
    private static final ProcessId PROJECT = process(Kind.PROJECT, "project");
    private static final Amount MOST = new Amount(BigInteger.ONE.shiftLeft(128).subtract(BigInteger.ONE));

    private final Bench<AccountState, AccountCommand, AccountEvent> alice =
            new Bench<>(new AccountRules(), account(ALICE));
    private final Bench<AccountState, AccountCommand, AccountEvent> escrow =
            new Bench<>(new AccountRules(), Bench.owned(Kind.ACCOUNT, PROJECT.hash()));

    private static AccountCommand.Lock stake(int tokens) {
        return ProjectCommand.Join.stake(PROJECT, Role.SOLVER, Amount.ofTokens(tokens), 1_000);
    }

    private static AccountCommand.Create create(ProjectTerms terms) {
        return new AccountCommand.Create(new ProjectCommand.Found(ALICE, terms));
    }

    /** Of 10 ATN for a process that knows of it. */
    private static AccountCommand.Lock lock(Asset asset, String purpose, long untilMillis) {
        return new AccountCommand.Lock(PROJECT, purpose, asset, tokens(10), untilMillis, Optional.empty());
    }

    private static AccountCommand.Pay pay(long lock, Amount... amounts) {
        return new AccountCommand.Pay(
                lock,
                Arrays.stream(amounts)
                        .map(amount -> new Payment(BOB.address(), amount))
                        .toList());
    }

    @Test
    void acc01OnlyTheOwnerSpends() {
        var transfer = new AccountCommand.Transfer(BOB.address(), Amount.ofTokens(1));
        refused(alice.ask(BOB, transfer), Code.NOT_YOURS);
        refused(alice.ask(BOB, stake(50)), Code.NOT_YOURS);
        refused(alice.ask(BOB, new AccountCommand.Withdraw(0)), Code.NOT_YOURS);
        refused(alice.ask(BOB, create(Bench.terms())), Code.NOT_YOURS);
        accepted(alice.ask(ALICE, transfer));
    }

    @Test
    void acc02ATransferLeavesWithTheCreditThatCarriesIt() {
        refused(alice.ask(ALICE, new AccountCommand.Transfer(BOB.address(), Amount.ZERO)), Code.INVALID_ARGUMENT);
        refused(alice.ask(ALICE, new AccountCommand.Transfer(BOB.address(), MOST)), Code.INSUFFICIENT_FUNDS);
        accepted(alice.ask(ALICE, new AccountCommand.Transfer(BOB.address(), Amount.ofTokens(5))));
        assertThat(alice.sent())
                .containsExactly(
                        new AccountCommand.Credit(BOB.address(), Amount.ofTokens(5), Asset.ATN, Optional.empty()));
        assertThat(alice.sent.get(0).receiver()).isEqualTo(account(BOB));
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(1_995));
    }

    @Test
    void acc03AProcessIsFoundedForTheOwnerByWhatFoundsOne() {
        refused(alice.ask(ALICE, create(Bench.terms("", 1, 1, Amount.ofTokens(1)))), Code.INVALID_ARGUMENT);
        refused(
                alice.ask(ALICE, new AccountCommand.Create(new ProjectCommand.Found(BOB, Bench.terms()))),
                Code.NOT_YOURS);
        refused(alice.ask(ALICE, new AccountCommand.Create(new ProjectCommand.Resume())), Code.INVALID_ARGUMENT);
        accepted(alice.ask(ALICE, create(Bench.terms())));
        assertThat(alice.sent.get(0).receiver()).isEqualTo(ProcessId.created(Kind.PROJECT, alice.id, 0, 0));
        assertThat(alice.sent()).containsExactly(new ProjectCommand.Found(ALICE, Bench.terms()));
    }

    @Test
    void acc03MoneyForANewProcessIsLockedForItAndComesBackIfItIsNotFounded() {
        var founding = new ProjectCommand.Found(ALICE, Bench.terms());
        refused(alice.ask(ALICE, new AccountCommand.Create(founding, MOST, GOLD)), Code.INSUFFICIENT_FUNDS);
        accepted(alice.ask(ALICE, new AccountCommand.Create(founding, tokens(30), GOLD)));
        ProcessId project = ProcessId.created(Kind.PROJECT, alice.id, 0, 0);
        var told = alice.sent(ProjectCommand.Found.class).get(0);
        assertThat(told.backing()).hasValueSatisfying(backing -> {
            assertThat(backing.amount()).isEqualTo(tokens(30));
            assertThat(backing.asset()).isEqualTo(GOLD);
            assertThat(alice.state.locks().get(backing.lock()).holder()).isEqualTo(project);
        });
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(270));
        alice.bounce(PROJECT, told);
        assertThat(alice.state.locks()).as("another process returns nothing").hasSize(1);
        alice.bounce(project, told);
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(300));
        refused(alice.ask(ALICE, new AccountCommand.Create(told)), Code.INVALID_ARGUMENT);
    }

    @Test
    void acc04AStakeIsLockedBeforeItsProjectHearsOfItAndTheAccountSaysWhatIsLocked() {
        refused(alice.ask(ALICE, stake(49)), Code.STAKE_TOO_LOW);
        refused(alice.ask(ALICE, stake(3_000)), Code.INSUFFICIENT_FUNDS);
        accepted(alice.ask(ALICE, stake(50)));
        assertThat(alice.state.locks()).hasSize(1);
        var told = alice.sent(ProjectCommand.Join.class).get(0).backing().orElseThrow();
        assertThat(told)
                .isEqualTo(new Backing(
                        ALICE.address(), 0, "solver", Asset.ATN, tokens(50), told.untilMillis(), Tables.empty()));
        assertThat(alice.state.total()).isEqualTo(tokens(2_000));
        var boast = Bench.join(ALICE, Role.SOLVER, tokens(1_000_000), 1_000);
        refused(
                alice.ask(
                        ALICE,
                        new AccountCommand.Lock(PROJECT, "solver", Asset.ATN, tokens(50), 9_000, Optional.of(boast))),
                Code.INVALID_ARGUMENT);
        refused(
                alice.ask(
                        ALICE,
                        new AccountCommand.Lock(
                                PROJECT,
                                "solver",
                                Asset.ATN,
                                tokens(50),
                                9_000,
                                Optional.of(new AccountCommand.Sweep(ALICE.address())))),
                Code.INVALID_ARGUMENT);
    }

    @Test
    void acc04ALockHasAPurposeAnAmountAndAnEnd() {
        for (String purpose : List.of("", "Solver", "a b", "x".repeat(33))) {
            refused(alice.ask(ALICE, lock(GOLD, purpose, 9_000)), Code.INVALID_ARGUMENT);
        }
        refused(alice.ask(ALICE, lock(GOLD, "vote", 1_000)), Code.INVALID_ARGUMENT);
        refused(
                alice.ask(ALICE, new AccountCommand.Lock(PROJECT, "vote", GOLD, Amount.ZERO, 9_000, Optional.empty())),
                Code.INVALID_ARGUMENT);
        accepted(alice.ask(ALICE, lock(GOLD, "vote", 1_001)));
        assertThat(alice.sent()).isEmpty();
        assertThat(alice.state.totals()).containsEntry(GOLD, tokens(300));
    }

    @Test
    void acc05Stake02AStakeReturnsWhenReleasedAndAtItsTime() {
        alice.ask(ALICE, stake(50));
        long free = 1_000 + Law.FIRST.lockMillis(Role.SOLVER);
        var withdraw = new AccountCommand.Withdraw(0);
        alice.nowMillis = free;
        refused(alice.ask(ALICE, withdraw), Code.STILL_LOCKED);
        alice.nowMillis = 2_000;
        accepted(alice.ask(PROJECT, new AccountCommand.Release(0, free)));
        refused(alice.ask(PROJECT, pay(0, tokens(1))), Code.ALREADY_DONE);
        alice.nowMillis = free - 1;
        refused(alice.ask(ALICE, withdraw), Code.STILL_LOCKED);
        alice.nowMillis++;
        accepted(alice.ask(ALICE, withdraw));
        refused(alice.ask(ALICE, withdraw), Code.NO_SUCH_LOCK);
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(2_000));
    }

    /** Whoever holds a lock and never answers gains nothing by it: the owner named the last day. */
    @Test
    void acc05AHolderThatNeverAnswersKeepsNothingBeyondTheEndThatTheOwnerNamed() {
        accepted(alice.ask(ALICE, lock(GOLD, "storage", 9_000)));
        alice.nowMillis = 8_999;
        refused(alice.ask(ALICE, new AccountCommand.Withdraw(0)), Code.STILL_LOCKED);
        alice.nowMillis = 9_000;
        refused(alice.ask(PROJECT, pay(0, tokens(1))), Code.ALREADY_DONE);
        accepted(alice.ask(ALICE, new AccountCommand.Withdraw(0)));
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(300));
    }

    /** Attack: the host stamps the account past the end of a stake, so that no charge finds it. */
    @Test
    void acc07APaymentCountsByTheTimeOfItsHolderUntilTheLockIsWithdrawn() {
        accepted(alice.ask(ALICE, lock(GOLD, "storage", 9_000)));
        alice.nowMillis = 1_000_000;
        refused(alice.ask(PROJECT, 9_000, pay(0, tokens(1))), Code.ALREADY_DONE);
        accepted(alice.ask(PROJECT, 8_999, pay(0, tokens(1))));
        accepted(alice.ask(ALICE, new AccountCommand.Withdraw(0)));
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(299));
        refused(alice.ask(PROJECT, 8_999, pay(0, tokens(1))), Code.NO_SUCH_LOCK);
    }

    /** Otherwise whoever makes an escrow's lock outlast its use, or its holder fall silent, would keep the money from all for ever. */
    @Test
    void acc05WhatAProcessHasLockedReturnsAfterTheEndThoughNobodySignsForIt() {
        fund();
        accepted(escrow.ask(PROJECT, lock(Asset.ATN, "reward", 9_000)));
        accepted(escrow.ask(PROJECT, lock(Asset.ATN, "reward", 9_000)));
        escrow.nowMillis = 8_999;
        refused(escrow.ask(BOB, new AccountCommand.Withdraw(0)), Code.NOT_YOURS);
        escrow.nowMillis = 9_000;
        refused(escrow.ask(process(Kind.PROJECT, "other"), new AccountCommand.Release(0, 0)), Code.NOT_AUTHORISED);
        accepted(escrow.ask(PROJECT, new AccountCommand.Release(0, Long.MAX_VALUE)));
        assertThat(escrow.state.balance()).as("the holder was late").isEqualTo(tokens(90));
        accepted(escrow.ask(BOB, new AccountCommand.Withdraw(1)));
        assertThat(escrow.sent()).as("the money stays where it was").isEmpty();
        assertThat(escrow.state.balance()).isEqualTo(tokens(100));
    }

    @Test
    void acc05AReleaseNeverMovesTheEndOfALockAway() {
        accepted(alice.ask(ALICE, lock(GOLD, "storage", 9_000)));
        accepted(alice.ask(PROJECT, new AccountCommand.Release(0, Long.MAX_VALUE)));
        assertThat(alice.state.locks().get(0L).untilMillis()).isEqualTo(9_000);
    }

    @Test
    void stake01EachRoleHasItsMinimumAndItsLockTime() {
        assertThat(Law.FIRST.minimumStake(Role.PROPOSER)).isEqualTo(Amount.ofTokens(100));
        assertThat(Law.FIRST.minimumStake(Role.SOLVER)).isEqualTo(Amount.ofTokens(50));
        assertThat(Law.FIRST.minimumStake(Role.COORDINATOR)).isEqualTo(Amount.ofTokens(500));
        assertThat(Law.FIRST.minimumStake(Role.AGGREGATOR)).isEqualTo(Amount.ofTokens(1_000));
        assertThat(Law.FIRST.lockMillis(Role.PROPOSER) / 86_400_000).isEqualTo(7);
        assertThat(Law.FIRST.lockMillis(Role.SOLVER) / 86_400_000).isEqualTo(3);
        assertThat(Law.FIRST.lockMillis(Role.COORDINATOR) / 86_400_000).isEqualTo(14);
        assertThat(Law.FIRST.lockMillis(Role.AGGREGATOR) / 86_400_000).isEqualTo(14);
    }

    @Test
    void acc06CreditsComeFromAccountsAndNeverOverflow() {
        var credit = new AccountCommand.Credit(ALICE.address(), Amount.ofTokens(1), Asset.ATN, Optional.empty());
        refused(alice.ask(PROJECT, credit), Code.NOT_AUTHORISED);
        refused(
                alice.ask(
                        account(BOB),
                        new AccountCommand.Credit(BOB.address(), Amount.ofTokens(1), Asset.ATN, Optional.empty())),
                Code.NOT_YOURS);
        refused(
                alice.ask(account(BOB), new AccountCommand.Credit(ALICE.address(), MOST, Asset.ATN, Optional.empty())),
                Code.FULL);
        accepted(alice.ask(account(BOB), credit));
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(2_001));
    }

    private void fund() {
        accepted(escrow.ask(
                account(ALICE),
                new AccountCommand.Credit(PROJECT.hash(), Amount.ofTokens(100), Asset.ATN, Optional.empty())));
    }

    @Test
    void acc07OnlyTheHolderPaysFromALockWithinWhatIsThereAndGivesItUpOnce() {
        fund();
        refused(escrow.ask(process(Kind.PROJECT, "other"), lock(Asset.ATN, "reward", 9_000)), Code.NOT_AUTHORISED);
        accepted(escrow.ask(PROJECT, lock(Asset.ATN, "reward", Long.MAX_VALUE)));
        refused(escrow.ask(process(Kind.PROJECT, "other"), pay(0, tokens(1))), Code.NOT_AUTHORISED);
        refused(escrow.ask(PROJECT, pay(0, tokens(11))), Code.INSUFFICIENT_FUNDS);
        refused(escrow.ask(PROJECT, pay(0, MOST, MOST)), Code.INSUFFICIENT_FUNDS);
        accepted(escrow.ask(PROJECT, pay(0, tokens(3), Amount.ZERO, tokens(1))));
        assertThat(escrow.sent())
                .containsExactly(
                        new AccountCommand.Credit(BOB.address(), tokens(3), Asset.ATN, Optional.empty()),
                        new AccountCommand.Credit(BOB.address(), tokens(1), Asset.ATN, Optional.empty()));
        refused(escrow.ask(PROJECT, pay(0, tokens(7))), Code.INSUFFICIENT_FUNDS);
        accepted(escrow.ask(PROJECT, new AccountCommand.Release(0, 0)));
        assertThat(escrow.state.balance()).isEqualTo(Amount.ofTokens(96));
        assertThat(escrow.state.locks()).isEmpty();
        refused(escrow.ask(PROJECT, pay(0, tokens(1))), Code.NO_SUCH_LOCK);
        refused(escrow.ask(PROJECT, new AccountCommand.Release(0, 0)), Code.NO_SUCH_LOCK);
        accepted(escrow.ask(PROJECT, lock(Asset.ATN, "reward", 9_000)));
        assertThat(escrow.state.locks()).as("no number comes twice").containsOnlyKeys(1L);
    }

    /** A message that claims money which stays with its sender, or goes to another, would cheat whoever gets it. */
    @Test
    void acc20OnlyWhatIsMadeForItGoesWithMoneyAndOnlyToWhomTheMoneyGoes() {
        Hash program = ProcessId.created(ProgramRules.KIND, alice.id, 0, 0).hash();
        var message = new ProgramRequest.Receive(
                new Post(program, Bytes.EMPTY, List.of(), Bytes.EMPTY, Optional.empty(), Optional.empty()));
        refused(
                alice.ask(
                        ALICE,
                        new AccountCommand.Lock(
                                message.receiver(), "payment", Asset.ATN, tokens(5), 9_000, Optional.of(message))),
                Code.INVALID_ARGUMENT);
        for (Command wrong : List.of(
                new ProjectCommand.Join(Optional.empty()),
                new ProgramRequest.Returned(program, program, List.of()),
                message.with(
                        new Backing(ALICE.address(), 0, "payment", Asset.ATN, tokens(500), 9_000, Tables.empty())))) {
            refused(
                    alice.ask(ALICE, new AccountCommand.Transfer(program, tokens(5), Asset.ATN, Optional.of(wrong))),
                    Code.INVALID_ARGUMENT);
        }
        refused(
                alice.ask(
                        ALICE, new AccountCommand.Transfer(BOB.address(), tokens(5), Asset.ATN, Optional.of(message))),
                Code.INVALID_ARGUMENT);
        accepted(alice.ask(ALICE, new AccountCommand.Transfer(program, tokens(1))));
        accepted(alice.ask(ALICE, new AccountCommand.Transfer(program, tokens(5), GOLD, Optional.of(message))));
        var credit = alice.sent(AccountCommand.Credit.class).get(0);
        alice.bounce(Bench.owned(Kind.ACCOUNT, program), credit);
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(300));
        assertThat(alice.sent()).as("people look at their account").isEmpty();
    }

    /** Attack: the money comes back whole, and the victim's account keeps a row about each sender. */
    @Test
    void acc22NoMessageGoesWithMoneyToWhoIsNoProgram() {
        var message = new ProgramRequest.Receive(
                new Post(BOB.address(), Bytes.EMPTY, List.of(), Bytes.EMPTY, Optional.empty(), Optional.empty()));
        refused(
                alice.ask(
                        ALICE, new AccountCommand.Transfer(BOB.address(), tokens(5), Asset.ATN, Optional.of(message))),
                Code.INVALID_ARGUMENT);
    }

    /** Attack: a lock for the id that a creation would give founds a project that the constitution has not judged. */
    @Test
    void acc04NothingIsFoundedWithALock() {
        var founding = new ProjectCommand.Found(ALICE, Bench.terms());
        ProcessId project = ProcessId.created(Kind.PROJECT, alice.id, 0, 0);
        refused(
                alice.ask(
                        ALICE,
                        new AccountCommand.Lock(
                                project, "x", Asset.ATN, tokens(1), Long.MAX_VALUE, Optional.of(founding))),
                Code.INVALID_ARGUMENT);
    }

    @Test
    void acc08WhatBouncesComesBackOnlyFromWhereItWent() {
        alice.ask(ALICE, new AccountCommand.Transfer(BOB.address(), Amount.ofTokens(5)));
        alice.bounce(
                account(BOB),
                new AccountCommand.Credit(BOB.address(), Amount.ofTokens(5), Asset.ATN, Optional.empty()));
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(2_000));

        alice.ask(ALICE, stake(50));
        var join = Bench.join(ALICE, Role.SOLVER, Amount.ofTokens(50), 1_000);
        alice.bounce(process(Kind.PROJECT, "another"), join);
        assertThat(alice.state.locks()).as("another project frees nothing").hasSize(1);
        alice.bounce(PROJECT, join);
        assertThat(alice.state.locks()).isEmpty();
        alice.bounce(PROJECT, join);
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(2_000));
    }

    @Test
    void acc09AnAccountHoldsABoundedNumberOfLocks() {
        var locks = Tables.<Long, Lock>empty();
        for (long i = 0; i < AccountRules.MAX_LOCKS; i++) {
            locks = Tables.with(locks, i, new Lock(PROJECT, "solver", Asset.ATN, tokens(50), 0));
        }
        alice.state = new AccountState(
                Optional.of(ALICE.address()),
                Amount.ofTokens(50),
                locks,
                AccountRules.MAX_LOCKS,
                Tables.empty(),
                1,
                Tables.empty(),
                Tables.empty(),
                List.of());
        refused(alice.ask(ALICE, stake(50)), Code.FULL);
    }

    /** PROJ-28: a project has its escrow found what it pays for, and nobody else has. */
    @Test
    void acc01Acc03AnEscrowFoundsWhatItsProjectAsksFor() {
        var terms = new AgreementTerms(
                List.of(new KeptBlob(Hash.digest("model"), 1, List.of())),
                2,
                tokens(1),
                tokens(1),
                3,
                60_000,
                1,
                1_000);
        var founding = new AgreementCommand.Found(new Identity(PROJECT.hash()), terms);
        var create = new AccountCommand.Create(founding, tokens(6), Asset.ATN);
        refused(escrow.ask(PROJECT, create), Code.INSUFFICIENT_FUNDS);
        accepted(escrow.ask(
                account(BOB), new AccountCommand.Credit(PROJECT.hash(), tokens(10), Asset.ATN, Optional.empty())));
        refused(escrow.ask(process(Kind.PROJECT, "another"), create), Code.NOT_AUTHORISED);
        refused(escrow.ask(ALICE, create), Code.NOT_YOURS);
        refused(
                escrow.ask(
                        PROJECT,
                        new AccountCommand.Create(new AgreementCommand.Found(ALICE, terms), tokens(6), Asset.ATN)),
                Code.NOT_YOURS);
        accepted(escrow.ask(PROJECT, create));
        assertThat(escrow.state.balance()).isEqualTo(tokens(4));
        assertThat(escrow.sent(AgreementCommand.Found.class))
                .singleElement()
                .satisfies(found ->
                        assertThat(found.backing().orElseThrow().owner()).isEqualTo(PROJECT.hash()));
        escrow.bounce(escrow.sent.get(0).receiver(), escrow.sent().get(0));
        assertThat(escrow.state.balance()).as("nobody founded it").isEqualTo(tokens(10));
    }

    /** Who could have another beacon for the same money would wait for one that suits it. */
    @Test
    void acc24Comm11ALockGetsOneBeaconFromTheCommitteeThatHoldsIt() {
        Hash network = Bench.GENESIS.networkId();
        ProcessId committee = ProcessId.committee(network);
        long month = alice.nowMillis + Duration.ofDays(30).toMillis();
        refused(alice.ask(ALICE, ProviderStake.lock(network, tokens(99), month)), Code.STAKE_TOO_LOW);
        refused(alice.ask(ALICE, ProviderStake.lock(network, tokens(100), month - 1)), Code.INVALID_ARGUMENT);
        accepted(alice.ask(ALICE, ProviderStake.lock(network, tokens(100), month)));
        assertThat(alice.sent(CommitteeCommand.Settle.class))
                .singleElement()
                .satisfies(
                        sent -> assertThat(sent.backing().orElseThrow().lock()).isZero());

        var stamp = new AccountCommand.Stamp(0, Hash.digest("beacon"));
        refused(alice.ask(PROJECT, stamp), Code.NOT_AUTHORISED);
        accepted(alice.ask(committee, stamp));
        refused(alice.ask(committee, new AccountCommand.Stamp(0, Hash.digest("a better one"))), Code.ALREADY_DONE);
        refused(alice.ask(committee, new AccountCommand.Stamp(1, Hash.digest("beacon"))), Code.NO_SUCH_LOCK);
        assertThat(alice.state.locks().get(0L).beacon()).contains(Hash.digest("beacon"));
        alice.nowMillis = month;
        accepted(alice.ask(ALICE, new AccountCommand.Withdraw(0)));
        assertThat(alice.state.balance()).isEqualTo(tokens(2_000));
    }

    @Test
    void acc10ALockOfAnyAssetPaysInThatAsset() {
        accepted(alice.ask(ALICE, lock(GOLD, "bond", 9_000)));
        accepted(alice.ask(PROJECT, pay(0, tokens(4))));
        assertThat(alice.sent())
                .containsExactly(new AccountCommand.Credit(BOB.address(), tokens(4), GOLD, Optional.empty()));
        assertThat(alice.state.totals()).containsEntry(GOLD, tokens(296)).containsEntry(Asset.ATN, tokens(2_000));
        alice.bounce(account(BOB), alice.sent().get(0));
        accepted(alice.ask(PROJECT, new AccountCommand.Release(0, 0)));
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(300));
    }

    @Test
    void acc11WhatIsFreeInAnEscrowIsSweptAndWhatIsLockedStays() {
        fund();
        escrow.ask(PROJECT, lock(Asset.ATN, "reward", 9_000));
        refused(escrow.ask(account(ALICE), new AccountCommand.Sweep(BOB.address())), Code.NOT_AUTHORISED);
        accepted(escrow.ask(PROJECT, new AccountCommand.Sweep(BOB.address())));
        assertThat(escrow.sent())
                .containsExactly(
                        new AccountCommand.Credit(BOB.address(), Amount.ofTokens(90), Asset.ATN, Optional.empty()));
        accepted(escrow.ask(PROJECT, new AccountCommand.Sweep(BOB.address())));
        assertThat(escrow.sent()).isEmpty();
        assertThat(escrow.state.total()).isEqualTo(Amount.ofTokens(10));
    }

    /** Attack: dust from ever new senders, each of which an account has to remember for good. */
    @Test
    void acc22WhoeverAddsARowToAnothersAccountPaysForIt() {
        Hash victim = Hash.digest("victim");
        Amount price = Law.FIRST.amount(Parameter.FIRST_PAYMENT);
        Amount dust = new Amount(BigInteger.ONE);
        refused(alice.ask(ALICE, new AccountCommand.Transfer(victim, dust)), Code.INVALID_ARGUMENT);
        refused(alice.ask(ALICE, new AccountCommand.Transfer(victim, price.minus(dust))), Code.INVALID_ARGUMENT);
        refused(alice.ask(ALICE, new AccountCommand.Transfer(victim, tokens(5), GOLD)), Code.INVALID_ARGUMENT);
        accepted(alice.ask(ALICE, new AccountCommand.Transfer(victim, price)));
        accepted(alice.ask(ALICE, new AccountCommand.Transfer(victim, dust)));
        accepted(alice.ask(ALICE, new AccountCommand.Transfer(victim, dust, GOLD)));
        assertThat(price.share(1_000_000, 1))
                .as("what a million dust senders cost")
                .isEqualTo(tokens(1_000));
    }

    /** Attack: stakes for made-up projects, each of which begins a log. */
    @Test
    void acc23WhoeverBeginsALogForAProcessThatNobodyCreatedPaysForIt() {
        Amount price = Law.FIRST.amount(Parameter.FIRST_PAYMENT);
        for (int i = 0; i < 500; i++) {
            accepted(alice.ask(ALICE, stake(50)));
            Command told = alice.sent().get(0);
            alice.bounce(PROJECT, told, new Refusal(Code.NOT_THE_CREATOR, "nobody created it", "found it"));
            assertThat(alice.sent())
                    .containsExactly(new AccountCommand.Credit(
                            Bench.GENESIS.treasury().address(), price, Asset.ATN, Optional.empty()));
        }
        assertThat(alice.state.locks()).isEmpty();
        assertThat(alice.state.balance()).isEqualTo(tokens(2_000).minus(price.share(500, 1)));

        alice.ask(ALICE, stake(50));
        alice.bounce(PROJECT, alice.sent().get(0));
        assertThat(alice.sent()).as("a real project's refusal costs nothing").isEmpty();
    }

    private static Amount tokens(int tokens) {
        return Amount.ofTokens(tokens);
    }

    private static AccountCommand.Transfer gold(Amount amount) {
        return new AccountCommand.Transfer(BOB.address(), amount, GOLD);
    }

    @Test
    void acc16EachAssetHasItsOwnBalanceFromGenesisOnAndNoneOfThemIsKeptAtZero() {
        assertThat(alice.state.assets()).containsExactly(Map.entry(GOLD, tokens(300)));
        var bob = new Bench<>(new AccountRules(), account(BOB));
        assertThat(bob.state.owner())
                .as("whoever begins with something is known")
                .contains(BOB.address());
        assertThat(bob.state.totals())
                .containsExactlyInAnyOrderEntriesOf(Map.of(Asset.ATN, Amount.ZERO, SILVER, tokens(40)));

        refused(alice.ask(ALICE, gold(tokens(301))), Code.INSUFFICIENT_FUNDS);
        refused(alice.ask(ALICE, gold(Amount.ZERO)), Code.INVALID_ARGUMENT);
        refused(
                alice.ask(ALICE, new AccountCommand.Transfer(BOB.address(), tokens(1), SILVER)),
                Code.INSUFFICIENT_FUNDS);
        accepted(alice.ask(ALICE, gold(tokens(299))));
        assertThat(alice.state.assets()).containsExactly(Map.entry(GOLD, tokens(1)));
        accepted(alice.ask(ALICE, gold(tokens(1))));
        assertThat(alice.state.assets()).isEmpty();
        assertThat(alice.state.balance()).isEqualTo(tokens(2_000));
        refused(alice.ask(ALICE, gold(new Amount(BigInteger.ONE))), Code.INSUFFICIENT_FUNDS);
    }

    @Test
    void acc16AnAccountHasRoomForABoundedNumberOfAssetsAndEachForABoundedSum() {
        alice.ask(ALICE, gold(tokens(300)));
        accepted(alice.ask(
                ALICE,
                new AccountCommand.Accept(IntStream.range(0, AccountRules.MAX_ASSETS)
                        .mapToObj(i -> Hash.digest("asset " + i))
                        .sorted()
                        .toList())));
        for (int i = 0; i < AccountRules.MAX_ASSETS; i++) {
            accepted(alice.ask(account(BOB), creditOf(new Asset(Hash.digest("asset " + i)), tokens(1))));
        }
        refused(alice.ask(account(BOB), creditOf(GOLD, tokens(1))), Code.FULL);
        accepted(alice.ask(account(BOB), creditOf(Asset.ATN, tokens(1))));
        var known = new Asset(Hash.digest("asset 7"));
        accepted(alice.ask(account(BOB), creditOf(known, tokens(1))));
        refused(alice.ask(account(BOB), creditOf(known, MOST)), Code.FULL);
        assertThat(alice.state.balance(known)).isEqualTo(tokens(2));

        alice.bounce(account(BOB), new AccountCommand.Credit(BOB.address(), tokens(300), GOLD, Optional.empty()));
        assertThat(alice.state.balance(GOLD))
                .as("what comes back is taken back though there is no room")
                .isEqualTo(tokens(300));
    }

    private static AccountCommand.Credit creditOf(Asset asset, Amount amount) {
        return new AccountCommand.Credit(ALICE.address(), amount, asset, Optional.empty());
    }

    @Test
    void acc16NoGenesisCanFillAnAccount() {
        assertThat(AccountRules.MAX_ASSETS).isGreaterThanOrEqualTo(Genesis.MAX_ASSETS);
    }

    @Test
    void acc17ATransferItsCreditAndItsReturnAreOfTheSameAsset() {
        accepted(alice.ask(ALICE, gold(tokens(5))));
        var credit = new AccountCommand.Credit(BOB.address(), tokens(5), GOLD, Optional.empty());
        assertThat(alice.sent()).containsExactly(credit);
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(295));
        alice.bounce(account(BOB), credit);
        assertThat(alice.state.balance(GOLD)).isEqualTo(tokens(300));
        assertThat(alice.state.balance()).isEqualTo(tokens(2_000));

        var bob = new Bench<>(new AccountRules(), account(BOB));
        accepted(bob.ask(account(ALICE), credit));
        assertThat(bob.state.totals())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of(Asset.ATN, Amount.ZERO, SILVER, tokens(40), GOLD, tokens(5)));
    }

    @Test
    void acc17ALockIsOfItsAssetWhateverElseThereIs() {
        accepted(escrow.ask(account(ALICE), new AccountCommand.Credit(PROJECT.hash(), MOST, GOLD, Optional.empty())));
        refused(escrow.ask(PROJECT, lock(Asset.ATN, "reward", 9_000)), Code.INSUFFICIENT_FUNDS);
        var bob = new Bench<>(new AccountRules(), account(BOB));
        accepted(bob.ask(account(ALICE), new AccountCommand.Credit(BOB.address(), MOST, GOLD, Optional.empty())));
        refused(bob.ask(BOB, stake(50)), Code.INSUFFICIENT_FUNDS);
    }

    @Test
    void acc11Acc17WhatIsFreeOfEveryAssetIsSweptTogether() {
        fund();
        accepted(escrow.ask(
                account(ALICE), new AccountCommand.Credit(PROJECT.hash(), tokens(3), GOLD, Optional.empty())));
        accepted(escrow.ask(
                account(BOB), new AccountCommand.Credit(PROJECT.hash(), tokens(4), SILVER, Optional.empty())));
        escrow.ask(PROJECT, lock(Asset.ATN, "reward", 9_000));
        accepted(escrow.ask(PROJECT, new AccountCommand.Sweep(BOB.address())));
        assertThat(escrow.sent())
                .containsExactlyInAnyOrder(
                        new AccountCommand.Credit(BOB.address(), tokens(90), Asset.ATN, Optional.empty()),
                        new AccountCommand.Credit(BOB.address(), tokens(3), GOLD, Optional.empty()),
                        new AccountCommand.Credit(BOB.address(), tokens(4), SILVER, Optional.empty()));
        assertThat(escrow.sent.stream().map(Outgoing::receiver)).containsOnly(account(BOB));
        assertThat(escrow.state.totals()).containsExactly(Map.entry(Asset.ATN, tokens(10)));
        accepted(escrow.ask(PROJECT, new AccountCommand.Sweep(BOB.address())));
        assertThat(escrow.sent()).isEmpty();
    }

    /** Any moves of any assets in and out, against a plain table of what each of them must come to. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void acc16Acc17NoAssetIsEverCountedAsAnother(long seed) {
        var random = new SplittableRandom(seed);
        List<Asset> assets = List.of(Asset.ATN, GOLD, SILVER, new Asset(Hash.digest("copper")));
        accepted(alice.ask(ALICE, new AccountCommand.Accept(List.of(Hash.digest("copper")))));
        var expected = new HashMap<Asset, Amount>(alice.state.totals());
        List<AccountCommand.Credit> underWay = new ArrayList<>();
        int sent = 0;
        int returned = 0;
        for (int step = 0; step < 2_000; step++) {
            Asset asset = assets.get(random.nextInt(assets.size()));
            Amount before = expected.getOrDefault(asset, Amount.ZERO);
            Amount amount = random.nextInt(4) == 0 ? before : Amount.ofTokens(random.nextInt(100));
            switch (random.nextInt(3)) {
                case 0 -> {
                    boolean possible = !amount.isZero() && before.covers(amount);
                    var decision = alice.ask(ALICE, new AccountCommand.Transfer(BOB.address(), amount, asset));
                    assertThat(decision instanceof Decision.Accepted)
                            .as("seed " + seed)
                            .isEqualTo(possible);
                    if (possible) {
                        expected.put(asset, before.minus(amount));
                        underWay.add(alice.sent(AccountCommand.Credit.class).get(0));
                        sent++;
                    }
                }
                case 1 -> {
                    Amount credit = Amount.ofTokens(random.nextInt(50));
                    accepted(alice.ask(account(BOB), creditOf(asset, credit)));
                    expected.put(asset, before.plus(credit));
                }
                default -> {
                    if (!underWay.isEmpty()) {
                        AccountCommand.Credit back = underWay.remove(random.nextInt(underWay.size()));
                        alice.bounce(account(BOB), back);
                        expected.merge(back.asset(), back.amount(), Amount::plus);
                        returned++;
                    }
                }
            }
            assets.forEach(each -> assertThat(alice.state.balance(each))
                    .as("seed %s, asset %s", seed, each)
                    .isEqualTo(expected.getOrDefault(each, Amount.ZERO)));
            assertThat(alice.state.assets().values()).doesNotContain(Amount.ZERO);
        }
        assertThat(sent).as("seed " + seed).isGreaterThan(100);
        assertThat(returned).as("seed " + seed).isGreaterThan(50);
    }
}
