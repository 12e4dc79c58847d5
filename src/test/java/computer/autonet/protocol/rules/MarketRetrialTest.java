package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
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
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketDebt;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.RowRoot;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.testkit.BlankAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a trial without a ruling leaves of a provider's liability (MARKET-15). Alice buys, and Bob sells and then leaves. */
class MarketRetrialTest {
    private static final ProcessId COURT = Bench.process(Kind.COURT, "court");
    private static final Bytes SALT = Bytes.of(new byte[Salt.SIZE]);
    private static final Amount PRICE = Amount.ofTokens(1);
    private static final long WINDOW = 60_000;

    private final Bench<MarketState, MarketCommand, MarketEvent> market =
            new Bench<>(new MarketRules(), Bench.process(MarketRules.KIND, "market"));

    private long request;

    private static Backing lock(Identity owner) {
        return new Backing(owner.address(), 1, "lock", Asset.ATN, Amount.ofTokens(200), Long.MAX_VALUE, Tables.empty());
    }

    private void asked(int rulesVersion) {
        market.law = market.law.with(Parameter.RULES_VERSION, rulesVersion);
        var terms = new MarketTerms(
                Bench.process(Kind.PROJECT, "p"),
                COURT,
                0,
                ALICE.address(),
                Optional.empty(),
                PRICE,
                WINDOW,
                WINDOW,
                Optional.empty(),
                false,
                List.of(),
                Optional.empty());
        accepted(market.ask(account(ALICE), new MarketCommand.Found(ALICE, terms, Optional.empty())));
        var offer = new MarketOffer(
                PRICE, 1, 1, HybridKey.ofSeed(new byte[HybridKey.SEED_SIZE]).publicKey());
        accepted(market.ask(account(BOB), new MarketCommand.Join(offer, Optional.of(lock(BOB)))));
        long tab = market.slot;
        accepted(market.ask(account(ALICE), new MarketCommand.OpenTab(ALICE.address(), Optional.of(lock(ALICE)))));
        request = market.slot;
        Bytes envelope = HybridKey.encapsulate(offer.key(), new byte[HybridKey.ENTROPY_SIZE])
                .orElseThrow()
                .ciphertext();
        Hash saltHash = Hash.digest(SALT.toArray());
        accepted(market.ask(
                ALICE,
                new MarketCommand.Ask(
                        tab,
                        BOB.address(),
                        1,
                        PRICE,
                        1,
                        envelope,
                        Bytes.EMPTY,
                        saltHash,
                        SALT,
                        Optional.empty(),
                        false)));
    }

    private void answered(int rulesVersion) {
        asked(rulesVersion);
        accepted(market.ask(BOB, BlankAnswer.to(market.state, request, 1)));
        accepted(market.ask(BOB, new MarketCommand.Leave()));
    }

    private Decision<MarketEvent> challenge() {
        return challenge(ALICE, SALT, 0);
    }

    private Decision<MarketEvent> challenge(Identity by, Bytes salt, int row) {
        return market.ask(
                COURT, new MarketCommand.ChallengeAnswer(request, request + 1, salt, row, Optional.of(lock(by))));
    }

    private void undecided() {
        var verdict = new ChallengeVerdict(COURT, ChallengeOutcome.UNDECIDED);
        accepted(market.ask(COURT, new MarketCommand.Adjudge(request, Optional.of(verdict))));
    }

