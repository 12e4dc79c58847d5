package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.account.Share;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeRules;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.project.ProjectCommand;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The price of a new process, and who may move the collected fees. Alice has 2,000 ATN. */
class CreationPriceTest {
    private static final ProjectCommand.Found PROJECT = new ProjectCommand.Found(ALICE, Bench.terms());
    private static final Hash COLLECTOR = NetworkFee.collector(Bench.GENESIS);
    private static final ProcessId COMMITTEE = ProcessId.committee(Bench.GENESIS.networkId());
    private static final Law FREE = Law.FIRST.with(Parameter.RULES_VERSION, 6);

    private final Bench<AccountState, AccountCommand, AccountEvent> alice =
            new Bench<>(new AccountRules(), account(ALICE));

    @BeforeEach
    void threeAtnForEachProcess() {
        alice.law = FREE.with(Parameter.CREATION_PRICE, 3_000_000);
    }

    private static AccountCommand.Create funded(long tokens) {
        return new AccountCommand.Create(PROJECT, Amount.ofTokens(tokens), Asset.ATN);
    }

    @Test
    void acc25CreationIsFreeByDefault() {
        alice.law = FREE;
        accepted(alice.ask(ALICE, funded(2_000)));
        assertThat(alice.sent()).hasSize(1);
    }

    @Test
    void acc25ThePriceGoesToTheValidatorsAfterTheCreation() {
        accepted(alice.ask(ALICE, funded(1_997)));
        assertThat(alice.sent())
                .hasSize(2)
                .endsWith(new AccountCommand.Credit(COLLECTOR, Amount.ofTokens(3), Asset.ATN, Optional.empty()));
        assertThat(alice.state.balance()).isEqualTo(Amount.ZERO);
    }

    @Test
    void acc25TheBalanceMustCoverThePriceAndTheFunding() {
        assertThat(alice.ask(ALICE, funded(1_999)))
                .isInstanceOfSatisfying(
                        Decision.Refused.class,
                        refused -> assertThat(refused.refusal().toString())
                                .contains("INSUFFICIENT_FUNDS", "charges 3 ATN", "add 2 ATN"));
        refused(
                alice.ask(
                        ALICE,
                        new AccountCommand.Create(
                                PROJECT,
                                new Amount(BigInteger.TWO.pow(Amount.MAX_BITS).subtract(BigInteger.ONE)),
                                Asset.ATN)),
                Code.INSUFFICIENT_FUNDS);
        assertThat(alice.state.balance()).isEqualTo(Amount.ofTokens(2_000));
    }

    @Test
    void acc25ThePriceCountsTowardsAMandatesCap() {
        var mandate =
                new Mandate(BOB, List.of(Right.CREATE), Optional.empty(), Amount.ofTokens(7), 0, 9_000, 0, Asset.ATN);
        accepted(alice.ask(ALICE, new AccountCommand.GrantMandate(mandate, 0)));
        accepted(alice.ask(BOB, new AccountCommand.CreateUnder(1, PROJECT, Amount.ZERO, Asset.ATN)));
        refused(
                alice.ask(BOB, new AccountCommand.CreateUnder(1, PROJECT, Amount.ofTokens(2), Asset.ATN)),
                Code.BEYOND_MANDATE);
        accepted(alice.ask(BOB, new AccountCommand.CreateUnder(1, PROJECT, Amount.ofTokens(1), Asset.ATN)));
        refused(
                alice.ask(BOB, new AccountCommand.CreateUnder(1, PROJECT, Amount.ZERO, Asset.ATN)),
                Code.BEYOND_MANDATE);
    }

    @Test
    void fee03Fee05OnlyTheCommitteeAndItsAccountInstructEachOther() {
        var divide = new AccountCommand.Divide(List.of(new Share(BOB.address(), 1)));
        refused(alice.ask(COMMITTEE, divide), Code.NOT_AUTHORISED);
        var fees = new Bench<>(new AccountRules(), Bench.owned(Kind.ACCOUNT, COLLECTOR));
        refused(fees.ask(new ProcessId(Kind.PROJECT, COLLECTOR), divide), Code.NOT_AUTHORISED);
        accepted(fees.ask(COMMITTEE, divide));

        var committee = new Bench<>(new CommitteeRules(), COMMITTEE);
        refused(committee.ask(account(ALICE), new CommitteeCommand.AnnounceFees()), Code.NOT_AUTHORISED);
        accepted(committee.ask(fees.id, new CommitteeCommand.AnnounceFees()));
    }
}
