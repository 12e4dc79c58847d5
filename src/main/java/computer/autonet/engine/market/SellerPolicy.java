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
 * @param chosenPrice for one unit of any model, after the royalty; if empty, each market's default price (SELL-07)
 */
public record SellerPolicy(ProcessId court, Optional<Amount> chosenPrice) {
    /** The lowest default price. At it, the least stake covers five million unsettled units. */
    public static final Amount BASE_PRICE = Amount.parseTokens("0.00001");

    /** The value of {@code --min-price} that chooses no price. */
    public static final String AUTO_PRICE = "auto";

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

    /** The price for the cheapest models. */
    public Amount minPrice() {
        return chosenPrice.orElse(BASE_PRICE);
    }

    /** The price to offer at a market with this default price. */
    public Amount price(MarketTerms terms, Amount defaultPrice) {
        return chosenPrice.orElse(defaultPrice).share(Law.WHOLE, Law.WHOLE - terms.royalty());
    }

    /** The market's largest budget, if that is worth starting for. A budget that suits the base price also attracts sellers of dearer models. */
    public Optional<Amount> budget(MarketState market, long nowMillis) {
        Amount least = price(market.terms().orElseThrow(), BASE_PRICE).share(MIN_UNITS, 1);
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
