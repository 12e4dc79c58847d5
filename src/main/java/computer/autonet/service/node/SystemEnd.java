package computer.autonet.service.node;

import computer.autonet.process.pekko.PekkoInternals;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of an actor system that somebody waits for, in bounded time. Of connections to nodes that have given this one up,
 * Pekko's remoting can wait for ever for one to close. The processes have stopped by then, so after the time that the last phase
 * of the shutdown has, the system ends without those connections, and a new one can take its place.
 */
final class SystemEnd {
    private static final Logger LOG = LoggerFactory.getLogger(SystemEnd.class);

    private SystemEnd() {}

    /** Completes once, when the system has ended or has had its time to, twice. */
    static CompletableFuture<Done> of(ActorSystem<?> system) {
        var ended = new CompletableFuture<Done>();
        system.getWhenTerminated().thenAccept(ended::complete);
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        String last = CoordinatedShutdown.PhaseActorSystemTerminate();
        long patienceMillis = shutdown.timeout(last).toMillis();
        Executor later = CompletableFuture.delayedExecutor(patienceMillis, TimeUnit.MILLISECONDS);
        shutdown.addTask(last, "autonet-ending", () -> {
            later.execute(() -> {
                if (!ended.isDone()) {
                    LOG.warn(
                            "connections to other nodes did not close within {} ms; shutting down anyway",
                            patienceMillis);
                    PekkoInternals.abandonConnections(system);
                    later.execute(() -> giveUp(ended, patienceMillis));
                }
            });
            return CompletableFuture.completedFuture(Done.getInstance());
        });
        return ended;
    }

    /** What is left of it ends with the JVM. */
    private static void giveUp(CompletableFuture<Done> ended, long patienceMillis) {
        if (ended.complete(Done.getInstance())) {
            LOG.warn(
                    "the actor system did not terminate within {} ms of its last phase; abandoning it",
                    2 * patienceMillis);
        }
    }
}
