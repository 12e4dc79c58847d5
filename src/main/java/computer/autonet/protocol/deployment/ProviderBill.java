package computer.autonet.protocol.deployment;

import computer.autonet.base.Amount;

/**
 * A provider's totals over all its leases of one deployment.
 *
 * @param lastEnd why its last lease ended; empty before that
 * @param barredUntilMillis it gets no lease of {@code barredVersion} before this time
 */
public record ProviderBill(
        ReplicaEndpoint endpoint,
        long periods,
        Amount earned,
        ReplicaUsage usage,
        String lastEnd,
        long barredVersion,
        long barredUntilMillis) {
    static ProviderBill first(ReplicaEndpoint endpoint) {
        return new ProviderBill(endpoint, 0, Amount.ZERO, ReplicaUsage.NONE, "", 0, 0);
    }

    ProviderBill at(ReplicaEndpoint next) {
        return new ProviderBill(next, periods, earned, usage, lastEnd, barredVersion, barredUntilMillis);
    }

    ProviderBill paid(Amount price) {
        return new ProviderBill(
                endpoint, periods + 1, earned.plus(price), usage, lastEnd, barredVersion, barredUntilMillis);
    }

    ProviderBill unpaid(Amount price) {
        return new ProviderBill(
                endpoint, periods - 1, earned.minus(price), usage, lastEnd, barredVersion, barredUntilMillis);
    }

    ProviderBill used(ReplicaUsage more) {
        return new ProviderBill(endpoint, periods, earned, usage.plus(more), lastEnd, barredVersion, barredUntilMillis);
    }

    ProviderBill ended(String reason, long version, long untilMillis) {
        return new ProviderBill(endpoint, periods, earned, usage, reason, version, untilMillis);
    }
}
