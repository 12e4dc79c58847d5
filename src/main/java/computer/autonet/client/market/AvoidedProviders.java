package computer.autonet.client.market;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.process.Code;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The providers that a buyer tries last, for ten minutes after their failure (MARKET-11). Thread-safe. */
public final class AvoidedProviders {
    private static final long AVOID_MILLIS = 600_000;

    private record Listing(ProcessId market, Hash provider) {}

    private final Map<Listing, Long> until = new ConcurrentHashMap<>();

    public void add(MarketClient market, Hash provider) {
        until.put(new Listing(market.id(), provider), market.client().timer().millis() + AVOID_MILLIS);
    }

    /** An answered request was valid, so the providers that declined it are unreliable. */
    public void answeredAfter(MarketClient market, Map<Hash, RefusedException> failures) {
        failures.forEach((failed, why) -> {
            if (!why.is(Code.NO_CAPACITY) && !why.is(Code.INSUFFICIENT_FUNDS)) {
                add(market, failed);
            }
        });
    }

    /** Sorts avoided and convicted providers after the others. */
    public Comparator<Map.Entry<Hash, MarketProvider>> last(MarketClient market) {
        long now = market.client().timer().millis();
        until.values().removeIf(end -> end < now);
        Set<Listing> avoided = Set.copyOf(until.keySet());
        return Comparator.comparing(row -> avoided.contains(new Listing(market.id(), row.getKey()))
                || row.getValue().history().convicted() > 0);
    }
}
