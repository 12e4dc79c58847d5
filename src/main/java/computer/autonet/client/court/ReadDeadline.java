package computer.autonet.client.court;

import computer.autonet.client.Timer;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * One time limit for a series of reads whose length strangers control.
 *
 * @param endMillis by the timer; {@link #NEVER} for no limit
 */
record ReadDeadline(Timer timer, long endMillis) {
    static final long NEVER = Long.MAX_VALUE;

    boolean isOver() {
        return timer.millis() >= endMillis;
    }

    /** @throws CompletionException if the read fails, or the time is over */
    <T> T await(CompletionStage<T> read) {
        if (endMillis == NEVER) {
            return timer.await(read.toCompletableFuture());
        }
        if (isOver()) {
            throw new CompletionException(new TimeoutException("reading the courts took too long"));
        }
        return timer.await(timer.within(
                endMillis - timer.millis(), read.toCompletableFuture().copy()));
    }
}
