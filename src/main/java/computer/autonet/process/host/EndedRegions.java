package computer.autonet.process.host;

import computer.autonet.process.pekko.PekkoInternals;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Regions of one kind that ended while shards moved (HOST-29). Pekko has a worker for each shard that moves, and tells it of such an end once. If the
 * worker was still waiting for the other regions, it goes on to wait for the ended one until the hand-off times out, and the shard stands
 * still meanwhile. So it is told again: at once, and whenever shards may begin to move, in case it waited for a third region then.
 */
final class EndedRegions {
    private final Consumer<ActorRef> workers;
    private final Consumer<ActorRef> watcher;
    private final Set<ActorRef> known = new HashSet<>();
    private final Set<ActorRef> ended = new HashSet<>();

    /** @param workers hear of a region that has ended, on any thread */
    EndedRegions(ActorSystem<?> system, String kind, Consumer<ActorRef> workers) {
        this.workers = workers;
        this.watcher = system.systemActorOf(watching(workers), "autonet-ended-" + kind, Props.empty())::tell;
    }

    static EndedRegions of(ActorSystem<?> system, String kind) {
        return new EndedRegions(system, kind, region -> PekkoInternals.announceEndedRegion(system, kind, region));
    }

    /** Watches each region that it is sent. */
    private static Behavior<ActorRef> watching(Consumer<ActorRef> workers) {
        return Behaviors.receive(
                (context, region) -> {
                    Adapter.watch(context, region);
                    return Behaviors.same();
                },
                (context, signal) -> {
                    if (signal instanceof Terminated terminated) {
                        workers.accept(Adapter.toClassic(terminated.getRef()));
                    }
                    return Behaviors.same();
                });
    }

    /**
     * Each time that shards may begin to move.
     *
     * @param regions all that are there
     * @param moving whether a shard moves already
     */
    void look(Set<ActorRef> regions, boolean moving) {
        regions.stream().filter(region -> !known.contains(region)).forEach(watcher);
        known.removeAll(regions);
        ended.addAll(known);
        known.clear();
        known.addAll(regions);
        if (!moving) {
            ended.clear();
        }
        ended.forEach(workers);
    }
}
