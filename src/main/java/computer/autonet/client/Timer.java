package computer.autonet.client;

import computer.autonet.support.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The clock that clients and participants read, and by which they wait: the machine's own, unless all time is simulated. */
public interface Timer {
    Timer MACHINE = new Timer() {
        @Override
        public long millis() {
            return System.currentTimeMillis();
        }

        @Override
        public Executor after(long millis) {
            return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS);
        }

        @Override
        public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
            return answer.orTimeout(millis, TimeUnit.MILLISECONDS);
        }

        @Override
        public <T> T await(CompletableFuture<T> answer) {
            return answer.join();
        }

        @Override
        public Executor blocking() {
            return work -> DaemonThreads.start("autonet-client", work);
        }

        @Override
        public boolean isSimulated() {
            return false;
        }
    };

    /** Milliseconds since 1970. */
    long millis();

    /** Runs each task so much later. */
    Executor after(long millis);

    /** Runs tasks that may call {@link #await}. */
    default Executor blocking() {
        return after(0);
    }

    /** A simulation must be reproducible, so its messages get no random anchor (WORK-01). */
    default boolean isSimulated() {
        return true;
    }

    /** The same future, which fails with a {@link java.util.concurrent.TimeoutException} if it is not complete by then. */
    <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer);

    /**
     * Waits for an answer, on a thread that may.
     *
     * @throws java.util.concurrent.CompletionException with the cause if there is none
     */
    <T> T await(CompletableFuture<T> answer);
}
