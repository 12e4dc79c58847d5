package computer.autonet.service.batch;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowIdentity;
import computer.autonet.engine.batch.RowPlan;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.VirtualNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which kept answers a purchase may reuse, on virtual time. */
class BoughtAnswersTest {
    private static final SigningKey BUYER = LocalMarket.key("buyer");
    private static final SigningKey RIVAL = LocalMarket.key("rival");
    private static final SigningKey SELLER = LocalMarket.key("seller");
    private static final List<SigningKey> JURORS =
            Stream.of("a", "b", "c").<SigningKey>map(LocalMarket::key).toList();
    private static final Amount STAKE = Amount.ofTokens(200);
    private static final MarketModel ECHO = (request, units, cancelled) -> new MarketModel.Output(request, units);
    private static final MarketModel LIE =
            (request, units, cancelled) -> new MarketModel.Output(PieceRows.text("no"), units);
    private static final SoldWork WORK = SoldWork.function(
            new LocalFunction(
                    new MarketFunction.Model(new ModelManifest(
                            "echo",
                            new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2)),
                            Map.of(),
                            Map.of(),
                            Map.of(),
                            1,
                            1)),
                    BlobSource.of(List.of())),
            ModelFormats.embeddings(),
            () -> ECHO);

    @TempDir
    Path folder;

    private final VirtualNetwork network = new VirtualNetwork(genesis());
    private final NetworkClient client = network.client();
    private final ProcessId court = NetworkCourt.of(genesis()).orElseThrow();
    private final Session session = new Session(
            network.gateway(), new HostPort("127.0.0.1", 1), Duration.ofMinutes(1), network.clock, () -> {});

    private Optional<String> named = Optional.empty();
    private SoldWork work = WORK;

    private static Genesis genesis() {
        SortedMap<Identity, Amount> funds = new TreeMap<>();
        Stream.concat(Stream.of(BUYER, RIVAL, SELLER), JURORS.stream())
                .forEach(key -> funds.put(key.identity(), Amount.ofTokens(20_000)));
        return new Genesis(
                "answers",
                KnownVersions.latest(),
                10_080,
                funds,
                Tables.empty(),
                LocalMarket.key("treasury").identity(),
                List.of());
    }

    private JobMarkets markets(long share, Set<Hash> providers) {
        var order = new BatchOrder(
                BatchOrder.Payer.of(BUYER),
                Optional.of(STAKE),
                Optional.empty(),
                providers,
                OptionalLong.of(share),
                named,
                Optional.empty(),
                false,
                10_000,
                Optional.of(folder),
                BatchOrder.Consent.DEFAULT);
        return new JobMarkets(session, order, work);
    }

    /** Whether a job finds the answer to its one row. If not, it buys that from the seller. */
    private boolean reuses(long share, Set<Hash> providers) {
        JobMarkets markets = markets(share, providers);
        var purchase = new BatchPurchase(session, markets.order(), CacheSettings.DEFAULTS.limitedTo(1), line -> {});
        try (var rows = new RowSpool();
                AnswerCache cache =
                        BoughtAnswers.open(purchase, markets, Optional.of(RowIdentity.of(Hash.digest("echo"))))) {
            rows.add(new BatchRow(PieceRows.text("row"), 1, 0, Bytes.EMPTY));
            try (var plan = new RowPlan(rows, cache)) {
                if (plan.reused() == 0) {
                    cache.add(
                            new AnswerCache.Source(SELLER.identity().address(), share),
                            rows,
                            rows.all(),
                            List.of(new RowResult(PieceRows.text("row"), Optional.empty())));
                }
                return plan.reused() == 1;
            }
        }
    }

    private boolean reuses() {
        return reuses(BatchPolicy.DEFAULT_CHECK, Set.of());
    }

    @Test
    void batch14AStricterCheckOrAnotherProviderBuysAgain() {
        assertThat(reuses()).isFalse();

        assertThat(reuses(0, Set.of(SELLER.identity().address()))).isTrue();
        assertThat(reuses(0, Set.of(RIVAL.identity().address()))).isFalse();
        assertThat(reuses(Law.WHOLE, Set.of())).isFalse();
        assertThat(reuses(Law.WHOLE, Set.of())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batch14AnswersOfAProjectsMarketAreKeptUnlessItIsConfidential(boolean confidential) {
        MarketTerms terms = new MarketTerms(
                        new ProcessId(Kind.PROJECT, Hash.digest("project")),
                        court,
                        0,
                        BUYER.identity().address(),
                        Optional.empty(),
                        Amount.ZERO,
                        60_000,
                        60_000,
                        Optional.empty(),
                        false,
                        List.of(),
                        Optional.empty())
                .withBlobsIfEnacted(KnownVersions.latest());
        List<Identity> members =
                JURORS.stream().map(SigningKey::identity).sorted().toList();
        named = Optional.of(MarketClient.create(client, BUYER, confidential ? terms.withMembers(members) : terms)
                .id()
                .toString());
        work = new SoldWork(Optional.empty(), true, 1, WORK.format(), WORK.local());

        assertThat(reuses()).isFalse();

        assertThat(reuses()).isEqualTo(!confidential);
        assertThat(Files.exists(folder.resolve("answers"))).isEqualTo(!confidential);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batch14AnotherBuyersChallengeEndsTheReuseOnlyIfItConvictsEvenAfterTheProviderHasLeft(boolean lies) {
        enlistJurors();
        JobMarkets markets = markets(0, Set.of());
        network.result(
                client.putBlob(BUYER, WORK.function().orElseThrow().function().toBytes()));
        MarketClient market = markets.create();
        InferenceProvider provider = new InferenceProvider(
                        market,
                        SELLER,
                        new InferenceProvider.Listing(Amount.parseTokens("0.001"), STAKE, 2, 0),
                        new PublishedModels((definition, parameters, blobs) -> lies ? LIE : ECHO),
                        network.clock,
                        line -> {})
                .start();
        assertThat(reuses()).isFalse();
        assertThat(reuses()).isTrue();

        long request = MarketBuyer.open(market, RIVAL, Amount.ofTokens(1))
                .ask(new byte[] {1}, 1)
                .request();
        new ChallengeFiler(client, RIVAL)
                .file(court, market.id(), LoggedRequest.read(market, request).challenge(market, RIVAL));
        provider.leave();
        var examiner = new AnswerExaminer(
                client, new PublishedModels((definition, parameters, blobs) -> ECHO), Duration.ofHours(1));
        List<ComputingJuror> jurors = JURORS.stream()
                .map(key -> new ComputingJuror(client, key, court, List.of(examiner), line -> {}))
                .toList();
        for (int turn = 0; !market.state().providers().isEmpty(); turn++) {
            assertThat(turn).isLessThan(1_000);
            jurors.forEach(ComputingJuror::turn);
            network.elapse(20_000);
        }

        assertThat(reuses()).isEqualTo(!lies);
        assertThat(reuses()).isEqualTo(!lies);
    }

    private void enlistJurors() {
        var validators = new WorkEngine(
                client,
                new SoftmaxTrainer(network.clock),
                new Town.Folder(),
                network.clock,
                () -> true,
                WorkListener.NONE);
        NetworkInfo info = network.result(client.network());
        for (SigningKey juror : JURORS) {
            validators.validator(juror, ProcessId.committee(info.id()));
            var enlist = new CourtCommand.Enlist("");
            network.result(client.submit(
                    juror,
                    info.owned(Kind.ACCOUNT, juror.identity().address()),
                    CourtCommand.lock(court, CourtCommand.Enlist.PURPOSE, STAKE, info.nowMillis(), enlist)));
        }
        network.elapse(10_000);
    }
}
