package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedMarket.ANSWER_MILLIS;
import static computer.autonet.protocol.sim.ScriptedMarket.HOUR;
import static computer.autonet.protocol.sim.ScriptedNetwork.FUNDS;
import static computer.autonet.protocol.sim.ScriptedNetwork.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.ProviderStatus;
import computer.autonet.protocol.solver.ProviderRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fines, fees and records in markets of rules version 6, with honest parties and with parties that look for a gain. */
class MarketEconomyTest {
    private static final int OWNER = 0;
    private static final int BUYER = 1;
    private static final int PROVIDER = 2;
    private static final int RIVAL = 3;
    private static final int SELF_DEALER = 4;
    private static final int SILENT = 5;
    private static final Amount PRICE = Amount.parseTokens("0.001");
    private static final long MONTH = 30 * 24 * HOUR;

    private ScriptedNetwork network = new ScriptedNetwork(1, 6);
    private ScriptedMarket market = ScriptedMarket.create(network, 0);

    private long open(long seed, int rulesVersion, long royalty) {
        network = new ScriptedNetwork(seed, rulesVersion);
        market = ScriptedMarket.create(network, royalty);
        return open();
    }

    private long open() {
        market.join(PROVIDER, PRICE);
        return market.openTab(BUYER, Amount.ofTokens(500), MONTH);
    }

    private List<String> fines() {
        return market.misses().stream().map(miss -> miss.charge().toString()).toList();
    }

    private Amount collected() {
        return market.total(NetworkFee.collector(network.world.genesis));
    }

    private void miss(long tab, int units) {
        market.ask(tab, PROVIDER, units);
        market.sleep();
        market.offerAgain(PROVIDER);
    }

    @Test
    void market28Market31TheFeeComesOutOfPayAndRoyaltyAndLengthensOnlyTheProvidersRecords() {
        long tab = open(1, 6, 200_000);
        market.join(RIVAL, PRICE);
        market.sell(tab, PROVIDER, 10_000);
        market.sell(tab, RIVAL, 5_000);
        market.finish();

        assertThat(IntStream.of(OWNER, BUYER, PROVIDER, RIVAL).mapToObj(network::total))
                .map(Amount::toString)
                .containsExactly("1002.94", "985", "1007.84", "1003.92");
        assertThat(collected()).hasToString("0.3");
        assertThat(IntStream.of(OWNER, PROVIDER, RIVAL).mapToObj(market::record))
                .map(record -> record.fees().toString())
                .containsExactly("0", "0.16", "0.08");
    }

