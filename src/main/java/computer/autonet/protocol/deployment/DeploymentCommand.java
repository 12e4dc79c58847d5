package computer.autonet.protocol.deployment;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.DistinctEntries;
import computer.autonet.protocol.process.Refusal;
import java.math.BigInteger;
import java.util.Optional;

/** A request to a deployment. */
public sealed interface DeploymentCommand extends Command {
    /** CLOUD-01: creates a deployment for a circle. The creator gets no rights. */
    record Found(Identity owner, ProcessId circle) implements DeploymentCommand, Founding {
        @Override
        public Kind kind() {
            return DeploymentRules.KIND;
        }

        @Override
        public Optional<Backing> backing() {
            return Optional.empty();
        }

        @Override
        public Found with(Backing money) {
            return this;
        }

        @Override
        public Optional<Refusal> unfit(Backing money, Context context) {
            return DeploymentRules.unfit(money, context)
                    .or(() -> money.amount().isZero() && circle.kind() == Kind.DAO
                            ? Optional.empty()
                            : DeploymentRules.invalid(
                                    "a deployment is created for a circle and without money",
                                    "name a circle and lock nothing"));
        }
    }

    /** From the circle's account: runs the next version, with the lock as its budget. */
    record Approve(long version, ApprovedTerms terms, Optional<Backing> backing) implements DeploymentCommand, Backed {
        /** The lock that a circle entrusts, for a version that runs until {@code endMillis} at most. */
        public static AccountCommand.Lock lock(
                ProcessId deployment, long version, ApprovedTerms terms, Amount budget, long endMillis) {
            return new AccountCommand.Lock(
                    deployment,
                    "budget",
                    Asset.ATN,
                    budget,
                    endMillis + DeploymentRules.MARGIN_MILLIS,
                    Optional.of(new Approve(version, terms, Optional.empty())));
        }

        /** When the version with this budget ends at the latest. */
        public static long endMillis(AccountCommand.Lock budget) {
            return Math.max(0, budget.untilMillis()) - DeploymentRules.MARGIN_MILLIS;
        }

        @Override
        public Approve with(Backing money) {
            return new Approve(version, terms, Optional.of(money));
        }

        @Override
        public Optional<Refusal> unfit(Backing money, Context context) {
            return DeploymentRules.unfit(money, context)
                    .or(() -> terms.unfit(money.amount()))
                    .or(() -> DistinctEntries.refusal(context.law(), "listed providers", terms.providers()))
                    .or(() -> {
                        long earliest = context.timestampMillis() + DeploymentRules.MARGIN_MILLIS;
                        return money.untilMillis() > earliest + terms.periodMillis()
                                        && money.untilMillis() <= earliest + DeploymentRules.MAX_LIFE_MILLIS
                                ? Optional.empty()
                                : DeploymentRules.invalid(
                                        "the version would end within one period or after more than 400 days",
                                        "propose it again with another duration");
                    });
        }
    }

    /** From the circle's account: ends the active version. The lock only proves the sender, and returns at once. */
    record Stop(Optional<Backing> backing) implements DeploymentCommand, Backed {
        public static AccountCommand.Lock lock(ProcessId deployment, long nowMillis) {
            return new AccountCommand.Lock(
                    deployment,
                    "stop",
                    Asset.ATN,
                    new Amount(BigInteger.ONE),
                    nowMillis + DeploymentRules.MAX_LIFE_MILLIS,
                    Optional.of(new Stop(Optional.empty())));
        }

        @Override
        public Stop with(Backing money) {
            return new Stop(Optional.of(money));
        }

        @Override
        public Optional<Refusal> unfit(Backing money, Context context) {
            return DeploymentRules.unfit(money, context);
        }
    }

    /** From a provider's account: takes a free place, with the lock as its bond. */
    record TakeLease(long version, ReplicaEndpoint endpoint, Optional<Backing> backing)
            implements DeploymentCommand, Backed {
        public static AccountCommand.Lock lock(ProcessId deployment, DeploymentState state, ReplicaEndpoint endpoint) {
            ActiveVersion active = state.active().orElseThrow();
            return new AccountCommand.Lock(
                    deployment,
                    "replica",
                    Asset.ATN,
                    active.terms().bond(),
                    active.untilMillis(),
                    Optional.of(new TakeLease(state.version(), endpoint, Optional.empty())));
        }

        @Override
        public TakeLease with(Backing money) {
            return new TakeLease(version, endpoint, Optional.of(money));
        }

        @Override
        public Optional<Refusal> unfit(Backing money, Context context) {
            return DeploymentRules.unfit(money, context)
                    .or(() -> endpoint.isWellFormed()
                            ? Optional.empty()
                            : DeploymentRules.invalid("the replica's address is malformed", "write HOST:PORT"));
        }
    }

    /** The provider's heartbeat, with the usage since its last one. */
    record ReportAlive(long lease, ReplicaUsage usage) implements DeploymentCommand, Act {}

    /** The provider gives up its lease, for example because the workload failed. */
    record Vacate(long lease, String reason) implements DeploymentCommand, Act {}

    /** The watcher found a replica down. */
    record ReportDown(Identity provider, long lease) implements DeploymentCommand, Act {}

    /** The watcher sets the number of replicas. */
    record Scale(int replicas) implements DeploymentCommand, Act {}
}
