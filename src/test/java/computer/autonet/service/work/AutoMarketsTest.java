package computer.autonet.service.work;

import static computer.autonet.service.work.SellingNetwork.BUYER;
import static computer.autonet.service.work.SellingNetwork.HONEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.work.SellingNetwork.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoMarketsTest {
    private static final byte[] ROW = {1};
    private static final MarketModel LIAR = (request, units, cancelled) -> new MarketModel.Output(request, units);

    private final SellingNetwork net = new SellingNetwork();

    private static MarketBuyer fund(MarketClient market, String budget) {
        return MarketBuyer.open(market, BUYER, Amount.parseTokens(budget));
    }

    private void challenge(MarketClient market, MarketBuyer buyer, Machine accused) {
        buyer.restrictTo(Set.of(accused.address()));
        long request = buyer.ask(ROW, 1).request();
        new ChallengeFiler(net.client, BUYER)
                .file(
                        net.court,
                        market.id(),
                        LoggedRequest.read(market, request).challenge(market, BUYER));
    }

    @Test
    void sell10Market38ASellerRaisesItsStakeWithinItsLimitAndGetsAllOfItBack() {
        SellingNetwork.Machine limited = net.worker(1, "320", HONEST);
        MarketClient market = net.market();
        MarketBuyer buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(200));
        net.run(20);
        Supplier<Amount> stake =
                () -> Tables.at(market.state().providers(), limited.address()).stake();
        buyer.ask(new byte[1], 3_000_000);
        net.run(20);
        assertThat(stake.get()).as("with room to spare").isEqualTo(Amount.ofTokens(100));

        for (int piece = 0; piece < 5; piece++) {
            buyer.ask(new byte[1], 1_000_000);
            net.run(20);
        }
        assertThat(stake.get()).isGreaterThan(Amount.ofTokens(160));
        assertThat(limited.account().total().minus(limited.account().balance()))
                .as("training keeps 100 ATN of the limit")
                .isLessThanOrEqualTo(Amount.ofTokens(220));
        assertThat(limited.printed.toString()).contains("added 50 ATN to the stake", "the stake limits sales");

        buyer.close();
        net.run(60);
        net.network.elapse(1_000_000);
        assertThat(limited.account().locks().values()).noneMatch(StakeBudget::isProviderStake);
    }

    @Test
    void sell05AWorkerServesAJobAndGetsEveryStakeBack() {
        Machine worker = net.worker(1, "", HONEST);
        MarketClient market = net.market();
        net.run(4);
        assertThat(worker.account().locks()).isEmpty();

        try (MarketBuyer buyer = fund(market, "100")) {
            net.run(2);
            // A sixteenth of 20,000 replies with 2,000 tokens each, all unsettled at once.
            assertThat(buyer.ask(ROW, 2_500_000).cost()).isEqualTo(Amount.ofTokens(25));
        }
        net.run(50);
        assertThat(worker.serves(market)).isFalse();

        worker.jury.resign();
        net.network.elapse(market.terms().lockMillis());
        assertThat(worker.account().balance()).isEqualTo(Amount.parseTokens("624.5"));
    }

    @Test
    void sell06Court11ANodeAndTwoWorkersConvictOnlyTheLiarWhichStopsSelling() {
        Machine node = net.node();
        Machine honest = net.worker(1, "", HONEST);
        Machine liar = net.worker(2, "", LIAR);
        MarketClient market = net.market();
        MarketBuyer buyer = fund(market, "1");
        net.run(4);

        challenge(market, buyer, liar);
        challenge(market, buyer, honest);
        net.run(60);

        MarketState state = market.state();
        assertThat(state.trials()).as("%s", node.printed).isEmpty();
        assertThat(Tables.at(state.providers(), liar.address()).stake()).isLessThan(Amount.ofTokens(91));
        assertThat(Tables.at(state.providers(), honest.address()).stake()).isEqualTo(Amount.ofTokens(100));
        assertThat(node.loads).as("one computation for each trial").isEqualTo(2);
        MarketClient next = net.market();
        fund(next, "1");
        net.run(4);
        assertThat(next.state().providers()).containsOnlyKeys(honest.address());
    }

    @Test
    void court11AJurorThatCannotComputeLosesNoBond() {
        net.node();
        Machine unable = net.worker(1, "", (request, units, cancelled) -> {
            throw new MarketModel.InvalidRequestException("MODEL_UNSUPPORTED", "too new", "upgrade");
        });
        Machine liar = net.worker(2, "", LIAR);
        MarketClient market = net.market();
        MarketBuyer buyer = fund(market, "1");
        net.run(4);
        for (int trial = 0; trial < 4; trial++) {
            challenge(market, buyer, liar);
        }
        net.run(60);

        assertThat(market.state().trials()).isEmpty();
        assertThat(unable.printed.toString()).contains("voted");
        assertThat(unable.account().total()).isEqualTo(Amount.ofTokens(600));
    }

    @Test
    void sell05DeclinedRequestsDoNotHoldAWorker() {
        Machine worker = net.worker(1, "", (request, units, cancelled) -> {
            throw new CancellationException();
        });
        MarketClient market = net.market();
        MarketBuyer buyer = fund(market, "1");
        for (int request = 0; request < 3; request++) {
            net.run(180);
            assertThatThrownBy(() -> buyer.ask(ROW, 1)).hasMessageContaining("UNAVAILABLE");
        }
        net.run(90);

        assertThat(worker.serves(market)).isFalse();
    }

    @Test
    void sell04AModelKeepsItsMemoryUntilItIsClosedAndAJurorAsksForRoom() {
        List<Runnable> closing = new ArrayList<>();
        var pool = new ModelPool((definition, parameters, blobs) -> HONEST, 130L << 20, closing::add);
        MarketClient other = net.market();
        var challenge = new MarketCommand.ChallengeAnswer(1, 2, Bytes.EMPTY, 0, Optional.empty());
        pool.open(net.market()).close();

        assertThatThrownBy(() -> pool.examiner(net.client, KernelNetwork.key("juror"), Duration.ofMinutes(1))
                        .examine(other.id(), challenge))
                .hasMessageStartingWith("FULL");
        assertThat(pool.takeJurorsRequest()).isTrue();
        closing.forEach(Runnable::run);
        assertThat(pool.open(other).models()).isNotNull();
    }

    @Test
    void sell06WorkersAloneSayThatTheCourtCannotRule() {
        Machine worker = net.worker(1, "", HONEST);
        MarketClient market = net.market();
        MarketBuyer buyer = fund(market, "1");
        net.run(4);
        challenge(market, buyer, worker);
        net.run(6);

        assertThat(worker.printed.toString())
                .containsOnlyOnce("cannot rule")
                .contains("until the network has 2 validators");
    }

    @Test
    void sell05ARestartResumesARunningJobAndLeavesAFinishedOne() {
        Machine worker = net.worker(1, "", HONEST);
        MarketClient running = net.market();
        MarketClient finished = net.market();
        MarketBuyer buyer = fund(running, "1");
        MarketBuyer gone = fund(finished, "1");
        net.run(4);
        assertThat(worker.account().locks()).hasSize(3);
        worker.kill();
        gone.close();

        net.worker(1, "", HONEST);
        net.run(4);

        assertThat(buyer.ask(ROW, 1).provider()).isEqualTo(worker.address());
        assertThat(worker.account().locks().values())
                .map(lock -> lock.holder())
                .containsExactlyInAnyOrder(running.id(), net.court);
    }

    @Test
    void sell05IdleTabsYieldToAJobAndAreServedAgainOnlyWithANewTab() {
        Machine worker = net.worker(1, "", HONEST);
        List<MarketClient> idle = List.of(net.market(), net.market());
        idle.forEach(market -> fund(market, "1000"));
        net.run(4);
        MarketClient job = net.market();
        fund(job, "1");
        net.run(90);
        assertThat(worker.serves(job)).isTrue();

        net.run(640);
        assertThat(worker.account().locks().values())
                .allMatch(lock -> lock.holder().equals(net.court));

        fund(idle.get(0), "1");
        net.run(12);
        assertThat(idle).map(worker::serves).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 0, 0, 60, 600, 1, ''",
        "false, 0, 0, 1, 600, 1, answer time",
        "false, 0, 0, 60, 86400, 1, challenge window",
        "false, 0, 500, 60, 600, 1, a stake above",
        "false, 999999, 0, 60, 600, 1, royalty",
        "false, 0, 0, 60, 600, 0.0001, budget is too small"
    })
    void sell01Sell02HostileTermsGetNeitherStakeNorMemory(
            boolean otherCourt,
            long royalty,
            long stake,
            long answerSeconds,
            long windowSeconds,
            String budget,
            String reason) {
        Machine worker = net.worker(1, "", HONEST);
        ProcessId court = otherCourt ? NetworkCourt.id(Hash.digest("other")) : net.court;
        MarketClient market = MarketClient.create(
                net.client,
                BUYER,
                new MarketTerms(
                        MarketTerms.NO_PROJECT,
                        court,
                        royalty,
                        BUYER.identity().address(),
                        Optional.empty(),
                        Amount.ofTokens(stake),
                        1_000 * answerSeconds,
                        1_000 * windowSeconds,
                        Optional.of(net.function(Map.of())),
                        true,
                        List.of(),
                        Optional.empty()));
        fund(market, budget);
        net.run(4);

        assertThat(worker.account().locks()).isEmpty();
        assertThat(worker.loads).isZero();
        assertThat(worker.printed.toString()).contains(reason);
    }

    @Test
    void sell04HugeAndBrokenFunctionsAreSkippedAndBlockNoOther() {
        Machine worker = net.worker(1, "", HONEST);
        List<MarketClient> bad = Stream.of(
                        net.function(Map.of("huge", new BlobRef(BlobId.of(ROW), 200 << 20))),
                        net.function(Map.of("missing", BlobRef.of(ROW))),
                        net.described(new byte[] {2}))
                .map(net::market)
                .toList();
        bad.forEach(market -> fund(market, "100"));
        MarketClient good = net.market();
        fund(good, "1");
        net.run(4);

        assertThat(worker.serves(good)).isTrue();
        assertThat(bad).noneMatch(worker::serves);
        assertThat(worker.loads).as("the missing and the good one").isEqualTo(2);
        assertThat(worker.printed.toString()).contains("TOO_LARGE", "MODEL_UNSUPPORTED");
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "199, 0", "250, 1", "400, 2"})
    void sell03SalesLeaveTheStakeForOneProjectWithinTheLimit(int limit, int served) {
        Machine worker = net.worker(1, Integer.toString(limit), HONEST);
        List<MarketClient> markets = List.of(net.market(), net.market());
        markets.forEach(market -> fund(market, "1"));
        net.run(4);

        assertThat(markets).filteredOn(worker::serves).hasSize(served);
        Identity me = new Identity(worker.address());
        Predicate<Amount> granted = stake -> worker.stakes
                .budget()
                .grant(
                        MarketTerms.NO_PROJECT,
                        new MemberKey(Role.SOLVER, me),
                        stake,
                        Map.of(me, worker.account()),
                        KnownVersions.latest());
        Amount staked = worker.account().total().minus(worker.account().balance());
        assertThat(granted)
                .accepts(Amount.ofTokens(100))
                .rejects(Amount.ofTokens(limit + 1).minus(staked));
    }

    @Test
    void anIdleNodeAsksOneQuestionInEachTurn() {
        Machine node = net.node();
        net.run(10);
        node.calls = 0;
        net.run(100);

        assertThat(node.calls).isEqualTo(50);
    }

    @Test
    void court11ANetworkThatBeganEarlierHasNoCourtOfItsOwn() {
        var law = new TreeMap<>(LawCodec.toText(KnownVersions.latest()));
        law.put("rules-version", "4");
        var genesis = new Genesis(
                "old", LawCodec.fromText(law), 1, Tables.empty(), Tables.empty(), BUYER.identity(), List.of());

        assertThat(new CourtRules().initial(NetworkCourt.id(genesis.networkId()), genesis))
                .isEqualTo(new CourtState.Unfounded());
    }
}