    @Test
    void solv06ARecordGrowsAcrossMarketsAndOutlastsTheStake() {
        market.sell(open(), PROVIDER, 1_000);
        market.finish();
        market = ScriptedMarket.create(network, 0);
        market.sell(open(), PROVIDER, 2_000);
        market.finish();
        assertThat(market.record(PROVIDER).fees()).hasToString("0.06");
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource({
        "20000, 4, 0.04, ten times the piece",
        "20000, 1000, 2, one percent of the stake",
        "10, 90000, 0.005, half of the pay; a rival's huge request takes no more"
    })
    void market29AFineIsTheLeastOfThreeLimits(int sold, int missed, String fine, String limit) {
        long tab = open();
        market.sell(tab, PROVIDER, sold);
        miss(tab, missed);
        market.finish();
        assertThat(fines()).as(limit).containsExactly(fine);
        assertThat(market.total(network.world.genesis.treasury().address())).hasToString(fine);
        assertThat(network.total(BUYER)).isEqualTo(FUNDS.minus(PRICE.share(sold, 1)));
    }

    @Test
    void market29RepeatedSleepsUseUpTheLimit() {
        long tab = open();
        miss(tab, 4);
        market.sell(tab, PROVIDER, 100);
        IntStream.range(0, 3).forEach(night -> miss(tab, 4));
        assertThat(fines()).containsExactly("0", "0.04", "0.01", "0");
    }

    @Test
    void market28AMarketOfVersion5FinesAsBeforeAndKeepsNoFeeOrRecord() {
        long tab = open(1, 5, 0);
        market.sell(tab, PROVIDER, 1_000);
        market.ask(tab, PROVIDER, 4);
        market.outage(HOUR);
        market.sleep();
        market.finish();
        assertThat(network.total(PROVIDER)).hasToString("999");
        assertThat(market.record(PROVIDER)).isEqualTo(ProviderRecord.NONE);
    }

    @Test
    void market30AnOutageExcusesWhatWasPendingEvenIfTheProviderAnswersAPartOfIt() {
        long tab = open();
        market.sell(tab, PROVIDER, 20_000);
        long first = market.ask(tab, PROVIDER, 4);
        market.ask(tab, PROVIDER, 4);
        market.outage(2 * ANSWER_MILLIS);
        market.answer(PROVIDER, first);
        market.sleep();

        var position =
                Tables.at(market.state().providers(), PEOPLE.get(PROVIDER).address());
        assertThat(fines()).containsExactly("0");
        assertThat(position.history().missed()).isZero();
        assertThat(position.status()).isEqualTo(ProviderStatus.AWAY);
    }

    @Test
    void market30AnOutageExcusesOneAbsenceAndNoneAfterTheProviderWasBack() {
        long tab = open();
        market.sell(tab, PROVIDER, 20_000);
        market.outage(HOUR);
        miss(tab, 4);
        miss(tab, 4);
        market.sell(tab, PROVIDER, 1);
        market.outage(HOUR);
        market.sell(tab, PROVIDER, 1);
        miss(tab, 4);
        assertThat(fines()).containsExactly("0", "0.04", "0.04");
    }

    @Test
    void market31AFeeThatWasNeverPaidAddsNothingToARecord() {
        market.join(SELF_DEALER, PRICE);
        long tab = market.openTab(SELF_DEALER, Amount.ofTokens(90), HOUR);
        long request = market.ask(tab, SELF_DEALER, 90_000);
        market.stopHost(2 * HOUR);
        market.withdraw(tab);
        network.restart(market.id());
        market.answer(SELF_DEALER, request);
        network.pass(HOUR);

        assertThat(market.state().answered()).isEmpty();
        assertThat(network.total(SELF_DEALER)).isEqualTo(FUNDS);
        assertThat(market.record(SELF_DEALER)).isEqualTo(ProviderRecord.NONE);
    }

    @Test
    void solv06AnswersTooCheapForAFeeGiveNoRecord() {
        market.join(SELF_DEALER, Amount.parseTokens("0.000000000000000001"));
        long tab = market.openTab(SELF_DEALER, Amount.ofTokens(1), MONTH);
        for (int i = 0; i < 10; i++) {
            market.sell(tab, SELF_DEALER, 49);
            network.pass(3 * ANSWER_MILLIS);
        }
        assertThat(market.record(SELF_DEALER)).isEqualTo(ProviderRecord.NONE);
    }

    /** Two honest providers miss a third of their requests. One party buys only from itself, and one answers nobody but itself. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void market29Market31SleepersGainAndSilenceAndSelfDealingDoNot(long seed) {
        var random = new SplittableRandom(seed);
        long tab = open(seed, 6, random.nextInt(3) * 250_000L);
        Map<Integer, Long> ownTabs = new HashMap<>();
        market.join(RIVAL, PRICE);
        for (int cheat : List.of(SELF_DEALER, SILENT)) {
            market.join(cheat, PRICE);
            ownTabs.put(cheat, market.openTab(cheat, Amount.ofTokens(200), MONTH));
        }
        Map<Long, Amount> mostFine = new HashMap<>();
        for (int turn = 0; turn < 80; turn++) {
            int provider = random.nextInt(PROVIDER, SILENT + 1);
            int units = 1 << random.nextInt(12);
            boolean own = provider == SELF_DEALER || (provider == SILENT && random.nextBoolean());
            long request = market.ask(own ? Tables.at(ownTabs, provider) : tab, provider, units);
            boolean outage = random.nextInt(8) == 0;
            if (outage) {
                market.outage(random.nextLong(2 * ANSWER_MILLIS, HOUR));
            }
            mostFine.put(request, outage ? Amount.ZERO : PRICE.share(10L * units, 1));
            if (own || (provider != SILENT && random.nextInt(3) > 0)) {
                market.answer(provider, request);
            } else {
                market.sleep();
                market.offerAgain(provider);
            }
        }
        market.finish();

        assertThat(market.misses())
                .anyMatch(miss -> !miss.charge().isZero())
                .allSatisfy(miss -> assertThat(miss.charge()).isLessThanOrEqualTo(mostFine.get(miss.request())));
        assertThat(List.of(PROVIDER, RIVAL))
                .allSatisfy(honest -> assertThat(network.total(honest)).isGreaterThan(FUNDS));
        for (int cheat : ownTabs.keySet()) {
            assertThat(market.record(cheat).fees())
                    .as("a record costs at least its length")
                    .isGreaterThan(Amount.ZERO)
                    .isLessThanOrEqualTo(FUNDS.minus(network.total(cheat)));
        }
        Amount fined = market.misses().stream().map(MarketEvent.Missed::charge).reduce(Amount.ZERO, Amount::plus);
        assertThat(IntStream.range(0, PEOPLE.size())
                        .mapToObj(network::total)
                        .reduce(collected().plus(fined), Amount::plus))
                .isEqualTo(FUNDS.share(PEOPLE.size(), 1));
    }
}
