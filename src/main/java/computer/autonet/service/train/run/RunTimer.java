package computer.autonet.service.train.run;

import computer.autonet.client.Timer;
import computer.autonet.support.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The timer of embedded participants, which drops its long delays when it is closed. Their phases last days, and a task on the JVM's
 * shared timer would keep the whole training in memory for that long.
 */
final class RunTimer implements Timer, AutoCloseable {
    /** Covers retries and timeouts, which must still fire so that an unanswered read returns its share of the JVM's byte budget. */
    private static final long SHORT_DELAY_MILLIS = 60_000;

    private final ScheduledThreadPoolExecutor longDelays = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.named("autonet-work-timer"), new ThreadPoolExecutor.DiscardPolicy());

    @Override
    public long millis() {
        return MACHINE.millis();
    }

    @Override
    public Executor after(long millis) {
        if (millis <= SHORT_DELAY_MILLIS) {
            return MACHINE.after(millis);
        }
        return task -> {
            var unused = longDelays.schedule(task, millis, TimeUnit.MILLISECONDS);
        };
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        return MACHINE.within(millis, answer);
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        return MACHINE.await(answer);
    }

    @Override
    public boolean isSimulated() {
        return false;
    }

    @Override
    public void close() {
        longDelays.shutdownNow();
    }
}
