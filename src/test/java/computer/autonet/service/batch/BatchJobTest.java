package computer.autonet.service.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.RefusedException;
import computer.autonet.client.internal.RecentClaims;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.batch.SampleBound;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.VirtualNetwork;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BatchJobTest {
    private static final SigningKey BUYER = LocalMarket.key("buyer");
    private static final Amount BUDGET = Amount.ofTokens(400);
    private static final SoldWork WORK = SoldWork.function(
            new LocalFunction(new MarketFunction.LogResolution(), BlobSource.of(List.of())),
            ModelFormats.embeddings(),
            () -> (request, units, cancelled) -> new MarketModel.Output(request, units));

    @TempDir
    Path folder;

    private BatchOrder order(Optional<String> market) {
        return new BatchOrder(
                BatchOrder.Payer.of(BUYER),
                Optional.of(BUDGET),
                Optional.empty(),
                Set.of(),
                OptionalLong.empty(),
                market,
                Optional.empty(),
                false,
                10_000,
                Optional.of(folder),
                BatchOrder.Consent.DEFAULT);
    }

    private List<String> runUntil(String message, Session session, MarketClient market) {
        List<String> said = new ArrayList<>();
        assertThatThrownBy(() -> buy(session, market, line -> {
                    said.add(line);
                    if (line.startsWith(message)) {
                        throw new IllegalStateException("stopped");
                    }
                }))
                .hasMessage("stopped");
        return said;
    }

    private static Session connect() {
        return connect(KnownVersions.latest());
    }

    private static Session connect(Law law) {
        return connect(law, gateway -> gateway);
    }

    /** The virtual network has no call that claims a stored blob, so every file counts as missing. */
    private static GatewayApi withoutClaims(GatewayApi gateway) {
        return withoutClaims(gateway, new AtomicInteger());
    }

    private static GatewayApi withoutClaims(GatewayApi gateway, AtomicInteger claims) {
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("prolongBlob")) {
                        return method.invoke(gateway, arguments);
                    }
                    claims.incrementAndGet();
                    return CompletableFuture.failedFuture(
                            new RefusedException("NO_SUCH_BLOB", "no node has it", "put it"));
                });
    }

    private static Session connect(Law law, UnaryOperator<GatewayApi> wrap) {
        var network = new VirtualNetwork(new Genesis(
                "tabs",
                law,
                10_080,
                new TreeMap<>(Map.of(BUYER.identity(), Amount.ofTokens(1_000))),
                Tables.empty(),
                LocalMarket.key("treasury").identity(),
                List.of()));
        return new Session(
                wrap.apply(network.gateway()),
                new HostPort("127.0.0.1", 1),
                Duration.ofMinutes(1),
                network.clock,
                () -> {});
    }

    private static Session connectWithCreationPrice(String tokens) {
        var law = new TreeMap<>(LawCodec.toText(KnownVersions.latest()));
        law.put("creation-price", tokens + " ATN");
        return connect(LawCodec.fromText(law));
    }

    private static Amount holdings(Session session) {
        return session.await(session.client().account(BUYER.identity().address()))
                .state()
                .total();
    }

    private void buy(Session session, MarketClient market, Consumer<String> progress) {
        buy(session, order(Optional.of(market.id().toString())), progress);
    }

    private static void buy(Session session, BatchOrder order, Consumer<String> progress) {
        try (var rows = new RowSpool()) {
            rows.add(new BatchRow(Bytes.EMPTY, 1, 0, Bytes.EMPTY));
            new BatchPurchase(session, order, progress).buyRows(WORK, rows, results -> {});
        }
    }

    @Test
    void batch08AnInterruptReturnsTheBudget() {
        try (Session session = connect()) {
            MarketClient market = new JobMarkets(session, order(Optional.empty()), WORK).create();
            List<String> said = new ArrayList<>();

            assertThatThrownBy(() -> buy(session, market, line -> {
                        // The library's listener fails on an interrupted thread.
                        assertThat(Thread.currentThread().isInterrupted()).isFalse();
                        said.add(line);
                        if (line.equals("waiting for providers")) {
                            Thread.currentThread().interrupt();
                        }
                    }))
                    .hasMessageStartingWith("INTERRUPTED");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(said).endsWith("closed the tab; 400 ATN returned");
            assertThat(market.state().tabs()).isEmpty();
        }
    }

    @Test
    void acc25ThePriceOfANewMarketComesOutOfTheBudget() {
        try (Session session = connectWithCreationPrice("30")) {
            List<String> said = new ArrayList<>();

            assertThatThrownBy(() -> buy(session, order(Optional.empty()), line -> {
                        said.add(line);
                        if (line.equals("waiting for providers")) {
                            throw new IllegalStateException("stopped");
                        }
                    }))
                    .hasMessage("stopped");

            assertThat(said)
                    .anyMatch(line -> line.contains("charges 30 ATN"))
                    .endsWith("closed the tab; 370 ATN returned");
            assertThat(holdings(session)).isEqualTo(Amount.ofTokens(970));
        }
    }

    @Test
    void acc25ABudgetThatOnlyPaysForTheMarketIsRefusedForFree() {
        try (Session session = connectWithCreationPrice("400")) {
            assertThatThrownBy(() -> buy(session, order(Optional.empty()), line -> {}))
                    .hasMessageContainingAll("INSUFFICIENT_FUNDS", "charges 400 ATN");
            assertThat(holdings(session)).isEqualTo(Amount.ofTokens(1_000));
        }
    }

    @Test
    void batch17AModelFromAFolderIsUploadedOnlyWithConsent() throws IOException {
        Optional<String> model =
                Optional.of(ByteLevelBert.write(folder.resolve("bert"), 1).toString());
        LocalFunction local = BaseFunctions.of(model.get(), line -> {});
        var work = SoldWork.function(local, WORK.format(), WORK.local());
        try (Session session = connect(KnownVersions.latest(), BatchJobTest::withoutClaims)) {
            Consumer<BatchOrder.Consent> publish = consent -> new JobMarkets(
                            session,
                            new BatchOrder(
                                    BatchOrder.Payer.of(BUYER),
                                    Optional.of(BUDGET),
                                    Optional.empty(),
                                    Set.of(),
                                    OptionalLong.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    false,
                                    10_000,
                                    Optional.of(folder),
                                    consent),
                            work)
                    .publish();
            BatchOrder.Consent none = BatchOrder.Consent.of(model, false, false);
            BlobId weights = local.function().blobs().get(0).id();

            assertThatThrownBy(() -> publish.accept(none))
                    .hasMessageContainingAll("CONSENT_MISSING", "--publish-model");
            assertThatThrownBy(() -> session.await(session.client().getBlob(weights, 1 << 20)))
                    .hasMessageContaining("NO_SUCH_BLOB");

            publish.accept(BatchOrder.Consent.of(model, true, false));
            assertThat(session.await(session.client().getBlob(weights, 1 << 20)))
                    .isNotEmpty();
        }
    }

    @Test
    void batch17FilesAreNotClaimedAgainForAWhileIfTheFunctionIsOffered() throws IOException {
        SoldWork work = encoder(2);
        var claims = new AtomicInteger();
        try (Session session = connect(KnownVersions.latest(), gateway -> withoutClaims(gateway, claims))) {
            var markets = new JobMarkets(session, order(Optional.empty()), work);
            int files = work.function().orElseThrow().function().blobs().size();
            assertThat(markets.publish()).isEmpty();
            MarketClient market = markets.create();
            MarketBuyer.open(market, BUYER, Amount.ofTokens(1)).detach();

            claims.set(0);
            assertThat(markets.publish().map(MarketClient::id)).contains(market.id());
            assertThat(claims.getAndSet(0)).as("without a provider").isGreaterThanOrEqualTo(files);

            var offer = new MarketOffer(
                    Amount.parseTokens("0.00001"),
                    1,
                    SoldFunction.ROUND,
                    LoggedRequest.providerKey(BUYER, market.id()).publicKey());
            market.lock(
                    BUYER,
                    BUYER.identity().address(),
                    MarketCommand.Join.lock(market.id(), Amount.ofTokens(900), offer));
            assertThat(markets.publish().map(MarketClient::id)).contains(market.id());
            assertThat(claims).as("with a provider").hasValue(0);

            new JobMarkets(session, order(Optional.empty()), encoder(3)).publish();
            assertThat(claims.getAndSet(0)).as("for other weights").isGreaterThanOrEqualTo(files);

            session.pause(RecentClaims.LIFETIME.toMillis());
            markets.publish();
            assertThat(claims.get()).as("later").isGreaterThanOrEqualTo(files);
        }
    }

    private SoldWork encoder(int seed) throws IOException {
        Path model = ByteLevelBert.write(folder.resolve("bert" + seed), seed);
        return SoldWork.function(BaseFunctions.of(model.toString(), line -> {}), WORK.format(), WORK.local());
    }

    @Test
    void batch08ALackOfFundsNamesTheOpenTabs() {
        try (Session session = connect()) {
            MarketClient market = new JobMarkets(session, order(Optional.empty()), WORK).create();
            MarketBuyer.open(market, BUYER, Amount.ofTokens(700)).detach();

            assertThatThrownBy(() -> buy(session, market, line -> {}))
                    .hasMessageContainingAll(
                            "INSUFFICIENT_FUNDS",
                            "your open tabs hold 700 ATN at " + market.id().brief(),
                            "run market close " + market.id().brief() + ", or add ");
        }
    }

    @Test
    void batch08AJobClosesATabWhoseNumberItNeverRecordedAndNoOther() {
        try (Session session = connect()) {
            MarketClient market = new JobMarkets(session, order(Optional.empty()), WORK).create();
            try (MarketBuyer other = MarketBuyer.open(market, BUYER, BUDGET)) {
                runUntil("locked", session, market);
                runUntil("note: the providers", session, market);
                runUntil("locked", session, market);
                assertThat(market.state().tabs()).hasSize(2);

                List<String> said = runUntil("waiting for providers", session, market);

                assertThat(said)
                        .filteredOn(line -> line.startsWith("closed"))
                        .containsExactly(
                                "closed an earlier run's tab; 400 ATN returned", "closed the tab; 400 ATN returned");
                assertThat(market.state().tabs()).containsOnlyKeys(other.tab());
                assertThat(folder).isEmptyDirectory();
            }
        }
    }

    @Test
    void batch19TheAssuranceStatesTheWeakestBoundOfAProvider() {
        var full = new SampleBound(200_000, 300, 300);
        assertThat(PurchaseTally.assurance(List.of(full)))
                .isEqualTo("300 of 200,000 rows were recomputed here and agree; "
                        + "with 95% confidence, at most 1% of each provider's rows are false");
        assertThat(PurchaseTally.assurance(List.of(full, new SampleBound(1_000, 40, 30))))
                .contains("340 of 201,000", "at most 9.5%");
        assertThat(PurchaseTally.assurance(List.of(full, new SampleBound(10, 0, 0))))
                .contains("any unchecked row may be false");
    }

    @Test
    void batch07TheSecondOfTwoEqualCommandsFindsItsJournalAfterTheFirstHasEnded() {
        Hash job = Hash.digest("job");
        JournalFolder first = JournalFolder.open(Optional.of(folder), job, false, line -> {});
        JournalFolder second = JournalFolder.open(Optional.of(folder), job, false, line -> {});
        second.close(false);
        first.close(true);

        JournalFolder resumed = JournalFolder.open(Optional.of(folder), job, false, line -> {});
        resumed.close(true);
        assertThat(resumed.path()).isEqualTo(second.path());
    }

    @Test
    void batch07ARunningJobIsRefusedOrGetsASecondJournal() {
        Hash job = Hash.digest("job");
        JournalFolder first = JournalFolder.open(Optional.of(folder), job, false, line -> {});
        JournalFolder.open(Optional.of(folder), job, false, line -> {}).close(true);

        assertThat(first.path()).isNotEmptyDirectory();
        assertThatThrownBy(() -> JournalFolder.open(Optional.of(folder), job, true, line -> {}))
                .hasMessageStartingWith("JOB_RUNNING");
        first.close(true);
    }
}
