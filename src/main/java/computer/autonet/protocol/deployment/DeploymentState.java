package computer.autonet.protocol.deployment;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * A service that one circle controls.
 *
 * @param version the number of approvals so far
 * @param paid to providers, over all versions
 * @param returned to the circle, over all versions
 * @param lastEnd why the last version ended; empty before that
 */
public record DeploymentState(
        Optional<ProcessId> circle,
        long version,
        Optional<ActiveVersion> active,
        Amount paid,
        Amount returned,
        String lastEnd,
        SortedMap<Identity, ReplicaLease> leases,
        SortedMap<Identity, ProviderBill> bills) {
    public DeploymentState {
        leases = Tables.copyOf(leases);
        bills = Tables.copyOf(bills);
    }

    static DeploymentState initial(Optional<ProcessId> circle) {
        return new DeploymentState(
                circle, 0, Optional.empty(), Amount.ZERO, Amount.ZERO, "", Tables.empty(), Tables.empty());
    }

    /** CLOUD-03: why a provider gets no lease of the active version now. */
    public Optional<Refusal> againstLease(Identity provider, Hash owner, long nowMillis) {
        ActiveVersion running = active.orElseThrow();
        if (!running.terms().allows(provider)) {
            return Optional.of(
                    new Refusal(Code.NOT_AUTHORISED, "the provider is not listed", "ask the circle to list it"));
        }
        if (leases.containsKey(provider)
                || leases.values().stream().anyMatch(lease -> lease.owner().equals(owner))) {
            return Optional.of(
                    new Refusal(Code.ALREADY_JOINED, "the provider's owner has a lease", "run one replica per owner"));
        }
        ProviderBill bill = bills.get(provider);
        if (bill != null && bill.barredVersion() == version && nowMillis < bill.barredUntilMillis()) {
            return Optional.of(
                    new Refusal(Code.STILL_LOCKED, "the provider lost a lease recently", "retry in a few periods"));
        }
        return leases.size() < running.places()
                ? Optional.empty()
                : Optional.of(new Refusal(Code.FULL, "all places are taken", "wait for a free one"));
    }

    DeploymentState approved(ActiveVersion next) {
        return new DeploymentState(circle, version + 1, Optional.of(next), paid, returned, lastEnd, leases, bills);
    }

    DeploymentState ended(String reason, Amount rest) {
        return new DeploymentState(circle, version, Optional.empty(), paid, returned.plus(rest), reason, leases, bills);
    }

    DeploymentState spent(Amount price) {
        return new DeploymentState(
                circle, version, active.map(ActiveVersion::paid), paid.plus(price), returned, lastEnd, leases, bills);
    }

    DeploymentState unspent(Amount price) {
        return new DeploymentState(
                circle, version, active, paid.minus(price), returned.plus(price), lastEnd, leases, bills);
    }

    DeploymentState withoutBill(Identity provider) {
        return new DeploymentState(
                circle, version, active, paid, returned, lastEnd, leases, Tables.without(bills, provider));
    }

    DeploymentState withActive(UnaryOperator<ActiveVersion> change) {
        return new DeploymentState(circle, version, active.map(change), paid, returned, lastEnd, leases, bills);
    }

    DeploymentState withLeases(SortedMap<Identity, ReplicaLease> next) {
        return new DeploymentState(circle, version, active, paid, returned, lastEnd, next, bills);
    }

    DeploymentState withBill(Identity provider, ProviderBill bill) {
        return new DeploymentState(
                circle, version, active, paid, returned, lastEnd, leases, Tables.with(bills, provider, bill));
    }

    public ProviderBill bill(Identity provider) {
        return Tables.at(bills, provider);
    }
}
