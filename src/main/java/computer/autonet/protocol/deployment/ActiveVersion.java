package computer.autonet.protocol.deployment;

import computer.autonet.base.Amount;

/**
 * The approved version that is running, with its budget.
 *
 * @param lock the budget, in the circle's account; it expires at {@code untilMillis}
 * @param target the number of replicas wanted
 * @param period counts from 1, and ends at {@code dueMillis}
 */
public record ActiveVersion(
        ApprovedTerms terms, long lock, long untilMillis, Amount remaining, int target, long period, long dueMillis) {
    /** The number of leases that are wanted and that the budget covers. */
    public int places() {
        return Math.min(target, terms.affordable(remaining));
    }

    public long endMillis() {
        return untilMillis - DeploymentRules.MARGIN_MILLIS;
    }

    ActiveVersion paid() {
        return new ActiveVersion(terms, lock, untilMillis, remaining.minus(terms.price()), target, period, dueMillis);
    }

    ActiveVersion scaled(int replicas) {
        return new ActiveVersion(terms, lock, untilMillis, remaining, replicas, period, dueMillis);
    }

    ActiveVersion scheduled(long number, long due) {
        return new ActiveVersion(terms, lock, untilMillis, remaining, target, number, due);
    }
}
