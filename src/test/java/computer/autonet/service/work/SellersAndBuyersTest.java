package computer.autonet.service.work;

import static computer.autonet.service.work.SellingNetwork.BUYER;
import static computer.autonet.service.work.SellingNetwork.HONEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Tables;
import computer.autonet.cli.account.ReputationReport;
import computer.autonet.cli.market.MarketReport;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.ProviderQuote;
import computer.autonet.engine.batch.TabMarket;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.ReferenceSpeed;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketEconomy;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.service.work.SellingNetwork.Machine;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.testkit.SizedModels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What automatic sellers ask, and how buyers choose among them, on virtual time. */
class SellersAndBuyersTest {
    private static final byte[] ROW = {1};

    private SellingNetwork net = new SellingNetwork();

    private static MarketBuyer fund(MarketClient market) {
        return MarketBuyer.open(market, BUYER, Amount.ofTokens(1));
    }

    private SoldFunction bertBase() {
        return net.described(SizedModels.encoder(12, 768).toBytes());
    }

    private static String price(MarketClient market, Machine seller) {
        return Tables.at(market.state().providers(), seller.address())
                .offer()
                .price()
                .toString();
    }

    /** What {@code account show} adds. */
    private Report shown(Machine seller) {
        var session = new Session(
                net.network.gateway(),
                new HostPort("127.0.0.1", 1),
                Duration.ofMinutes(1),
                net.network.clock,
                () -> {});
        var report = new Report();
        ReputationReport.addTo(report, session, seller.address());
        return report;
    }

    private TabMarket job(MarketClient market) {
        var policy = new BatchPolicy(
                Amount.ofTokens(1),
                Optional.empty(),
                BatchPolicy.Market.FUNCTION,
                Optional.empty(),
                OptionalLong.empty(),
                false,
                10_000,
                0);
        return new TabMarket(market, BUYER, fund(market).tab(), SoldFunction.ROUND, Set.of(), policy, line -> {});
    }

    @Test
    void sell07TheDefaultPriceFollowsTheModelAndAChosenOneDoesNot() {
        Machine usual = net.worker(1, "", HONEST);
        Machine fixed = net.workerAt(2, "0.00001");
        MarketClient market = net.market(bertBase());
        // Enough for 100 rows only at the base price.
        MarketBuyer.open(market, BUYER, Amount.parseTokens("0.001"));
        net.run(4);

        assertThat(price(market, usual)).isEqualTo("0.000079");
        assertThat(price(market, fixed)).isEqualTo("0.00001");
    }

    @Test
    void sell07Market21AfterTheEnactmentNewJobsGetANewMarketAndTheOldOneKeepsItsPrice() {
        net = SellingNetwork.atVersion5();
        Machine worker = net.worker(1, "", HONEST);
        SoldFunction function = bertBase();
        var directory = new MarketDirectory(net.client, net.court);
        Hash founder = BUYER.identity().address();
        MarketClient old = net.market(function);
        MarketBuyer running = fund(old);
        net.run(4);
        assertThat(running.ask(ROW, 1).cost()).hasToString("0.00001");
        assertThat(directory.matching(directory.defaultTerms(function, founder)))
                .hasSize(1);

        net.enactVersion6();

        assertThat(directory.matching(directory.defaultTerms(function, founder)))
                .isEmpty();
        MarketClient fresh = net.market(function);
        MarketBuyer next = fund(fresh);
        MarketBuyer resumed = fund(old);
        net.run(14);
        assertThat(directory.matching(directory.defaultTerms(function, founder)))
                .map(listed -> listed.market().id())
                .containsExactly(fresh.id());
        assertThat(next.ask(ROW, 1).cost()).hasToString("0.000079");
        assertThat(resumed.ask(ROW, 1).cost()).hasToString("0.00001");
        assertThat(worker.serves(old)).isTrue();
    }

    @Test
    void sell07Market28AStoredDiscountChangesNoPriceAndItsMarketGetsNoNewJobs() {
        net.worker(1, "", HONEST);
        var directory = new MarketDirectory(net.client, net.court);
        MarketTerms usual = directory.defaultTerms(bertBase(), BUYER.identity().address());
        var discounted = new MarketTerms(
                usual.project(),
                usual.court(),
                usual.royalty(),
                usual.beneficiary(),
                usual.chain(),
                usual.minStake(),
                usual.answerMillis(),
                usual.windowMillis(),
                usual.function(),
                usual.blobPayloads(),
                usual.members(),
                Optional.of(new MarketEconomy(usual.networkFee().millionths(), true)));

        MarketClient market = MarketClient.create(net.client, BUYER, discounted);
        MarketBuyer buyer = fund(market);
        net.run(4);

        assertThat(market.terms()).isEqualTo(discounted);
        assertThat(buyer.ask(ROW, 1).cost()).hasToString("0.000079");
        assertThat(directory.matching(usual)).isEmpty();
    }

