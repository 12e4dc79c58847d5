package computer.autonet.process.host;

import computer.autonet.process.pekko.PekkoInternals;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/**
 * Has shard coordinators repeat what waits for a member that is gone (HOST-28). A coordinator records each placement with the other
 * members, in a small cluster with all of them, and places nothing else meanwhile. Pekko waits for a removed member until
 * {@code updating-state-timeout}, which must be long, since it also bounds writes to the database. So the wait is timed out early.
 */
final class PlacementRetries {
    /** For the replicator to hear of the removal, too. */
    private static final Duration DELAY = Duration.ofMillis(100);

    private PlacementRetries() {}

    /** @param role of the members that host */
    static void start(ActorSystem<?> system, String role) {
        Runnable timeOut = () -> PekkoInternals.timeOutPlacements(system, role);
        Behavior<MemberRemoved> watch = Behaviors.setup(context -> {
            Cluster.get(system).subscriptions().tell(Subscribe.create(context.getSelf(), MemberRemoved.class));
            return Behaviors.receiveMessage(removed -> {
                if (removed.member().hasRole(role)) {
                    system.scheduler().scheduleOnce(DELAY, timeOut, system.executionContext());
                }
                return Behaviors.same();
            });
        });
        system.systemActorOf(watch, "autonet-placement-retries", Props.empty());
    }
}
