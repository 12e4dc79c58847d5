package computer.autonet.ml.inference;

import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Decides when the CPU repeats some of a device's work, so that this takes a bounded share of the time (DEVICE-07). Thread-safe. */
final class SpotChecks implements AutoCloseable {
    /** A check is followed by a pause of this many times its duration. */
    static final int PAUSE_PER_CHECK = 19;

    /** A sixth of the shortest answer time that a worker accepts. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private final LongSupplier nanos;
    private final Duration patience;
    private volatile boolean closed;
    private volatile long nextNanos;
    private CompletableFuture<?> running = CompletableFuture.allOf();
    private CompletableFuture<?> awaited = running;

    SpotChecks(LongSupplier nanos, Duration patience) {
        this.nanos = nanos;
        this.patience = patience;
        this.nextNanos = nanos.getAsLong();
    }

    /**
     * Starts {@code check} if one is due, and waits for the check that runs. One that outlasts the patience goes on in the background.
     *
     * @param check gets the signal to give up
     */
    void offer(Consumer<BooleanSupplier> check) {
        startIfDue(check).join();
    }

    private synchronized CompletableFuture<?> startIfDue(Consumer<BooleanSupplier> check) {
        long start = nanos.getAsLong();
        if (!closed && running.isDone() && start - nextNanos >= 0) {
            running = CompletableFuture.runAsync(
                            () -> check.accept(() -> closed), work -> DaemonThreads.start("autonet-spot-check", work))
                    .handle((done, failure) -> {
                        long end = nanos.getAsLong();
                        nextNanos = end + PAUSE_PER_CHECK * (end - start);
                        return true;
                    });
            awaited =
                    running.thenApply(done -> true).completeOnTimeout(false, patience.toNanos(), TimeUnit.NANOSECONDS);
        }
        return awaited;
    }

    /** Waits until no check uses the model. */
    @Override
    public void close() {
        CompletableFuture<?> last;
        synchronized (this) {
            closed = true;
            last = running;
        }
        last.join();
    }
}
