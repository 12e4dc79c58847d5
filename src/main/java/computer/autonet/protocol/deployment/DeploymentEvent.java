package computer.autonet.protocol.deployment;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Event;
import java.util.Optional;

/** A change of a deployment. */
public sealed interface DeploymentEvent extends Event {
    DeploymentState evolve(DeploymentState state);

    /** The deployment exists and waits for its first approval. */
    record Founded(ProcessId circle) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return DeploymentState.initial(Optional.of(circle));
        }
    }

    /** The circle approved the next version. */
    record Approved(ActiveVersion version) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.approved(version);
        }
    }

    /** A provider took a place. */
    record Leased(Identity provider, ReplicaLease lease, ReplicaEndpoint endpoint) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.withLeases(Tables.with(state.leases(), provider, lease))
                    .withBill(
                            provider,
                            state.bills()
                                    .getOrDefault(provider, ProviderBill.first(endpoint))
                                    .at(endpoint));
        }
    }

    /** A provider sent its heartbeat. */
    record Reported(Identity provider, ReplicaUsage usage) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            ReplicaLease lease = Tables.at(state.leases(), provider)
                    .heard(state.active().orElseThrow().period());
            return state.withLeases(Tables.with(state.leases(), provider, lease))
                    .withBill(provider, state.bill(provider).used(usage));
        }
    }

    /** A provider was paid for a period. */
    record Paid(Identity provider, Amount amount) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.spent(amount).withBill(provider, state.bill(provider).paid(amount));
        }
    }

    /** A lease ended and its bond returned. */
    record Freed(Identity provider, String reason, long barredUntilMillis) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.withLeases(Tables.without(state.leases(), provider))
                    .withBill(provider, state.bill(provider).ended(reason, state.version(), barredUntilMillis));
        }
    }

    /** The watcher changed the target. */
    record Scaled(int replicas) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.withActive(active -> active.scaled(replicas));
        }
    }

    /** The next period began. */
    record PeriodBegan(long dueMillis) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.withActive(active -> active.scheduled(active.period() + 1, dueMillis));
        }
    }

    /** The version ended and the rest of its budget returned. */
    record Ended(String reason, Amount returned) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.ended(reason, returned);
        }
    }

    /** The bill of a provider without a lease made room for a new one. The totals still include it. */
    record BillDropped(Identity provider) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            return state.withoutBill(provider);
        }
    }

    /** A payment failed, because the budget's lock had expired and was withdrawn. */
    record Unpaid(Identity provider, Amount amount) implements DeploymentEvent {
        @Override
        public DeploymentState evolve(DeploymentState state) {
            ProviderBill bill = state.bills().get(provider);
            return bill != null && bill.earned().covers(amount)
                    ? state.unspent(amount).withBill(provider, bill.unpaid(amount))
                    : state.unspent(amount);
        }
    }
}
