package computer.autonet.service.node;

import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a replication pass whenever membership changes, and reports how many blobs depend on this node (BLOB-14). */
final class RedundancyMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RedundancyMonitor.class);

    /** The pause after a pass that leaves blobs at risk doubles up to this many intervals. */
    private static final int LONGEST_PAUSE = 64;

    /** Gives this node's blobs a copy elsewhere. It must be cheap while nothing has changed. */
    interface Pass {
        /** Returns the number of blobs that would still be lost with this node. */
        long run(Object membership) throws InterruptedException, ExecutionException;
    }

    /** @param atRisk empty if the pass failed */
    private record Result(Object membership, Optional<Long> atRisk) {}

    private final Supplier<Object> membership;
    private final Pass pass;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-redundancy"));

    private volatile Optional<Result> last = Optional.empty();

    /** Both in intervals, and used by the thread alone. */
    private int pause = 1;

    private int waited;

    /** @param membership a value that differs whenever the set of nodes does */
    RedundancyMonitor(Supplier<Object> membership, Pass pass) {
        this.membership = membership;
        this.pass = pass;
    }

    void start(Duration interval) {
        var unused = thread.scheduleWithFixedDelay(
                this::tick, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Empty until a pass has completed under the current membership: an older count promises nothing. */
    Optional<Long> atRisk() {
        return resultFor(membership.get()).flatMap(Result::atRisk);
    }

    private Optional<Result> resultFor(Object nodes) {
        return last.filter(result -> result.membership().equals(nodes));
    }

    void tick() {
        Object nodes = membership.get();
        boolean changed = resultFor(nodes).isEmpty();
        if (!changed && ++waited < pause) {
            return;
        }
        Optional<Long> atRisk = run(nodes);
        last = Optional.of(new Result(nodes, atRisk));
        waited = 0;
        pause = changed || atRisk.equals(Optional.of(0L)) ? 1 : Math.min(LONGEST_PAUSE, 2 * pause);
    }

    private Optional<Long> run(Object nodes) {
        try {
            return Optional.of(pass.run(nodes));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException e) {
            LOG.info("the copies of this node's blobs could not be checked, and are checked again: {}", e.toString());
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
