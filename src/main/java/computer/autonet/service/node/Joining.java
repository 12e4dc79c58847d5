package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.lease.CassandraLease;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a node finds its cluster. A node without seeds founds one of its own; others join the seeds. The first seed founds the
 * cluster if no other seed answers, but only while no other node holds a lease (LEASE-08): one that comes back while it is cut
 * off, or while the others are busy, would otherwise found a second cluster beside the first. Whoever holds a lease is
 * asked like a seed, since a cluster may have lost all of those.
 */
final class Joining {
    private static final Logger LOG = LoggerFactory.getLogger(Joining.class);

    /** Between two looks at the leases, of which those of dead nodes end by themselves. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** What a member's name as the owner of a lease has before its HOST:PORT. */
    private static final String MEMBER = Node.SYSTEM + "@";

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final List<Address> seeds;
    private final Set<Address> asked = new LinkedHashSet<>();

    private Joining(ActorSystem<?> system, Cluster cluster, List<Address> seeds) {
        this.system = system;
        this.cluster = cluster;
        this.seeds = seeds;
    }

    static void start(ActorSystem<?> system, Config config, List<Address> named) {
        Cluster cluster = Cluster.get(system);
        if (named.isEmpty() || !config.getString("autonet.journal").equals("cassandra")) {
            cluster.manager()
                    .tell(new JoinSeedNodes(
                            named.isEmpty() ? List.of(cluster.selfMember().address()) : named));
            return;
        }
        var joining = new Joining(system, cluster, named);
        if (!joining.isFirstSeed()) {
            joining.ask(List.of());
        }
        joining.look();
    }

    private boolean isFirstSeed() {
        return seeds.get(0).equals(cluster.selfMember().address());
    }

    private void look() {
        String self = cluster.selfMember().address().hostPort();
        CassandraLease.otherOwners((ExtendedActorSystem) Adapter.toClassic(system), self)
                .whenComplete((owners, failure) -> {
                    if (isMember()) {
                        return;
                    }
                    List<String> others = failure == null ? owners : List.of();
                    if (isFirstSeed() && failure != null) {
                        LOG.warn(
                                "the leases cannot be read yet, so this first seed does not form a cluster: {}",
                                failure.toString());
                    } else if (isFirstSeed() && others.isEmpty()) {
                        cluster.manager().tell(new JoinSeedNodes(seeds));
                        return;
                    }
                    ask(others);
                    system.scheduler().scheduleOnce(LOOK, this::look, system.executionContext());
                });
    }

    /** The seeds and these holders of leases, but not this node: the first of a list may found a cluster. */
    private void ask(List<String> holders) {
        int before = asked.size();
        asked.addAll(seeds);
        // A restore holds a lease, too, and is no member.
        holders.stream()
                .filter(owner -> owner.startsWith(MEMBER))
                .forEach(owner -> asked.add(SeedNodes.address(owner.substring(MEMBER.length()))));
        asked.remove(cluster.selfMember().address());
        if (asked.size() > before) {
            cluster.manager().tell(new JoinSeedNodes(List.copyOf(asked)));
        }
    }

    private boolean isMember() {
        MemberStatus status = cluster.selfMember().status();
        return !status.equals(MemberStatus.removed());
    }
}