    @Test
    void batch02ABuyerLearnsThatTheSellersServeOtherJobs() {
        Machine worker = net.worker(1, "", HONEST);
        fund(net.market());
        fund(net.market());
        net.run(4);
        MarketClient third = net.market();

        try (TabMarket job = job(third)) {
            assertThat(job.quotes().busySellers())
                    .as("a free seller may still join")
                    .isZero();
            net.run(12);
            assertThat(job.quotes().busySellers()).isOne();

            net.run(120);
            assertThat(worker.serves(third)).isTrue();
            assertThat(job.quotes().busySellers()).isZero();
        }
    }

    @Test
    void market11AConvictionInOneMarketExcludesAProviderInAnotherUnlessItIsNamed() {
        net.node();
        Machine liar = net.worker(2, "", (request, units, cancelled) -> new MarketModel.Output(request, units));
        Machine honest = net.workerAt(1, "0.000015");
        MarketClient first = net.market();
        MarketBuyer cheated = fund(first);
        net.run(4);
        long request = cheated.ask(ROW, 1).request();
        new ChallengeFiler(net.client, BUYER)
                .file(net.court, first.id(), LoggedRequest.read(first, request).challenge(first, BUYER));
        net.run(60);
        cheated.close();
        liar.kill();

        Machine restarted = net.worker(2, "", HONEST);
        MarketClient second = net.market();
        try (TabMarket job = job(second)) {
            net.run(14);

            assertThat(second.offers().get(0).getKey()).as("the cheapest").isEqualTo(restarted.address());
            assertThat(fund(second).ask(ROW, 1).provider()).isEqualTo(honest.address());
            assertThat(job.quotes().providers())
                    .filteredOn(ProviderQuote::convicted)
                    .map(ProviderQuote::provider)
                    .containsExactly(restarted.address());
            assertThat(MarketReport.offers(second).json()).containsOnlyOnce("\"avoided\":true");
            assertThat(shown(restarted).json())
                    .contains(net.court.toString(), first.id().toString(), "\"count\":1");
            assertThat(shown(honest).has("provider record")).isFalse();

            MarketBuyer thrifty = fund(second);
            assertThatThrownBy(() -> thrifty.ask(ROW, 1, 0, Optional.of(SellerPolicy.BASE_PRICE)))
                    .hasMessageContainingAll("NO_PROVIDER", "convicted", "--provider");
            thrifty.restrictTo(Set.of(restarted.address()));
            assertThat(thrifty.ask(ROW, 1).provider()).isEqualTo(restarted.address());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void market11TheLongerRecordBreaksATieInPrice(int veteran) {
        List<Machine> workers = List.of(net.worker(1, "", HONEST), net.worker(2, "", HONEST));
        Hash address = workers.get(veteran).address();
        MarketClient first = net.market();
        try (MarketBuyer earlier = fund(first)) {
            net.run(4);
            earlier.restrictTo(Set.of(address));
            earlier.ask(ROW, 1_000);
        }
        net.run(50);
        net.network.elapse(first.terms().lockMillis());

        MarketClient second = net.market();
        MarketBuyer buyer = fund(second);
        net.run(14);

        assertThat(second.offers()).hasSize(2);
        assertThat(buyer.ask(ROW, 1).provider()).isEqualTo(address);
        assertThat(MarketReport.offers(second).json()).containsOnlyOnce("\"record\":\"0.0002\"");
        Report account = shown(workers.get(veteran));
        assertThat(account.json()).contains("\"0.0002\"");
        assertThat(account.text()).contains("0.0002 ATN in fees");
    }

    @Test
    void sell08HourlyPayIsTheMachinesSpeedAtItsPriceLessTheFee() {
        var usual = AutoMarkets.policy(Optional.of(net.court), "auto").orElseThrow();
        var dear = AutoMarkets.policy(Optional.of(net.court), "0.001").orElseThrow();

        assertThat(HourlyPay.of(100, usual, KnownVersions.latest()).pay()).hasToString("3.528");
        assertThat(HourlyPay.of(100, dear, Law.FIRST).pay()).hasToString("360");
        assertThat(ReferenceSpeed.rowsPerSecond(ModelLoader.cpu(1), Duration.ZERO))
                .isPositive()
                .isFinite();
        assertThat(ReferenceSpeed.tokensPerSecond(ModelLoader.cpu(1), Duration.ZERO))
                .isPositive()
                .isFinite();
    }
}
