package computer.autonet.engine.bridge;

import computer.autonet.base.Causes;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Repeats duties on one thread. A duty that fails does not stop the others, and each new failure is reported once. */
public final class BridgeLoop implements AutoCloseable {
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-bridge"));

    /** The duties whose last turn failed, with the reason, which is empty before the first turn has ended. */
    private final Map<Runnable, String> failures = new ConcurrentHashMap<>();

    private final Consumer<String> trouble;

    public BridgeLoop(Consumer<String> trouble) {
        this.trouble = trouble;
    }

    public void repeat(Duration pause, Runnable duty) {
        failures.put(duty, "");
        var unused = thread.scheduleWithFixedDelay(() -> run(duty), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether every duty has had a turn, and its last one succeeded. */
    public boolean isHealthy() {
        return failures.isEmpty();
    }

    private void run(Runnable duty) {
        try {
            duty.run();
            failures.remove(duty);
        } catch (RuntimeException | Error e) {
            // The executor would drop the duty silently after an Error, such as a replay that runs out of memory.
            String message = e instanceof Error
                    ? e.toString()
                    : Objects.requireNonNullElse(Causes.of(e).getMessage(), "the network did not answer");
            if (!message.equals(failures.put(duty, message)) && !thread.isShutdown()) {
                trouble.accept(message);
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            thread.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
