package computer.autonet.adapter.lease;

import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.JournalSession;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.coordination.lease.LeaseSettings;

/** A lease that is a row in Cassandra, for clusters. */
public final class CassandraLease extends KeptLease {
    /** Pekko creates it by the setting {@code lease-class}. */
    public CassandraLease(LeaseSettings settings, ExtendedActorSystem system) {
        super(settings, system, store(settings.leaseConfig(), system));
    }

    /** Who holds a lease beside this owner, whose earlier lives do not count either. */
    public static CompletionStage<List<String>> otherOwners(ExtendedActorSystem system, String owner) {
        return holdings(system)
                .thenApply(all -> all.stream()
                        .map(LeaseHolding::owner)
                        .filter(other -> !other.equals(owner))
                        .distinct()
                        .toList());
    }

    /**
     * LEASE-11: lets the next holding of each lease have an epoch above this one. One after the other: they are hundreds.
     *
     * @return false if somebody holds one of them
     */
    public static CompletionStage<Boolean> raise(ExtendedActorSystem system, List<String> leases, long epoch) {
        CassandraLeaseStore store = store(system);
        CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
        for (String lease : leases) {
            all = all.thenCompose(free -> free ? store.raise(lease, epoch) : CompletableFuture.completedFuture(false));
        }
        return all;
    }

    /** Every lease that somebody holds, of whatever node. */
    public static CompletionStage<List<LeaseHolding>> holdings(ExtendedActorSystem system) {
        return store(system).holdings();
    }

    private static CassandraLeaseStore store(ExtendedActorSystem system) {
        return store(system.settings().config().getConfig("autonet.lease"), system);
    }

    private static CassandraLeaseStore store(Config settings, ExtendedActorSystem system) {
        String keyspace = settings.getString("keyspace");
        return Leases.get(system)
                .stored(
                        keyspace,
                        () -> new CassandraLeaseStore(
                                JournalSession.of(system, settings.getString("session")),
                                keyspace,
                                settings.getInt("replication-factor")));
    }
}
