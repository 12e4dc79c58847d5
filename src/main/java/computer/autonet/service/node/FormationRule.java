package computer.autonet.service.node;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.Address;

/** Decides when a node that has found no cluster may try to form one on its keyspace (LEASE-08). Times are in nanoseconds. */
final class FormationRule {
    /** The first seed's head start, so that it is usually the oldest member. */
    static final Duration HEAD_START = Duration.ofSeconds(20);

    /** After an outage of the database all leases have expired, and running members need this long to renew theirs. */
    static final Duration QUIET = Duration.ofSeconds(5);

    private final boolean eligible;
    private long earliest;

    /** @param delay see {@link #delay} */
    FormationRule(Optional<Duration> delay, long now) {
        this.eligible = delay.isPresent();
        this.earliest = now + delay.orElse(Duration.ZERO).toNanos();
    }

    /**
     * How long a node leaves the formation to others; empty if it never forms a cluster.
     *
     * @param wasMember its data folder shows that it has the right journal
     */
    static Optional<Duration> delay(Config config, List<Address> seeds, Address self, boolean wasMember) {
        if (!config.getString(SporeStart.SETTING).isEmpty()) {
            return Optional.empty();
        }
        if (seeds.isEmpty() || seeds.get(0).equals(self)) {
            return Optional.of(Duration.ZERO);
        }
        return seeds.contains(self) || (wasMember && config.getBoolean("autonet.cluster.hosts"))
                ? Optional.of(HEAD_START)
                : Optional.empty();
    }

    /** @param vacant whether a prompt reading of the leases showed no other holder */
    boolean allows(long now, boolean vacant) {
        if (!vacant && now + QUIET.toNanos() - earliest > 0) {
            earliest = now + QUIET.toNanos();
        }
        return eligible && vacant && now - earliest >= 0;
    }
}
