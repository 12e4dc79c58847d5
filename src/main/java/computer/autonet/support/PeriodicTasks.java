package computer.autonet.support;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Repeats tasks on an executor, which by itself would silently drop a task that has thrown once. */
public final class PeriodicTasks {
    private PeriodicTasks() {}

    /**
     * Runs {@code task} after {@code delay}, and again after each {@code pause}, until the executor is shut down.
     *
     * @param failed receives the first of each series of consecutive failures
     */
    public static void repeat(
            ScheduledExecutorService executor,
            Duration delay,
            Duration pause,
            Runnable task,
            Consumer<Throwable> failed) {
        var failing = new AtomicBoolean();
        Runnable guarded = () -> {
            try {
                task.run();
                failing.set(false);
            } catch (RuntimeException | Error e) {
                if (!failing.getAndSet(true) && !executor.isShutdown()) {
                    failed.accept(e);
                }
            }
        };
        var unused =
                executor.scheduleWithFixedDelay(guarded, delay.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }
}
