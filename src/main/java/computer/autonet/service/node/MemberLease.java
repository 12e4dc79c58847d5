package computer.autonet.service.node;

import computer.autonet.adapter.lease.CassandraLease;
import computer.autonet.adapter.lease.LeaseHolding;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lease by which a member shows itself in the keyspace even without shards, and its watch for a second cluster (LEASE-14). */
final class MemberLease {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLease.class);

    private static final String PREFIX = "member-";
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Each look reads the whole table of leases. */
    private static final Duration LOOK = Duration.ofSeconds(15);

    private static final Duration SUSPICIOUS_LOOK = Duration.ofSeconds(5);

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final Lease lease;
    private final SplitDetector detector = new SplitDetector();
    private final CompletableFuture<Void> held = new CompletableFuture<>();
    private volatile List<String> strangers = List.of();

    MemberLease(ActorSystem<?> system) {
        this.system = system;
        this.cluster = Cluster.get(system);
        this.lease = releasedAtTheEnd(system, name(cluster.selfMember().address()));
    }

    static String name(Address member) {
        return PREFIX + ClusterView.place(member);
    }

    /** A lease in this node's name, as Pekko's own are. */
    static Lease releasedAtTheEnd(ActorSystem<?> system, String name) {
        Lease lease = LeaseProvider.get(system)
                .getLease(
                        name,
                        "autonet.lease",
                        Cluster.get(system).selfMember().address().hostPort());
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
                        "autonet-lease-" + name,
                        () -> lease.release().handle((released, failure) -> Done.getInstance()));
        return lease;
    }

    /** Takes the lease, for which an earlier run at this address may have to expire. Call it once, as a member. */
    CompletionStage<Void> hold() {
        take();
        later(LOOK, this::look);
        return held;
    }

    private void take() {
        lease.acquire(lost -> later(RETRY, this::take)).whenComplete((taken, failure) -> {
            if (Boolean.TRUE.equals(taken)) {
                held.complete(null);
            } else {
                later(RETRY, this::take);
            }
        });
    }

    private void later(Duration delay, Runnable task) {
        Runnable unlessEnding = () -> {
            if (CoordinatedShutdown.get(system).getShutdownReason().isEmpty()) {
                task.run();
            }
        };
        system.scheduler().scheduleOnce(delay, unlessEnding, system.executionContext());
    }

    private void look() {
        CassandraLease.holdings((ExtendedActorSystem) Adapter.toClassic(system))
                .thenAccept(this::compare)
                .whenComplete((done, failure) -> later(detector.isSuspicious() ? SUSPICIOUS_LOOK : LOOK, this::look));
    }

    private void compare(List<LeaseHolding> holdings) {
        SortedSet<String> members = new TreeSet<>();
        cluster.state().getMembers().forEach(member -> members.add(ClusterView.place(member.address())));
        SplitDetector.Finding finding = detector.read(
                members,
                holdings.stream()
                        .filter(holding -> holding.lease().startsWith(PREFIX))
                        .collect(Collectors.toMap(
                                holding -> holding.lease().substring(PREFIX.length()), LeaseHolding::epoch)));
        if (!finding.strangers().isEmpty() && !finding.strangers().equals(strangers)) {
            LOG.warn(warning(finding.strangers()));
        }
        strangers = finding.strangers();
        if (finding.giveWay()) {
            cluster.manager().tell(new Down(cluster.selfMember().address()));
        }
    }

    /** HOST:PORT of the nodes that use this keyspace as members of another cluster. */
    List<String> strangers() {
        return strangers;
    }

    static String warning(List<String> strangers) {
        return "CLUSTER_SPLIT: the nodes " + strangers
                + " use this keyspace as another cluster; the smaller cluster leaves and joins the larger, so let them reach each other";
    }
}
