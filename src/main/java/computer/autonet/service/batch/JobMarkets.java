package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.internal.RecentClaims;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.TrainedFunctions;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.BlobRef;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.v1.ProlongBlobRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Finds or creates the market of a job (BATCH-08).
 *
 * @param units the most that the job buys, which its budget must cover
 */
public record JobMarkets(Session session, BatchOrder order, SoldWork work, long units) {
    private static final int MAX_TIME_SCALE = 20;
    private static final int PARALLEL_CLAIMS = 8;
    private static final long CLAIM_MILLIS = 60_000;

    public JobMarkets(Session session, BatchOrder order, SoldWork work) {
        this(session, order, work, 0);
    }

    JobMarkets forUnits(long most) {
        return new JobMarkets(session, order, work, most);
    }

    /** The order's market, which must sell the work. */
    Optional<MarketClient> named() {
        return order.market().map(id -> {
            MarketClient market = find(session, id);
            if (!market.terms()
                    .function()
                    .map(SoldFunction::description)
                    .equals(work.sold().map(SoldFunction::description))) {
                throw CliException.users(
                        "OPTIONS_INVALID", market.id().brief() + " sells something else", "leave out --market");
            }
            return market;
        });
    }

    static MarketClient find(Session session, String id) {
        return new MarketClient(session.client(), session.process(MarketRules.KIND, id));
    }

    ProcessId court() {
        return order.court()
                .map(id -> session.process(Kind.COURT, id))
                .or(() -> NetworkCourt.of(session.await(session.client().genesis())))
                .orElseThrow(() -> {
                    session.await(session.client().requireCurrentRules());
                    return CliException.users(
                            "COURT_MISSING",
                            "the network has no court of its own",
                            "name one that its workers accept with --court");
                });
    }

    /** Creates nothing. */
    public Optional<MarketClient> existing() {
        return named().or(() -> {
            var directory = new MarketDirectory(session.client(), court());
            return directory.matching(terms(directory)).stream().findFirst().map(listed -> {
                listed.confirmTerms();
                return listed.market();
            });
        });
    }

    /** ACC-25: the network's price for a new process comes out of the budget, and is passed to {@code charged}. */
    public MarketClient create(Consumer<Amount> charged, Consumer<String> progress) {
        Amount price = NetworkFee.creationPrice(session.await(session.client().law()));
        if (price.isZero()) {
            return create();
        }
        Amount budget = BuyerTabs.budget(order);
        String charge = "the job needs a new market, for which this network charges " + price + " ATN";
        if (price.covers(budget)) {
            throw CliException.users(
                    Code.INSUFFICIENT_FUNDS.name(), charge + ", and --budget is " + budget, "raise --budget");
        }
        MarketClient created = create();
        charged.accept(price);
        progress.accept("note: " + charge + "; that leaves " + budget.minus(price) + " ATN of the budget");
        return created;
    }

    MarketClient create() {
        return MarketClient.create(
                session.client(),
                order.payer().key(),
                terms(new MarketDirectory(session.client(), court()), publicName()));
    }

    /** MARKET-40: the log is public, so it gets no name that the Hub shows only to this user. */
    private Optional<ModelName> publicName() {
        return work.function()
                .flatMap(LocalFunction::name)
                .filter(name -> RulesFeature.MODEL_NAMES.isEnacted(
                        session.await(session.client().law())))
                .filter(name -> !new ModelHub(System.getenv(), line -> {}).mayBePrivate(name.toString()));
    }

    private MarketTerms terms(MarketDirectory directory) {
        return terms(directory, Optional.empty());
    }

    /** Longer pieces and larger models get longer deadlines, up to those that workers accept. */
    private MarketTerms terms(MarketDirectory directory, Optional<ModelName> name) {
        SoldFunction sold = work.sold().orElseThrow().named(name);
        Hash founder = order.payer().key().identity().address();
        MarketTerms usual = directory.defaultTerms(sold, founder);
        long scale = Math.max(
                1, Math.min(MAX_TIME_SCALE, order.policy(work).startMillis() / BatchOrder.DEFAULT_PIECE_MILLIS));
        return MarketTerms.ofFunction(
                        sold,
                        usual.court(),
                        founder,
                        usual.minStake(),
                        scale * usual.answerMillis(),
                        scale * usual.windowMillis())
                .withEconomyIfEnacted(session.await(session.client().law()));
    }

    /** What workers ask by default, at this market or else at the one that the job would create. */
    Amount defaultPrice(Optional<MarketClient> market) {
        return work.function()
                .map(local -> DefaultPrice.of(
                        market.map(MarketClient::terms)
                                .orElseGet(() -> terms(new MarketDirectory(session.client(), court()))),
                        local.function()))
                .orElseGet(() -> DefaultPrice.at(market.orElseThrow()));
    }

    /** The order's policy at a market. Unless the order chooses its market or providers, it expects workers at the default price. */
    public BatchPolicy policyAt(MarketClient market) {
        BatchPolicy policy = order.policy(work);
        return order.market().isEmpty() && order.providers().isEmpty()
                ? policy.withUsualPrice(defaultPrice(Optional.of(market)))
                : policy;
    }

    /** The number of sellers that serve other jobs at the same court. */
    int busySellers(Optional<MarketClient> market) {
        ProcessId court = market.map(own -> own.terms().court()).orElseGet(this::court);
        return new MarketDirectory(session.client(), court)
                .busySellers(market.map(own -> Set.of(own.id())).orElse(Set.of()));
    }

