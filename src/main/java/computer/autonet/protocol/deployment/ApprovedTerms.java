package computer.autonet.protocol.deployment;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Refusal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * What a circle approves.
 *
 * @param price of one replica for one period
 * @param startMillis how long a lease may wait for its first heartbeat
 * @param providers who may take a lease; empty for anyone
 */
public record ApprovedTerms(
        BlobId manifest,
        int minReplicas,
        int maxReplicas,
        Amount price,
        Amount bond,
        long periodMillis,
        long startMillis,
        Optional<Identity> watcher,
        List<Identity> providers) {
    public static final int MAX_REPLICAS = 100;
    private static final long MIN_MILLIS = 1_000;
    private static final long MAX_MILLIS = 86_400_000;

    public ApprovedTerms {
        providers = List.copyOf(providers);
    }

    public boolean allows(Identity provider) {
        return providers.isEmpty() || providers.contains(provider);
    }

    /** Why these terms cannot run on this budget. */
    public Optional<Refusal> unfit(Amount budget) {
        if (minReplicas < 1 || maxReplicas < minReplicas || maxReplicas > MAX_REPLICAS) {
            return DeploymentRules.invalid(
                    "the replicas are " + minReplicas + ".." + maxReplicas, "give a range within 1.." + MAX_REPLICAS);
        }
        if (providers.size() > MAX_REPLICAS || (!providers.isEmpty() && providers.size() < minReplicas)) {
            return DeploymentRules.invalid(
                    "the number of listed providers is " + providers.size(),
                    "list none, or " + minReplicas + " to " + MAX_REPLICAS);
        }
        if (Math.min(periodMillis, startMillis) < MIN_MILLIS || Math.max(periodMillis, startMillis) > MAX_MILLIS) {
            return DeploymentRules.invalid("the period or the start timeout is out of range", "give 1s to 1d");
        }
        if (price.isZero() || bond.isZero()) {
            return DeploymentRules.invalid("the price or the bond is zero", "give more than zero");
        }
        return affordable(budget) < minReplicas
                ? DeploymentRules.invalid(
                        "a budget of " + budget + " ATN does not cover one period", "raise it, or lower the price")
                : Optional.empty();
    }

    /** How many replicas an amount pays for one period, up to the maximum. */
    int affordable(Amount amount) {
        return amount.units()
                .divide(price.units())
                .min(BigInteger.valueOf(maxReplicas))
                .intValue();
    }
}
