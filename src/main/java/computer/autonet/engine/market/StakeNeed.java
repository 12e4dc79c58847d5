package computer.autonet.engine.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Follows a provider's unsettled answers in a market's log, and tells when its stake is about to limit its sales (SELL-10).
 * Pending requests do not count, because a buyer can reserve any amount for free. Thread-safe.
 */
public final class StakeNeed {
    private final Hash address;
    private final Map<Long, Amount> prices = new HashMap<>();
    private final NavigableMap<Long, Amount> unsettled = new TreeMap<>();
    private Amount cost = Amount.ZERO;

    /** As of its last offer or raise. */
    private Optional<MarketProvider> position = Optional.empty();

    public StakeNeed(Hash address) {
        this.address = address;
    }

    public synchronized void observe(Event event) {
        if (event instanceof MarketEvent.Offered offered && offered.provider().equals(address)) {
            position = Optional.of(offered.state());
        } else if (event instanceof MarketEvent.Asked asked
                && asked.state().provider().equals(address)) {
            prices.put(asked.request(), asked.state().price());
        } else if (event instanceof MarketEvent.Settled settled) {
            Map<Long, Amount> paid = unsettled.headMap(settled.through(), true);
            cost = paid.values().stream().reduce(cost, Amount::minus);
            paid.clear();
        }
        Amount price = prices.remove(LoggedRequest.endedBy(event));
        if (price != null && event instanceof MarketEvent.Answered answered) {
            Amount earned = price.share(answered.units(), 1);
            unsettled.put(answered.request(), earned);
            cost = cost.plus(earned);
        }
    }

    /** The amounts by which to raise the stake, the preferred one first; none until three quarters of its room are used. */
    public synchronized List<Amount> raises() {
        return position.filter(MarketProvider::mayRaise).filter(this::isShort).stream()
                .flatMap(own -> Stream.of(2, 4, 8).map(divisor -> own.stake().share(1, divisor)))
                .toList();
    }

    private boolean isShort(MarketProvider own) {
        return cost.covers(own.stake().share(3, 8))
                || (4L * unsettled.size() >= 3L * own.maxOpen() && own.maxOpen() < MarketRules.MAX_STAKED_OPEN);
    }
}
