package computer.autonet.protocol.market;

import computer.autonet.base.Amount;

/**
 * What protects a provider from fines in a market with an economy (MARKET-29, MARKET-30).
 *
 * @param amount half of what its answers have earned since it joined, less its fines
 * @param excusedThrough the newest request that it may miss for free, because of an outage
 */
public record FineLimit(Amount amount, long excusedThrough) {
    static final FineLimit NONE = new FineLimit(Amount.ZERO, 0);

    /** The provider has not been heard from since an outage, so it may not have reconnected. */
    private static final long ALL = Long.MAX_VALUE;

    boolean excuses(long request) {
        return request <= excusedThrough;
    }

    /** No fine exceeds the stake, so the amount stops there and cannot overflow. */
    FineLimit earning(Amount pay, Amount stake) {
        Amount room = stake.minus(stake.min(amount));
        return new FineLimit(amount.plus(pay.share(1, 2).min(room)), excusedThrough);
    }

    FineLimit fined(Amount fine) {
        return new FineLimit(amount.minus(fine), excusedThrough);
    }

    FineLimit afterOutage() {
        return new FineLimit(amount, ALL);
    }

    /** The first request to end after an outage limits the excuse to those that are pending then. */
    FineLimit resumed(long newestPending) {
        return excusedThrough == ALL ? new FineLimit(amount, newestPending) : this;
    }
}