    /** Why the order's limits are too low for a larger model's default price, unless an offer at the market is cheaper (SELL-09). */
    Optional<UserError> shortfall(Optional<MarketClient> market) {
        Amount price = defaultPrice(market);
        if (price.equals(SellerPolicy.BASE_PRICE)
                || market.stream()
                        .flatMap(at -> providers(at).stream())
                        .anyMatch(each -> !each.offer().price().covers(price))) {
            return Optional.empty();
        }
        Amount cost = price.share(units, 1);
        String asked = "the default price for this model is " + price + " ATN for a row or token, ";
        return order.maxPrice()
                .filter(limit -> !limit.covers(price))
                .map(limit -> tooLow(asked + "and --max-price is " + limit, "raise it"))
                .or(() -> order.budget()
                        .filter(budget -> !budget.covers(cost))
                        .map(budget -> tooLow(
                                asked + "so the rows cost up to " + cost.briefUp() + " ATN, and --budget is " + budget,
                                "raise it, or send fewer inputs")));
    }

    /** A job that names its providers may have a {@link #shortfall}, because they may ask less. */
    private void requireStartable(Optional<MarketClient> market) {
        if (market.isEmpty()) {
            session.await(session.client().requireCurrentRules());
        }
        if (order.providers().isEmpty()) {
            shortfall(market).ifPresent(refusal -> {
                throw refusal;
            });
        }
    }

    private static UserError tooLow(String problem, String remedy) {
        return new UserError("INSUFFICIENT_FUNDS", problem, remedy);
    }

    /**
     * BATCH-17: uploads those of the function's files that the network lacks. The others are not even read. It first refuses
     * a job that cannot start.
     *
     * @return the {@link #existing} market
     */
    public Optional<MarketClient> publish() {
        Optional<MarketClient> market = existing();
        requireStartable(market);
        NetworkInfo network = session.await(session.client().network());
        var claims = new RecentClaims.Key(
                network.id(),
                order.payer().key().identity().address(),
                work.sold().orElseThrow().description().hash());
        // A missing or damaged file may be the reason why nobody offers the function.
        if (market.isPresent()
                && RecentClaims.has(claims, network.nowMillis())
                && !providers(market.get()).isEmpty()) {
            return market;
        }
        claimOrUpload(work.function().orElseThrow());
        if (!work.published()) {
            RecentClaims.add(claims, network.nowMillis());
        }
        // An upload may take long enough for markets to open or close.
        return existing();
    }

    private void claimOrUpload(LocalFunction local) {
        List<BlobRef> files = work.published() ? List.of() : local.function().blobs();
        List<BlobRef> missing = new ArrayList<>();
        for (int from = 0; from < files.size(); from += PARALLEL_CLAIMS) {
            var claims = files.stream()
                    .skip(from)
                    .limit(PARALLEL_CLAIMS)
                    .map(this::claim)
                    .toList();
            claims.forEach(claim -> session.awaitTransfer(claim).ifPresent(missing::add));
        }
        if (!missing.isEmpty() && !order.consent().upload().getAsBoolean()) {
            throw CliException.users(
                    "CONSENT_MISSING",
                    local.function() instanceof MarketFunction.Model model
                                    && model.trained().isPresent()
                            ? "the providers need your model, and anyone could then download "
                                    + TrainedFunctions.CONTENTS
                            : "the providers need files of yours that may be private, and anyone could then download them",
                    "add " + order.consent().uploadFlag() + " to allow that");
        }
        ProgressMeter.forEach(
                "publishing",
                missing,
                "files",
                blob -> keep(session.awaitTransfer(local.blobs().read(blob))));
        keep(local.function().toBytes());
    }

    /** Claims a stored file by its hash (BLOB-18), or returns it. Its upload then reports any other cause than absence. */
    private CompletionStage<Optional<BlobRef>> claim(BlobRef file) {
        NetworkInfo network = session.await(session.client().network());
        session.client().requireClock(network.nowMillis());
        var whole =
                new Wish(Optional.empty(), file.id(), file.size(), Optional.empty(), 0, Optional.empty(), List.of());
        var request = ProlongBlobRequest.newBuilder()
                .setKeep(Ids.bytes(StorageCodec.sign(order.payer().key(), network.id(), whole, network.nowMillis())));
        return session.client()
                .timer()
                .within(
                        CLAIM_MILLIS,
                        session.gateway()
                                .prolongBlob(request.build())
                                .toCompletableFuture()
                                .copy())
                .handle((claimed, failure) -> failure == null ? Optional.empty() : Optional.of(file));
    }

    private void keep(byte[] blob) {
        SigningKey key = order.payer().key();
        session.awaitTransfer(
                session.client().dispersal().keep(key, key.identity().address(), blob));
    }

    /** The providers of the work that the order allows, cheapest first. */
    List<MarketProvider> providers(MarketClient market) {
        return market.offers(order.providers()).stream()
                .map(Map.Entry::getValue)
                .filter(provider -> provider.offer().round() == work.round())
                .toList();
    }

    /** Those of them that are within the price limit. */
    List<MarketProvider> withinLimit(MarketClient market, List<MarketProvider> providers) {
        BatchPolicy policy = policyAt(market);
        return providers.stream()
                .filter(each -> policy.accepts(
                        each.offer().price(), providers.get(0).offer().price()))
                .toList();
    }

    /** The units that these providers' stakes cover before any answer is settled (MARKET-04). */
    static long coveredUnits(List<MarketProvider> providers) {
        return providers.stream()
                .mapToLong(each -> MarketOffer.unitsFor(
                        each.stake().share(1, 2), each.offer().price()))
                .sum();
    }
}
