package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Durations;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.earnings.HeldPay;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.ProviderStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a market owes one provider, and what keeps its stake there (MARKET-02, MARKET-07). It is unproved, and only for display.
 *
 * @param units of its unpaid answers
 * @param pay for those, after royalty and fee
 * @param settledMillis by when its open requests are paid or have ended; 0 if it has none
 * @param challenged whether a challenge holds the stake beyond that
 */
public record ProviderStanding(
        MarketProvider provider, long units, Amount pay, long settledMillis, boolean challenged) {
    private static final int PAGE_ROWS = 1_000;

    /** Whether the lock is a provider's stake, and not a buyer's tab. */
    public static boolean isStake(Lock lock) {
        return lock.holder().kind() == Kind.MARKET && lock.untilMillis() == Long.MAX_VALUE;
    }

    /** Empty if the key has no stake there. Blocks. */
    public static Optional<ProviderStanding> read(NetworkClient client, ProcessId market, Hash address) {
        NetworkClient live = client.live().accept(Risk.DISPLAY);
        Optional<ProviderStanding> sum = Optional.empty();
        for (int row = 0; ; row += PAGE_ROWS) {
            var seen = MarketClient.await(live, live.process(market, row, PAGE_ROWS));
            MarketState page = NetworkClient.decode(market, MarketState.class, seen.state())
                    .orElseThrow();
            sum = sum.or(() -> Optional.ofNullable(page.providers().get(address))
                            .map(own -> new ProviderStanding(own, 0, Amount.ZERO, 0, false)))
                    .map(earlier -> earlier.plus(page, address));
            if (sum.isEmpty() || Math.max(page.answered().size(), page.trials().size()) < PAGE_ROWS) {
                return sum;
            }
        }
    }

    private ProviderStanding plus(MarketState page, Hash address) {
        List<MarketRequest> open = Stream.concat(page.pending().values().stream(), page.answered().values().stream())
                .filter(request -> request.provider().equals(address))
                .toList();
        long delay = page.outageMillis() + page.terms().orElseThrow().settlementMillis();
        return new ProviderStanding(
                provider,
                units
                        + open.stream()
                                .filter(request -> request.answerSlot() > 0)
                                .mapToLong(MarketRequest::units)
                                .sum(),
                HeldPay.of(page, address).stream().map(HeldPay::amount).reduce(pay, Amount::plus),
                open.stream().mapToLong(request -> request.dueMillis() + delay).reduce(settledMillis, Math::max),
                challenged
                        || page.trials().values().stream()
                                .anyMatch(trial -> trial.provider().equals(address)));
    }

    public boolean isLeaving() {
        return provider.status() == ProviderStatus.LEAVING;
    }

    /** Rounded up to a second. */
    public Optional<Instant> settledBy() {
        return Optional.of(settledMillis)
                .filter(millis -> millis > 0)
                .map(millis -> Instant.ofEpochMilli(millis + 999).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Such as "by 2027-01-09T12:00:00Z, in 14 min". */
    public String whenSettled(long nowMillis) {
        return settledBy()
                .filter(time -> settledMillis > nowMillis)
                .map(time -> "by " + time + ", in "
                        + Durations.format(Math.max(1, (settledMillis - nowMillis) / 1_000) * 1_000))
                .orElse("at once");
    }

    /** Completes the sentence "The stake returns by itself". */
    public String whenReturned(long nowMillis) {
        String afterSales = challenged ? "once the challenges of its answers have ended" : whenSettled(nowMillis);
        return isLeaving()
                ? afterSales
                : "after its provider has left the market and the last answer is paid; if it left now, " + afterSales;
    }
}