    @Test
    void market34OnlyVersion7AdmitsAChallengeWithoutTheSaltAndOnlyThatNamesARow() {
        answered(6);
        refused(challenge(ALICE, Bytes.EMPTY, 0), Code.COMMITMENT_MISMATCH);
        refused(challenge(ALICE, Bytes.EMPTY, 1), Code.INVALID_ARGUMENT);
        market.law = market.law.with(Parameter.RULES_VERSION, 7);
        refused(challenge(ALICE, SALT, 1), Code.INVALID_ARGUMENT);
        refused(challenge(ALICE, Bytes.EMPTY, -1), Code.INVALID_ARGUMENT);
        refused(challenge(BOB, Bytes.EMPTY, 1), Code.NOT_YOURS);
        accepted(challenge(ALICE, Bytes.EMPTY, 1));
        refused(challenge(ALICE, Bytes.EMPTY, 2), Code.ALREADY_DONE);
        undecided();
        accepted(challenge(ALICE, Bytes.EMPTY, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void market33TheLawAtTheRequestDecidesWhetherItsAnswerHasARoot(int rulesVersion) {
        asked(rulesVersion);
        market.law = market.law.with(Parameter.RULES_VERSION, 7);
        var plain = new MarketCommand.Answer(request, 1, Bytes.EMPTY, Optional.empty(), Optional.empty());
        var rooted = new MarketCommand.Answer(
                request, 1, Bytes.EMPTY, Optional.empty(), Optional.of(new RowRoot(Hash.digest("root"), 1)));
        refused(market.ask(BOB, rulesVersion == 7 ? plain : rooted), Code.INVALID_ARGUMENT);
        accepted(market.ask(BOB, rulesVersion == 7 ? rooted : plain));
    }

    @Test
    void underRulesVersion2TheOnlyChallengeIsUsedUp() {
        answered(2);
        accepted(challenge());
        undecided();
        refused(challenge(), Code.ALREADY_DONE);
    }

    @Test
    void repeatedChallengesRunOneAtATimeAndDoNotProlongTheLiability() {
        answered(3);
        accepted(challenge());
        undecided();
        long end = market.nowMillis + WINDOW + Duration.ofDays(1).toMillis();
        accepted(challenge());
        refused(challenge(), Code.ALREADY_DONE);
        market.deadline();
        undecided();
        assertThat(market.state.providers()).containsKey(BOB.address());

        market.deadline();
        assertThat(market.nowMillis).isEqualTo(end);
        assertThat(market.sent(AccountCommand.Release.class)).hasSize(1);
        assertThat(market.state.providers()).isEmpty();
        refused(challenge(), Code.WRONG_PHASE);
    }

    @Test
    void aTrialThatOutlastsTheLiabilityIsTheLast() {
        answered(3);
        accepted(challenge());
        undecided();
        market.deadline();
        accepted(challenge());
        market.nowMillis += Duration.ofDays(2).toMillis();
        undecided();
        assertThat(market.state.providers()).isEmpty();
    }

    @Test
    void anOutageExtendsTheTimeForAnotherChallenge() {
        answered(3);
        accepted(challenge());
        undecided();
        long outage = Duration.ofDays(2).toMillis();
        market.state = market.rules.extended(market.state, outage);
        market.nowMillis += outage;
        accepted(challenge());
    }

    @Test
    void market28Market31AnOlderMarketKeepsItsPayAndRecordsConvictionsAfterTheEnactment() {
        answered(5);
        market.law = market.law.with(Parameter.RULES_VERSION, 6);
        accepted(challenge());
        var verdict = new ChallengeVerdict(COURT, ChallengeOutcome.FALSE);
        accepted(market.ask(COURT, new MarketCommand.Adjudge(request, Optional.of(verdict))));
        assertThat(market.sent(SolverCommand.class))
                .containsExactly(new SolverCommand.RecordConviction(COURT, request));

        market.deadline();
        assertThat(market.sent(AccountCommand.Pay.class).get(0).payments())
                .containsExactlyInAnyOrder(
                        new Payment(BOB.address(), PRICE), new Payment(ALICE.address(), Amount.ZERO));
    }

    @Test
    void market16OnlyTheNewestDebtsAreKeptAndRefundsAreNoDebts() {
        answered(3);
        var pay = new AccountCommand.Pay(1, List.of(new Payment(BOB.address(), PRICE)));
        market.bounce(account(BOB), pay);
        assertThat(market.state.unpaid()).isEmpty();
        IntStream.range(0, 300).forEach(i -> market.bounce(account(Bench.identity("buyer " + i)), pay));
        market.bounce(account(ALICE), pay);
        market.bounce(account(ALICE), pay);
        assertThat(market.state.unpaid())
                .hasSize(200)
                .endsWith(new MarketDebt(account(ALICE), new Payment(BOB.address(), PRICE.plus(PRICE))));
    }
}
