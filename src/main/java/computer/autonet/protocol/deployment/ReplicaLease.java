package computer.autonet.protocol.deployment;

import computer.autonet.base.Hash;

/**
 * A provider's right to run one replica.
 *
 * @param number the slot of the entry that granted it
 * @param owner the provider's registered owner, or its own address
 * @param lock the bond, in the provider's account
 * @param readyPeriod the period of the first heartbeat; 0 before it
 * @param heardPeriod the period of the last heartbeat, or else of the grant
 */
public record ReplicaLease(long number, Hash owner, long lock, long readyPeriod, long heardPeriod) {
    public boolean isReady() {
        return readyPeriod > 0;
    }

    public boolean hasReported(long period) {
        return isReady() && heardPeriod == period;
    }

    ReplicaLease heard(long period) {
        return new ReplicaLease(number, owner, lock, isReady() ? readyPeriod : period, period);
    }
}
