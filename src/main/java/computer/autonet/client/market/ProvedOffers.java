package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.Freshness;
import computer.autonet.client.Observed;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Keeps a buyer to the offers that a checkpoint shows (MARKET-24). While they stay the same, it asks for one proof a minute. */
final class ProvedOffers {
    private static final long REPROVE_MILLIS = 60_000;

    /** What a buyer chooses by. The rest of a provider's row changes with every request. */
    private record Listing(Hash provider, MarketOffer offer, Amount stake, long convictions) {
        static Listing of(Map.Entry<Hash, MarketProvider> row) {
            MarketProvider provider = row.getValue();
            return new Listing(
                    row.getKey(),
                    provider.offer(),
                    provider.stake(),
                    provider.history().convicted());
        }
    }

    private final MarketClient market;
    private Set<Listing> proved = Set.of();
    private long provedUntilMillis;

    ProvedOffers(MarketClient market) {
        this.market = market;
    }

    /**
     * The active providers, cheapest first.
     *
     * @param suffice whether the certified offers are enough; otherwise this waits for a checkpoint with the new offers
     */
    synchronized List<Map.Entry<Hash, MarketProvider>> ranking(
            Observed<MarketState> live, Predicate<List<Map.Entry<Hash, MarketProvider>>> suffice) {
        List<Map.Entry<Hash, MarketProvider>> shown = live.state().ranking();
        if (!market.client().verifies()
                || (market.client().timer().millis() < provedUntilMillis && proved.equals(listings(live)))) {
            return shown;
        }
        Observed<MarketState> certified = prove(Freshness.RECENT);
        if (certified.nextSlot() >= live.nextSlot()) {
            return certified.state().ranking();
        }
        // MARKET-38: a provider whose raise is not certified yet keeps selling on its earlier stake.
        List<Map.Entry<Hash, MarketProvider>> confirmed = shown.stream()
                .flatMap(row -> proved.stream()
                        .filter(known -> row.getValue().stake().covers(known.stake()))
                        .filter(known -> known.provider().equals(row.getKey()))
                        .map(known -> Map.entry(row.getKey(), row.getValue().withStake(known.stake()))))
                .filter(row -> proved.contains(Listing.of(row)))
                .toList();
        return proved.equals(listings(live)) || suffice.test(confirmed)
                ? confirmed
                : prove(Freshness.NEXT).state().ranking();
    }

    private Observed<MarketState> prove(Freshness freshness) {
        Observed<MarketState> certified = market.read(market.client().at(freshness), MarketRules.MAX_PROVIDERS);
        proved = listings(certified);
        provedUntilMillis = market.client().timer().millis() + REPROVE_MILLIS;
        return certified;
    }

    private static Set<Listing> listings(Observed<MarketState> seen) {
        return seen.state().ranking().stream().map(Listing::of).collect(Collectors.toSet());
    }
}
