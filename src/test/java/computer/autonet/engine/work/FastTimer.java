package computer.autonet.engine.work;

import computer.autonet.client.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A clock that runs fast, so that a test need not wait for whom it does.
 *
 * @param times as fast as the machine's
 */
public record FastTimer(int times, long beganMillis) implements Timer {
    public FastTimer(int times) {
        this(times, MACHINE.millis());
    }

    @Override
    public long millis() {
        return beganMillis + times * (MACHINE.millis() - beganMillis);
    }

    @Override
    public Executor after(long millis) {
        return MACHINE.after(millis / times);
    }

    /** An answer takes as long as it takes. */
    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        return MACHINE.within(millis, answer);
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        return MACHINE.await(answer);
    }
}
