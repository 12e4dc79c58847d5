package computer.autonet.client;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts a client's waits for checkpoints. They have their own limit, so a caller's timeout should not end them. */
final class CheckpointWaits {
    private final Timer timer;
    private final AtomicInteger open = new AtomicInteger();
    private volatile long endedMillis = Long.MIN_VALUE;

    CheckpointWaits(Timer timer) {
        this.timer = timer;
    }

    <T> CompletionStage<T> during(CompletionStage<T> wait) {
        open.incrementAndGet();
        return wait.whenComplete((value, failure) -> {
            endedMillis = timer.millis();
            open.decrementAndGet();
        });
    }

    boolean anyWithin(Duration period) {
        return open.get() > 0 || endedMillis > timer.millis() - period.toMillis();
    }
}
