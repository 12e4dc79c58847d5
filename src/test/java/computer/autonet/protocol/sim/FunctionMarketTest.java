package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.ECHO;
import static computer.autonet.protocol.sim.SimulatedMarket.address;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.batch.BuyerSample;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.retention.BlobPruner;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.port.storage.TemporaryUploads;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.ProviderHistory;
import computer.autonet.protocol.market.ProviderStatus;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.testkit.BlankAnswer;
import computer.autonet.testkit.MemoryIndex;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Markets for functions, and payloads in blobs, on virtual time. */
class FunctionMarketTest {
    private static final String PRICE = "0.000001";
    private static final int UNITS = 1_000;

    private static RequestOutcome.Answered buy(SimulatedMarket sim, MarketBuyer buyer, int units) {
        return (RequestOutcome.Answered) sim.market.await(sim.send(buyer, CHEAP, units));
    }

    private static MarketCommand.Ask withBlob(MarketCommand.Ask ask, BlobId input) {
        return new MarketCommand.Ask(
                ask.tab(),
                ask.provider(),
                ask.round(),
                ask.price(),
                ask.units(),
                ask.envelope(),
                ask.hint(),
                ask.saltHash(),
                Bytes.EMPTY,
                Optional.of(input),
                true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("faults")
    @Tag("computing")
    void market18Market19APieceOfAnySizeLogsUnder4Kilobytes(boolean function, @TempDir Path folder) {
        var sim = function ? SimulatedMarket.ofFunction(1) : SimulatedMarket.withBlobs(1);
        sim.serve(CHEAP, PRICE, ECHO);
        MarketBuyer buyer = sim.buyer("1");
        for (int size : List.of(240, 300_000)) {
            PaidAnswer paid = buyer.ask(new byte[size], size);
            assertThat(paid.output()).isEqualTo(Bytes.of(new byte[size]));
            assertThat(sim.workshop.world.host(sim.market.id()).journal.stream()
                            .skip(paid.request())
                            .mapToInt(entry -> entry.bytes().size())
                            .sum())
                    .isBetween(1_120, 3_999);
        }
        sim.finish();
        assertThat(sim.profit(BUYER)).isEqualByComparingTo("-0.30024");
        assertThat(sim.court.verify(folder.resolve("export")).holds()).isTrue();
    }

    @Test
    void market18Market19EarlierRulesAndMarketsRefuseFunctionsBlobsAndPieces() {
        var sim = new SimulatedMarket(new ChallengeCourt(1, World.Faults.NONE, 4), World.Faults.NONE);
        BlobId blob = BlobId.of(new byte[1]);
        for (MarketTerms terms : List.of(
                sim.market.terms().withBlobsIfEnacted(KnownVersions.latest()),
                MarketTerms.ofFunction(
                        SoldFunction.of(blob, List.of()), sim.court.court, address(0), Amount.ZERO, 1_000, 1_000))) {
            assertThatThrownBy(() -> sim.court.submit(
                            0,
                            new AccountCommand.Create(
                                    new MarketCommand.Found(key(0).identity(), terms, Optional.empty()))))
                    .hasMessageContaining("rules-version=5");
        }
        sim.serve(CHEAP, PRICE, ECHO);
        MarketBuyer buyer = sim.buyer("1");
        assertThatThrownBy(() -> sim.market.submit(key(BUYER), withBlob(sim.ask(buyer.tab(), CHEAP), blob)))
                .hasMessageContaining("takes no blobs");
        assertThatThrownBy(() -> buyer.ask(Pieces.request(List.of(Bytes.EMPTY)).toArray(), UNITS))
                .hasMessageStartingWith("INPUT_INVALID");
        assertThatThrownBy(() -> buyer.ask(new byte[300_000], 1)).hasMessageStartingWith("TOO_LARGE");
        assertThat(buy(sim, buyer, UNITS).answer().output().size()).isEqualTo(UNITS);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market19AnUnreadableInputIsDeclinedAndAnEarlierClientGetsNoBlob() {
        var sim = SimulatedMarket.ofFunction(1);
        InferenceProvider provider = sim.serve(CHEAP, PRICE, ECHO);
        long tab = sim.buyer("1").tab();
        BlobId garbage = sim.market.terms().function().orElseThrow().description();
        for (BlobId input : List.of(garbage, BlobId.of(new byte[7]))) {
            sim.market.submit(key(BUYER), withBlob(sim.ask(tab, CHEAP), input));
        }
        sim.workshop.until(() -> sim.state().pending().isEmpty());
        assertThat(sim.provider(CHEAP).history()).isEqualTo(new ProviderHistory(0, 2, 0, 0));

        provider.close();
        long request = sim.market.submit(key(BUYER), sim.ask(tab, CHEAP)).slot();
        assertThatThrownBy(() ->
                        sim.market.submit(key(CHEAP), BlankAnswer.to(sim.state(), request, 1, Optional.of(garbage))))
                .hasMessageContaining("accepts no blob");
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market19AKilledBuyerFindsItsAnswerByTheSaltHash() {
        var sim = SimulatedMarket.ofFunction(1);
        sim.serve(CHEAP, PRICE, ECHO, 10_000);
        MarketBuyer buyer = sim.buyer("1");
        Set<Hash> journal = new HashSet<>(Set.of(Hash.digest("never sent")));
        Bytes input = Bytes.of(new byte[UNITS]);
        var unused = buyer.send(address(CHEAP), sim.provider(CHEAP).offer(), input, UNITS, journal::add);
        sim.workshop.until(() -> !sim.state().pending().isEmpty());
        buyer.close();
        assertThat(sim.market.requests(buyer.tab(), journal).values())
                .map(request ->
                        request.answer(sim.market, key(BUYER)).orElseThrow().output())
                .containsExactly(input);
    }

    @Test
    void market20AWithheldAnswerRefundsExactlyItsCostAndTheFeesHoweverMuchIsLocked() {
        var sim = SimulatedMarket.ofFunction(1);
        InferenceProvider provider = sim.serve(CHEAP, PRICE, ECHO);
        sim.atFault.add(CHEAP);
        var challenge = sim.buyWithheld(sim.buyer("1"), CHEAP, UNITS).challenge();
        provider.refresh();
        sim.court.submit(
                BUYER,
                CourtCommand.lock(
                        sim.court.court,
                        CourtCommand.Claim.PURPOSE,
                        Amount.ofTokens(50),
                        sim.workshop.world.nowMillis(),
                        new CourtCommand.FileChallenge(sim.market.id(), challenge)));
        sim.workshop.until(() -> !sim.state().trials().isEmpty());
        sim.judge(ECHO);
        assertThat(sim.provider(CHEAP).stake()).hasToString("196.999");
        assertThat(sim.provider(CHEAP).status()).isEqualTo(ProviderStatus.AWAY);
        sim.workshop.pass(1_000);
        provider.refresh();
        assertThat(sim.provider(CHEAP).status()).isEqualTo(ProviderStatus.ACTIVE);
        sim.finish();
        assertThat(sim.profit(BUYER)).isZero();
        assertThat(sim.profit(CHEAP))
                .as("the jurors' fees, and the validators' fee on the refunded pay")
                .isEqualByComparingTo("-3.00002");
    }

    @ParameterizedTest
    @CsvSource({"answer, 1, FALSE", "answer, 2, UNAVAILABLE", "input, 1, FALSE", "input, 2, UNDECIDED"})
    @Tag("faults")
    @Tag("computing")
    void court12AnUploadBetweenTwoVotesCostsNoJurorItsBond(String late, int votesBefore, ChallengeOutcome ruling) {
        var sim = SimulatedMarket.ofFunction(1);
        sim.serve(CHEAP, PRICE, ECHO);
        var challenge = buy(sim, sim.buyer("1"), UNITS).challenge();
        BlobId blob = late.equals("input")
                ? sim.inputBlob(challenge.request())
                : sim.logged(MarketEvent.Answered.class).get(0).outputBlob().orElseThrow();
        byte[] content = Objects.requireNonNull(sim.workshop.blobs.remove(blob.hash()));
        sim.file(BUYER, challenge);
        sim.sealVotes(votesBefore, SimulatedMarket.HONEST);
        sim.workshop.blobs.put(blob.hash(), content);
        sim.judge();
        sim.workshop.pass(5_000);

        assertThat(sim.logged(MarketEvent.Adjudged.class))
                .map(adjudged -> adjudged.verdict().outcome())
                .containsExactly(ruling);
        assertThat(sim.court.enlisted)
                .map(juror -> sim.profit(juror).doubleValue())
                .containsExactlyInAnyOrder(1.0, 1.0, ruling == ChallengeOutcome.UNDECIDED ? 1.0 : 0.0);
    }

    @ParameterizedTest
    @CsvSource({"5, true, 0", "4, true, -5", "5, false, -5"})
    @Tag("faults")
    @Tag("computing")
    void court12FromVersion5AJurorLosesItsBondForAWrongVoteButNotForAnUnreadableMarket(
            int version, boolean abstains, String profit) {
        var sim = new SimulatedMarket(new ChallengeCourt(1, World.Faults.NONE, version), World.Faults.NONE);
        sim.serve(CHEAP, PRICE, ECHO);
        sim.file(BUYER, buy(sim, sim.buyer("1"), UNITS).challenge());
        MarketModel outdated = (request, units, cancelled) -> {
            throw new CodecException("unknown fields");
        };
        sim.sealVotes(1, abstains ? outdated : SimulatedMarket.HONEST);
        sim.judge(ECHO);
        sim.workshop.pass(5_000);

        assertThat(sim.profit(sim.court.enlisted.get(0))).isEqualByComparingTo(profit);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market20AnAnswerAboveTheLimitIsFalse() {
        var sim = SimulatedMarket.ofFunction(1);
        sim.serve(CHEAP, PRICE, ECHO).close();
        var sent = sim.send(sim.buyer("1"), CHEAP, UNITS);
        sim.workshop.until(() -> !sim.state().pending().isEmpty());
        byte[] huge = new byte[MarketRules.MAX_BLOB_BYTES + 1];
        BlobId id = BlobId.of(huge);
        sim.workshop.blobs.put(id.hash(), huge);
        sim.market.submit(
                key(CHEAP), BlankAnswer.to(sim.state(), sim.state().pending().firstKey(), 1, Optional.of(id)));
        sim.file(BUYER, ((RequestOutcome.Unreadable) sim.market.await(sent)).challenge());
        sim.judge(ECHO);
        assertThat(sim.provider(CHEAP).history().convicted()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("faults")
    @Tag("computing")
    void market20ABuyerThatCallsAGoodAnswerUnreadableLosesTheFees(boolean hidesInput) {
        assertThat(new MarketCheating(1, MarketCheating.MAX_COST).callingUnreadable(1, hidesInput))
                .isEqualTo(hidesInput ? -6 : -3);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market22FalsifyingAllOrOnlyTheDearestRowsPaysOnlyIfTheyAreSampledTooRarely() {
        var job = new MarketCheating(1, MarketCheating.MAX_COST.share(9, 10));
        assertThat(job.falsifying(Set.of(1, 2), 1)).isNegative();
        assertThat(job.falsifying(Set.of(1, 2), 560)).isNegative();
        assertThat(new MarketCheating(1, job.pieceCost(), MarketCheating.MAX_COST.share(8, 1))
                        .falsifying(Set.of(1), 560))
                .isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("faults")
    @Tag("computing")
    void market22ABuyerThatChallengesATrueRowLosesTheFees(boolean hides) {
        assertThat(new MarketCheating(1, MarketCheating.MAX_COST).challengingTrueRow(hides))
                .isLessThanOrEqualTo(-3);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("faults")
    @Tag("computing")
    void market22TheSearchOfTheGainsCampaignFindsNoProfit(long seed) {
        String found = GainsSoak.searchMarket(seed, new SplittableRandom(seed));
        System.out.println(found);

        assertThat(found).as("the best gain by falsifying").startsWith("-");
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void batch05AProviderThatFalsifiesOneRowInAHundredIsConvictedInNineJobsOfTen() {
        var cheat = BuyerSample.Cheat.SCATTERED_ROWS;
        int jobs = 30;
        long convicted = LongStream.rangeClosed(1, jobs)
                .filter(seed -> new MarketCheating(seed, Amount.ofTokens(1)).convicts(cheat))
                .count();
        System.out.println(cheat + ": convicted in " + convicted + " of " + jobs + " jobs");

        assertThat(convicted).isGreaterThanOrEqualTo(jobs * 9L / 10);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market21ABuyerSkipsSquattersAndASellerNoticesNewFunds() {
        var sim = SimulatedMarket.ofFunction(1);
        MarketTerms fair = sim.market.terms();
        SoldFunction sold = fair.function().orElseThrow();
        var directory = new MarketDirectory(sim.market.client(), fair.court());
        assertThat(directory.funded(Set.of())).isEmpty();
        long answer = fair.answerMillis();
        long window = fair.windowMillis();
        for (MarketTerms bad : List.of(
                MarketTerms.ofFunction(sold, fair.court(), address(0), fair.minStake(), answer, 1_000),
                MarketTerms.ofFunction(sold, fair.court(), address(0), Amount.ofTokens(9_999), answer, window),
                MarketTerms.ofFunction(
                        sold, new ProcessId(Kind.COURT, address(0)), address(0), fair.minStake(), answer, window))) {
            MarketTerms priced = bad.withEconomyIfEnacted(sim.workshop.world.genesis.law());
            MarketBuyer.open(MarketClient.create(sim.market.client(), key(0), priced), key(0), Amount.ofTokens(1))
                    .detach();
        }
        assertThat(directory.matching(fair)).isEmpty();
        MarketBuyer buyer = sim.buyer("1");
        assertThat(directory.funded(Set.of(sim.market.id()))).hasSize(2);
        assertThat(directory.funded(Set.of())).hasSize(3);
        assertThat(directory.matching(fair)).map(MarketDirectory.Listed::market).containsExactly(sim.market);
        buyer.close();
        assertThat(directory.funded(Set.of())).hasSize(2);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market20ABuyerWaitsForAnAnswerThatIsBrieflyMissing() {
        var sim = SimulatedMarket.ofFunction(1);
        sim.serve(CHEAP, PRICE, ECHO);
        var sent = sim.send(sim.buyer("1"), CHEAP, UNITS).toCompletableFuture();
        sim.workshop.until(() -> !sim.state().answered().isEmpty());
        Hash blob = sim.logged(MarketEvent.Answered.class)
                .get(0)
                .outputBlob()
                .orElseThrow()
                .hash();
        byte[] content = Objects.requireNonNull(sim.workshop.blobs.remove(blob));
        sim.workshop.pass(20_000);
        assertThat(sent).isNotDone();
        sim.workshop.blobs.put(blob, content);
        assertThat(sim.market.await(sent)).isInstanceOf(RequestOutcome.Answered.class);
    }

    @Test
    void market23PayloadsStayForRetentionAndEveryTrialAndTheFunctionForEver() {
        var sim = SimulatedMarket.ofFunction(1);
        Map<BlobId, Set<Identity>> pruned = new HashMap<>();
        var store = new PrunableBlobs() {
            @Override
            public CompletionStage<Boolean> hasExpired(long createdMillis, long settledMillis) {
                return CompletableFuture.completedFuture(true);
            }

            @Override
            public CompletionStage<Boolean> prune(BlobId id, Map<Identity, Long> released) {
                pruned.put(id, released.keySet());
                return CompletableFuture.completedFuture(true);
            }
        };
        var rows = new MemoryIndex();
        var pruner = new BlobPruner(sim.market.client(), rows, store, Duration.ofDays(1));
        // Machines' clocks are up to a minute off.
        sim.workshop.pass(120_000);
        long later = sim.workshop.world.nowMillis() + Duration.ofDays(2).toMillis();
        sim.serve(CHEAP, PRICE, ECHO);
        MarketBuyer buyer = sim.buyer("1");
        long plain = buy(sim, buyer, UNITS).answer().request();
        var contested = buy(sim, buyer, UNITS).challenge();
        for (BlobId needed : List.of(
                sim.inputBlob(contested.request()),
                sim.market.terms().function().orElseThrow().files().get(0))) {
            sim.market.submit(key(BUYER), withBlob(sim.ask(buyer.tab(), CHEAP), needed));
            new TemporaryUploads(rows)
                    .add(new TemporaryUploads.Upload(
                            sim.workshop.world.nowMillis(), needed, key(BUYER).identity()));
        }
        sim.file(BUYER, contested);
        sim.judge((request, units, cancelled) -> {
            throw new MarketModel.InvalidRequestException("MODEL_UNSUPPORTED", "unknown", "upgrade");
        });
        assertThat(pruner.sweep(later)).as("within the window").isZero();
        sim.workshop.until(() -> sim.state().answered().isEmpty());
        assertThat(pruner.sweep()).as("within the retention time").isZero();
        pruner.sweep(later);
        assertThat(pruned)
                .isEqualTo(Map.of(
                        sim.inputBlob(plain),
                        Set.of(key(BUYER).identity()),
                        sim.logged(MarketEvent.Answered.class)
                                .get(0)
                                .outputBlob()
                                .orElseThrow(),
                        Set.of(key(CHEAP).identity())));
        sim.file(BUYER, contested);
        sim.judge(ECHO);
        assertThat(pruner.sweep(later)).isEqualTo(2);
        assertThat(pruner.sweep(later)).isZero();
    }
}
