package computer.autonet.process.pekko;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ReceiveTimeout;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.ShardCoordinator$RebalanceWorker$ShardRegionTerminated;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.http.impl.engine.http2.TelemetrySpi;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * The actor paths, messages and log texts of Pekko that Autonet relies on although they are not public API. A message to a path that
 * no longer exists is dropped silently, so {@code PekkoInternalsTest} checks each against the Pekko on the class path.
 */
public final class PekkoInternals {
    /** Part of what Pekko logs when a node's configuration does not match the cluster's. */
    public static final String JOIN_ADVICE = "pekko.cluster.configuration-compatibility-check.enforce-on-join";

    /** How the exceptions of a shard begin that could not store the list of its entities. */
    public static final List<String> ENTITY_STORE_FAILURES =
            List.of("Remember entities store", "Async write timed out");

    /** Runs the cluster's own actors, so the application's work does not delay it. */
    public static final String INTERNAL_DISPATCHER = "pekko.actor.internal-dispatcher";

    static final String REMOTING_TERMINATOR = "/system/remoting-terminator";
    static final String DOWNING_PROVIDER = "/system/cluster/core/daemon/downingProvider";

    /** What {@code pekko.http.http2-telemetry-class} must implement. Pekko silently ignores a class that does not fit, which {@code HeaderLimitTest} would show. */
    public interface Http2Telemetry extends TelemetrySpi {}

    private PekkoInternals() {}

    static String replicator(String role) {
        return "/system/sharding/" + role + "Replicator";
    }

    static String coordinator(String entityType) {
        return "/system/sharding/" + entityType + "Coordinator/singleton/coordinator";
    }

    /** Times out the pending reads and writes of shard placements, so that coordinators repeat them (HOST-28). */
    public static void timeOutPlacements(ActorSystem<?> system, String role) {
        tell(system, replicator(role) + "/*", ReceiveTimeout.getInstance());
    }

    /** Tells the workers that move shards of this entity type that a region has ended (HOST-29). */
    public static void announceEndedRegion(ActorSystem<?> system, String entityType, ActorRef region) {
        tell(
                system,
                coordinator(entityType) + "/*",
                new ShardCoordinator$RebalanceWorker$ShardRegionTerminated(region));
    }

    /** The members that have seen the current gossip, if the event reports them; otherwise none. */
    public static Set<Address> gossipSeenBy(ClusterEvent.ClusterDomainEvent event) {
        return event instanceof ClusterEvent.SeenChanged seen ? CollectionConverters.asJava(seen.seenBy()) : Set.of();
    }

    /** Restarts the split-brain resolver's wait of {@code stable-after}, by repeating that some member is up (NODE-27). */
    public static void postponeDowning(ActorSystem<?> system) {
        for (Member member : Cluster.get(system).state().getMembers()) {
            if (member.status().equals(MemberStatus.up())) {
                tell(system, DOWNING_PROVIDER, new ClusterEvent.MemberUp(member));
                return;
            }
        }
    }

    /** Lets a terminating system end without waiting for its connections to close. */
    public static void abandonConnections(ActorSystem<?> system) {
        tell(system, REMOTING_TERMINATOR, Done.getInstance());
    }

    /**
     * The newest snapshot of a persistence id. Pekko's public API gives it only to the actor that also writes that log.
     *
     * @param store the plugin; empty for the default one
     */
    public static CompletionStage<Optional<Object>> loadSnapshot(
            ActorSystem<?> system, String store, String persistenceId, Duration patience) {
        var request =
                new SnapshotProtocol.LoadSnapshot(persistenceId, SnapshotSelectionCriteria.latest(), Long.MAX_VALUE);
        return Patterns.ask(Persistence.get(system).snapshotStoreFor(store, ConfigFactory.empty()), request, patience)
                .thenApply(answer -> {
                    if (answer instanceof SnapshotProtocol.LoadSnapshotFailed failed) {
                        throw new CompletionException(failed.cause());
                    }
                    return OptionConverters.toJava(((SnapshotProtocol.LoadSnapshotResult) answer).snapshot())
                            .map(SelectedSnapshot::snapshot);
                });
    }

    private static void tell(ActorSystem<?> system, String path, Object message) {
        system.classicSystem().actorSelection(path).tell(message, ActorRef.noSender());
    }
}
