package computer.autonet.engine.market;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.market.MarketTerms;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which markets {@code --auto} serves, and at what price (SELL-02).
 *
 * @param court the only one that may slash the seller
 * @param minPrice what the seller keeps for one unit, after the royalty
 */
public record SellerPolicy(ProcessId court, Amount minPrice) {
    /** In ATN. At this price the least stake covers five million unsettled units. */
    public static final String DEFAULT_PRICE = "0.00001";

    /** A fifth of it must be enough to deliver a decline, because a miss is charged. */
    private static final Duration MIN_ANSWER = Duration.ofSeconds(30);

    /** These two bound how long a stake stays locked after its last answer. */
    private static final Duration MAX_ANSWER = Duration.ofHours(1);

    private static final Duration MAX_WINDOW = Duration.ofHours(6);

    /** A smaller budget is not worth loading a model for. */
    private static final int MIN_UNITS = 100;

    /** Why a market with these terms is not served. */
    public Optional<String> objection(MarketTerms terms, Law law) {
        Amount mostStake = law.amount(Parameter.PROVIDER_STAKE).share(2, 1);
        if (!terms.court().equals(court)) {
            return Optional.of("it names another court");
        } else if (!terms.members().isEmpty()) {
            // Otherwise a stranger could create a market without a royalty, and have the members' workers answer.
            return Optional.of("it is for a confidential model, which only market serve sells");
        } else if (terms.answerMillis() < MIN_ANSWER.toMillis() || terms.answerMillis() > MAX_ANSWER.toMillis()) {
            return Optional.of("its answer time is not between 30 s and 1 h");
        } else if (terms.windowMillis() > MAX_WINDOW.toMillis()) {
            return Optional.of("its challenge window is over 6 h");
        } else if (!mostStake.covers(terms.minStake())) {
            return Optional.of("it requires a stake above " + mostStake.brief() + " ATN");
        } else if (terms.royalty() > Law.WHOLE / 2) {
            return Optional.of("its royalty is above 50%");
        }
        return Optional.empty();
    }

    /** The price to offer. */
    public Amount price(MarketTerms terms) {
        return minPrice.share(Law.WHOLE, Law.WHOLE - terms.royalty());
    }

    /** The market's largest budget, if that is worth starting for. */
    public Optional<Amount> budget(MarketState market, long nowMillis) {
        Amount least = price(market.terms().orElseThrow()).share(MIN_UNITS, 1);
        return openTabs(market, nowMillis).values().stream()
                .map(MarketTab::available)
                .filter(available -> available.covers(least))
                .max(Comparator.naturalOrder());
    }

    /** The tabs that can still make requests, by number. */
    public static SortedMap<Long, MarketTab> openTabs(MarketState market, long nowMillis) {
        long until = nowMillis + market.terms().orElseThrow().lockMillis();
        SortedMap<Long, MarketTab> tabs = new TreeMap<>(market.tabs());
        tabs.values().removeIf(tab -> tab.closing() || tab.untilMillis() < until);
        return tabs;
    }
}
