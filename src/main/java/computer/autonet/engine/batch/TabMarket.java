package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.client.internal.Reputations;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.market.AnswerChallenges;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketStakes;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A market on a network, at which a job pays from one tab. */
public final class TabMarket implements PieceMarket, AutoCloseable {
    private final MarketClient market;
    private final SigningKey key;
    private final int round;
    private final Set<Hash> allowed;
    private final long share;
    private final boolean withdrawable;
    private final MarketTerms terms;
    private final Law law;
    private final MarketBuyer buyer;
    private final AnswerChallenges challenges;
    private final Reputations reputations = new Reputations();
    private final BusySellers busySellers;
    private volatile Map<Hash, MarketOffer> offers = Map.of();

    /** An empty {@code allowed} admits any provider.  */
    public TabMarket(
            MarketClient market,
            SigningKey key,
            long tab,
            int round,
            Set<Hash> allowed,
            BatchPolicy policy,
            Consumer<String> log) {
        this.market = market;
        this.key = key;
        this.round = round;
        this.allowed = allowed;
        terms = market.terms();
        share = policy.share();
        withdrawable = policy.sellsRounds();
        law = market.await(market.client().law());
        busySellers = new BusySellers(market, terms.court(), policy);
        buyer = new MarketBuyer(market, key, tab);
        challenges = new AnswerChallenges(market, key, log);
    }

    /** Pays later pieces from another tab of the same account. */
    public void moveTo(long tab) {
        buyer.moveTo(tab);
    }

    @Override
    public MarketTerms terms() {
        return terms;
    }

    @Override
    public Quotes quotes() {
        Observed<MarketState> seen = market.observe(MarketRules.MAX_PROVIDERS);
        boolean sold = !withdrawable || market.sells(round);
        List<Map.Entry<Hash, MarketProvider>> active = buyer.ranking(seen).stream()
                .filter(row -> sold
                        && row.getValue().offer().round() == round
                        && (allowed.isEmpty() || allowed.contains(row.getKey())))
                .toList();
        offers = active.stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, row -> row.getValue().offer()));
        Map<Hash, Reputations.Standing> standings =
                market.await(reputations.of(market.client(), terms.court(), active));
        return new Quotes(
                active.stream()
                        .map(row -> quote(
                                row.getKey(),
                                row.getValue(),
                                allowed.isEmpty()
                                        && Tables.at(standings, row.getKey()).convicted()))
                        .toList(),
                seen.nextSlot(),
                busySellers.count(!active.isEmpty()));
    }

    private ProviderQuote quote(Hash address, MarketProvider provider, boolean convicted) {
        Amount half = provider.stake().share(1, 2);
        Amount maxPiece = share == 0 ? half : MarketStakes.maxPieceCost(provider.stake(), law);
        return new ProviderQuote(
                address,
                provider.offer().price(),
                provider.offer().capacity(),
                provider.room(),
                half,
                maxPiece,
                convicted);
    }

    @Override
    public RequestOutcome buy(Hash provider, Amount price, Bytes request, int units, Consumer<Hash> journal) {
        MarketOffer offer = offers.get(provider);
        if (offer == null || !offer.price().equals(price)) {
            return new RequestOutcome.Unpaid(
                    new RefusedException(Code.NO_CAPACITY.name(), "the offer has changed", "read the offers again"));
        }
        return market.await(buyer.send(provider, offer, request, units, journal));
    }

    @Override
    public Map<Hash, Supplier<RequestOutcome>> recover(long fromSlot, Set<Hash> saltHashes) {
        Map<Hash, Supplier<RequestOutcome>> found = new HashMap<>();
        market.requests(fromSlot, saltHashes)
                .forEach((hash, request) -> found.put(hash, () -> request.outcome(market, key)));
        return found;
    }

    @Override
    public ProcessId challenge(long request, OptionalInt row) {
        return challenges.file(buyer.challenge(request), row).trial();
    }

    @Override
    public boolean isSettled(long request) {
        return market.observe(1).state().answered().headMap(request + 1).isEmpty();
    }

    @Override
    public void followChallenge(long request) {
        challenges.resume(request);
    }

    @Override
    public String challengeCommand(long request) {
        return "market challenge " + market.id().brief() + " " + request;
    }

    /** Leaves the tab open, and waits until the jurors of its challenges have their evidence. */
    @Override
    public void close() {
        try (challenges) {
            buyer.detach();
        }
    }
}
