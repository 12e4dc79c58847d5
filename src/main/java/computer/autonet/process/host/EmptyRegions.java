package computer.autonet.process.host;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;

/**
 * Ends the regions of a leaving node that have handed over all their shards (HOST-27). Pekko keeps such a region until it has passed on the
 * requests that wait in it. When all nodes leave, nobody takes the shards that those are for, and the region would wait until its time is up.
 */
final class EmptyRegions {
    private final ActorSystem system;
    private final Duration interval;

    private EmptyRegions(ActorSystem system, Duration interval) {
        this.system = system;
        this.interval = interval;
    }

    /** @param interval between two looks at a region; whoever asked has sent its request again after it */
    static void endWhenLeaving(ActorSystem system, Collection<ActorRef> regions, Duration interval) {
        var empty = new EmptyRegions(system, interval);
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseClusterShardingShutdownRegion(), "autonet-empty-regions", () -> {
                    regions.forEach(empty::lookLater);
                    return CompletableFuture.completedFuture(Done.getInstance());
                });
    }

    private void lookLater(ActorRef region) {
        system.scheduler().scheduleOnce(interval, () -> look(region), system.dispatcher());
    }

    /** Again and again, until the region is empty or the system has ended. */
    private void look(ActorRef region) {
        Patterns.ask(region, ShardRegion.getShardRegionStateInstance(), interval)
                .whenComplete((answer, late) -> {
                    if (answer instanceof ShardRegion.CurrentShardRegionState state
                            && state.getShards().isEmpty()
                            && state.getFailed().isEmpty()) {
                        region.tell(PoisonPill.getInstance(), ActorRef.noSender());
                    } else {
                        lookLater(region);
                    }
                });
    }
}
