package computer.autonet.client.market;

import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTerms;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The automatic sellers that leave a function's market with a discount for a few minutes, to serve a better-paid one (SELL-09). */
final class OutbidSellers {
    /** As long as a batch job waits for them. */
    private static final long PATIENCE_MILLIS = 900_000;

    private static final long POLL_MILLIS = 2_000;

    private OutbidSellers() {}

    /** Returns at once, with false, unless the market's lack of providers can have that cause. Otherwise returns whether one came. */
    static boolean awaitReturn(MarketClient market, MarketTerms terms) {
        if (!terms.hasDiscount()
                || terms.function().isEmpty()
                || hasProvider(market)
                || new MarketDirectory(market.client(), terms.court()).busySellers(Set.of(market.id())) == 0) {
            return false;
        }
        var timer = market.client().timer();
        long end = timer.millis() + PATIENCE_MILLIS;
        while (timer.millis() < end) {
            market.await(CompletableFuture.runAsync(() -> {}, timer.after(POLL_MILLIS)));
            if (hasProvider(market)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasProvider(MarketClient market) {
        return !market.observe(MarketRules.MAX_PROVIDERS).state().ranking().isEmpty();
    }
}
