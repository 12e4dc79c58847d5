package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.DEAR;
import static computer.autonet.protocol.sim.SimulatedMarket.HONEST;
import static computer.autonet.protocol.sim.SimulatedMarket.address;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.internal.ProviderRecords;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.ProviderHistory;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.solver.ProviderRecord;
import computer.autonet.testkit.BlankAnswer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarketSimulationTest {
    private static final byte[] QUESTION = "a question".getBytes(UTF_8);

    private final SimulatedMarket sim = new SimulatedMarket(1, World.Faults.NONE);

    private static void refused(String code, Runnable action) {
        assertThatThrownBy(action::run).hasMessageContaining(code + ":");
    }

    private long submit(int person, MarketCommand command) {
        return sim.market.submit(key(person), command).slot();
    }

    @Test
    void market17OnlyNamedProvidersAreAsked() {
        sim.serve(CHEAP, "0.001", HONEST);
        sim.serve(DEAR, "0.002", HONEST);
        MarketBuyer buyer = sim.buyer("1");
        buyer.restrictTo(Set.of(address(DEAR)));
        assertThat(buyer.ask(QUESTION, 10).provider()).isEqualTo(address(DEAR));
        buyer.restrictTo(Set.of(address(BUYER)));
        refused("NO_PROVIDER", () -> buyer.ask(QUESTION, 10));
    }

    @Test
    void market05Market07AThousandRequestsUseOneLockPayExactlyAndStaySecret(@TempDir Path folder) {
        sim.serve(CHEAP, "0.002", HONEST);
        MarketBuyer buyer = sim.buyer("21");
        Bytes expected = HONEST.answer(Bytes.of(QUESTION), 10, () -> false).bytes();
        for (int i = 0; i < 1_000; i++) {
            assertThat(buyer.ask(QUESTION, 50).output()).isEqualTo(expected);
        }
        assertThat(sim.market.closeTab(key(BUYER), buyer.tab())).hasToString("1");
        sim.finish();

        new MoneyInvariants(sim.workshop.world).assertBounded(sim.market.id(), 200_000, 8);
        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-20");
        assertThat(sim.profit(CHEAP)).isEqualByComparingTo("15.68");
        assertThat(sim.total(SimulatedMarket.BENEFICIARY)).hasToString("3.92");
        assertThat(sim.workshop.logged(sim.workshop.world.account(key(BUYER).identity()), AccountEvent.Locked.class))
                .hasSize(1);
        assertThat(sim.workshop.world.host(sim.market.id()).journal)
                .hasSizeBetween(2_000, 2_050)
                .allSatisfy(entry -> assertThat(entry.bytes().toHex())
                        .doesNotContain(Bytes.of(QUESTION).toHex(), expected.toHex()));
        assertThat(sim.court.verify(folder.resolve("export")).holds()).isTrue();
    }

    @Test
    void market06Market11TheCheaperProviderIsUsedUntilItStopsAndItsMissIsFree() {
        sim.serve(DEAR, "0.003", HONEST);
        InferenceProvider cheap = sim.serve(CHEAP, "0.002", HONEST);
        MarketBuyer buyer = sim.buyer("1");
        assertThat(buyer.ask(QUESTION, 10).provider()).isEqualTo(address(CHEAP));
        cheap.close();
        sim.atFault.add(CHEAP);
        submit(BUYER, sim.ask(buyer.tab(), CHEAP));
        assertThat(buyer.ask(QUESTION, 10).provider()).isEqualTo(address(DEAR));
        assertThat(sim.logged(MarketEvent.Missed.class))
                .as("one charge per absence")
                .map(missed -> missed.charge().toString())
                .containsExactly("0.008", "0");
        sim.finish();

        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-0.05");
        assertThat(sim.profit(CHEAP)).isEqualByComparingTo("0.00768");
    }

    @Test
    void market11AProviderCannotBlameItsDeclineOnTheBudget() {
        sim.serve(CHEAP, "0.002", (request, units, cancelled) -> {
            throw new MarketModel.InvalidRequestException("INSUFFICIENT_FUNDS", "the budget is spent", "lock more");
        });
        MarketBuyer buyer = sim.buyer("1");
        refused("UNAVAILABLE", () -> buyer.ask(QUESTION, 10));
        sim.serve(DEAR, "0.003", HONEST);
        buyer.ask(QUESTION, 10);
        buyer.ask(QUESTION, 10);
        assertThat(sim.provider(CHEAP).history().declined()).isEqualTo(2);
    }

    @Test
    void market13EachTabHasItsOwnCache() {
        List<String> owners = new ArrayList<>();
        sim.serve(CHEAP, "0.002", new MarketModel() {
            @Override
            public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
                throw new IllegalStateException("no buyer was named");
            }

            @Override
            public boolean batches() {
                return true;
            }

            @Override
            public MarketModel forBuyer(String buyer) {
                owners.add(buyer);
                return HONEST;
            }
        });
        MarketBuyer first = sim.buyer("1");
        MarketBuyer second = MarketBuyer.open(sim.market, key(DEAR), Amount.parseTokens("1"));
        List.of(first, second, first).forEach(buyer -> buyer.ask(QUESTION, 10));
        assertThat(owners).hasSize(3);
        assertThat(owners.get(0)).isEqualTo(owners.get(2)).isNotEqualTo(owners.get(1));
    }

    @Test
    void market13ASlowProviderDeclinesInTimeAndIsThenPassedOver() {
        sim.serve(CHEAP, "0.002", HONEST, 100_000);
        MarketBuyer buyer = sim.buyer("1");
        refused("TIMEOUT", () -> buyer.ask(QUESTION, 10));
        sim.serve(DEAR, "0.003", HONEST);
        buyer.ask(QUESTION, 10);
        buyer.ask(QUESTION, 10);
        assertThat(sim.provider(CHEAP).history()).isEqualTo(new ProviderHistory(0, 2, 0, 0));
        refused("INPUT_INVALID", () -> buyer.ask(new byte[0], 1));
        sim.finish();
        assertThat(sim.profit(CHEAP)).isZero();
        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-0.06");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void market08ALiarOrOverchargerIsSlashedEvenAfterLeavingAndTheBuyerIsRefunded(boolean overcharges) {
        InferenceProvider liar = sim.serve(
                CHEAP,
                "0.001",
                (request, units, cancelled) -> new MarketModel.Output(
                        overcharges ? HONEST.answer(request, units, cancelled).bytes() : request,
                        overcharges ? 20 : 10));
        var challenge = sim.challenge(sim.buyer("1").ask(QUESTION, 20).request());
        sim.atFault.add(CHEAP);
        liar.leave();
        refused("NOT_YOURS", () -> sim.file(CHEAP, challenge));
        sim.file(BUYER, challenge);
        refused("ALREADY_DONE", () -> sim.file(BUYER, challenge));
        sim.judge();
        sim.finish();

        ProviderRecord record = sim.market.await(ProviderRecords.read(sim.market.client(), address(CHEAP)));
        assertThat(record.isConvictedBy(sim.court.court)).as("MARKET-31").isTrue();
        assertThat(sim.market.await(ProviderRecords.read(sim.market.client(), address(BUYER))))
                .isEqualTo(ProviderRecord.NONE);
        assertThat(sim.profit(BUYER)).as("half of the slash, less the fees").isEqualByComparingTo("7");
        assertThat(sim.profit(CHEAP))
                .as("the slash and the royalty")
                .isEqualByComparingTo(overcharges ? "-20.00432" : "-20.00216");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void market15JurorsWhoCannotComputeAbstainAndThePaidAnswerIsTriedAgain(boolean lies) {
        InferenceProvider provider = sim.serve(
                CHEAP, "0.001", lies ? (request, units, cancelled) -> new MarketModel.Output(request, 10) : HONEST);
        var challenge = sim.challenge(sim.buyer("0.01").ask(QUESTION, 10).request());
        provider.leave();
        sim.file(BUYER, challenge);
        sim.judge((request, units, cancelled) -> {
            throw new MarketModel.InvalidRequestException("MODEL_UNSUPPORTED", "unknown template filter", "upgrade");
        });
        sim.workshop.until(() -> sim.state().answered().isEmpty());
        refused("NOT_YOURS", () -> sim.file(CHEAP, challenge));
        sim.file(BUYER, challenge);
        sim.judge();
        if (lies) {
            sim.atFault.add(CHEAP);
        }
        sim.finish();

        assertThat(sim.logged(MarketEvent.Adjudged.class))
                .map(adjudged -> adjudged.verdict().outcome())
                .containsExactly(ChallengeOutcome.UNDECIDED, lies ? ChallengeOutcome.FALSE : ChallengeOutcome.STANDS);
        assertThat(sim.profit(CHEAP)).isEqualByComparingTo(lies ? "-20.00216" : "0.00784");
    }

    @Test
    void market08ChallengingATrueAnswerCostsTheFees() {
        sim.serve(CHEAP, "0.002", HONEST);
        MarketBuyer buyer = sim.buyer("1");
        var first = sim.challenge(buyer.ask(QUESTION, 10).request());
        var second = sim.challenge(buyer.ask(QUESTION, 10).request());
        refused(
                "COMMITMENT_MISMATCH",
                () -> sim.file(
                        BUYER,
                        new MarketCommand.ChallengeAnswer(
                                first.request(), second.answerSlot(), first.salt(), 0, Optional.empty())));
        refused(
                "COMMITMENT_MISMATCH",
                () -> sim.file(
                        BUYER,
                        new MarketCommand.ChallengeAnswer(
                                first.request(), first.answerSlot(), second.salt(), 0, Optional.empty())));
        sim.file(BUYER, first);
        sim.judge();
        assertThat(sim.logged(MarketEvent.Adjudged.class).get(0).verdict().outcome())
                .isEqualTo(ChallengeOutcome.STANDS);
        sim.workshop.pass(140_000);
        refused("WRONG_PHASE", () -> sim.file(BUYER, second));
        sim.finish();

        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-3.04");
        assertThat(sim.profit(CHEAP)).isEqualByComparingTo("0.03136");
    }

    @Test
    void market05ARequestWithAFalseSaltHashOrCopiedToAnotherTabIsDeclined() {
        sim.serve(CHEAP, "0.002", HONEST);
        var ask = sim.ask(sim.buyer("1").tab(), CHEAP);
        submit(
                BUYER,
                new MarketCommand.Ask(
                        ask.tab(),
                        ask.provider(),
                        1,
                        ask.price(),
                        10,
                        ask.envelope(),
                        ask.hint(),
                        Hash.digest("other"),
                        ask.input(),
                        Optional.empty(),
                        false));
        submit(
                BUYER,
                new MarketCommand.Ask(
                        sim.buyer("1").tab(),
                        ask.provider(),
                        1,
                        ask.price(),
                        10,
                        ask.envelope(),
                        ask.hint(),
                        ask.saltHash(),
                        ask.input(),
                        Optional.empty(),
                        false));
        sim.finish();
        assertThat(sim.logged(MarketEvent.Declined.class)).hasSize(2);
    }

    @Test
    void market03Market04ATabIsNotOverdrawnAnsweredTwiceOrClosedBeforeItHasPaid() {
        sim.serve(CHEAP, "0.002", HONEST).close();
        long tab = sim.buyer("0.03").tab();
        var ask = sim.ask(tab, CHEAP);
        refused("NOT_YOURS", () -> submit(DEAR, ask));
        long request = submit(BUYER, ask);
        refused("INSUFFICIENT_FUNDS", () -> submit(BUYER, ask));
        submit(
                CHEAP,
                new MarketCommand.Offer(new MarketOffer(
                        Amount.ofTokens(10), 2, 1, sim.provider(CHEAP).offer().key())));
        refused("NO_CAPACITY", () -> submit(BUYER, ask));
        refused("NO_CAPACITY", () -> submit(BUYER, sim.ask(sim.buyer("100").tab(), CHEAP)));
        assertThat(sim.market.closeTab(key(BUYER), tab)).hasToString("0.01");
        refused(
                "STILL_LOCKED",
                () -> sim.court.submit(
                        BUYER,
                        new AccountCommand.Withdraw(
                                Tables.at(sim.state().tabs(), tab).lock())));
        var answer = BlankAnswer.to(sim.state(), request, 10);
        refused("NOT_YOURS", () -> submit(DEAR, answer));
        refused("INVALID_ARGUMENT", () -> submit(CHEAP, BlankAnswer.to(sim.state(), request, 11)));
        submit(CHEAP, answer);
        refused("ALREADY_DONE", () -> submit(CHEAP, answer));
        sim.finish();
        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-0.02");
    }

    @Test
    void market02Market03StakesAndMandatesAreEnforced() {
        sim.serve(CHEAP, "0.002", HONEST);
        ProcessId id = sim.market.id();
        refused(
                "STAKE_TOO_LOW",
                () -> sim.market.lock(
                        key(DEAR),
                        address(DEAR),
                        MarketCommand.Join.lock(
                                id, Amount.ofTokens(99), sim.provider(CHEAP).offer())));
        long now = sim.workshop.world.nowMillis();
        Amount cap = Amount.parseTokens("0.03");
        refused(
                "WRONG_PHASE",
                () -> sim.market.lock(
                        key(BUYER),
                        address(BUYER),
                        MarketCommand.OpenTab.lock(
                                id,
                                cap,
                                address(BUYER),
                                now - Duration.ofDays(30).minusMinutes(5).toMillis())));
        sim.court.submit(
                BUYER,
                new AccountCommand.GrantMandate(
                        new Mandate(
                                key(DEAR).identity(),
                                List.of(Right.LOCK),
                                Optional.of(id.hash()),
                                cap,
                                0,
                                Long.MAX_VALUE,
                                0,
                                Asset.ATN),
                        0));
        var lock = new AccountCommand.LockUnder(1, MarketCommand.OpenTab.lock(id, cap, address(DEAR), now));
        var agent = new MarketBuyer(sim.market, key(DEAR), sim.market.lock(key(DEAR), address(BUYER), lock));
        agent.ask(QUESTION, 10);
        refused("INSUFFICIENT_FUNDS", () -> agent.ask(QUESTION, 10));
        refused("BEYOND_MANDATE", () -> sim.market.lock(key(DEAR), address(BUYER), lock));
        agent.close();
        var forged = new MarketCommand.Buy(
                id,
                "",
                "",
                Bytes.EMPTY,
                new ProgramRequest.Purchased(Hash.digest("program"), id.hash(), List.of(), Bytes.EMPTY),
                Optional.empty());
        refused(
                "INVALID_ARGUMENT",
                () -> sim.court.submit(
                        DEAR, new AccountCommand.Transfer(id.hash(), cap, Asset.ATN, Optional.of(forged))));
        sim.finish();
        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-0.02");
        assertThat(sim.profit(DEAR)).isZero();
    }

    @Test
    void market07CrashesOfProviderAndHostsPayEachAnswerOnce() {
        sim.serve(CHEAP, "0.002", HONEST);
        sim.atFault.add(CHEAP);
        long tab = sim.buyer("1.2").tab();
        World world = sim.workshop.world;
        world.disturb(new World.Faults(5, 5, 10, 10, 5));
        for (int i = 0; i < 60; i++) {
            submit(BUYER, sim.ask(tab, CHEAP));
            sim.workshop.pass(world.random.nextLong(200));
            sim.workshop.machine(CHEAP).crash(100);
            sim.workshop.pass(200);
            InferenceProvider restarted = sim.serve(CHEAP, "0.002", HONEST);
            sim.workshop.until(() -> sim.state().pending().isEmpty());
            restarted.refresh();
        }
        sim.finish();

        List<MarketEvent.Answered> answers = sim.logged(MarketEvent.Answered.class);
        assertThat(answers)
                .hasSizeGreaterThan(40)
                .map(MarketEvent.Answered::request)
                .doesNotHaveDuplicates();
        assertThat(world.host(sim.market.id()).incarnation()).isGreaterThan(5);
        assertThat(sim.profit(BUYER)).isEqualByComparingTo(BigDecimal.valueOf(-2L * answers.size(), 2));
        assertThat(sim.total(SimulatedMarket.BENEFICIARY))
                .isEqualTo(Amount.parseTokens("0.00392").share(answers.size(), 1));
    }
}
