package computer.autonet.adapter.wasm;

import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Interruptibly;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/** Runs a program on a thread that is interrupted when time is up. Only for a memory that is then thrown away. */
final class CancellableCall {
    private static final ThreadFactory THREADS = DaemonThreads.named("autonet-resolver", 512 << 20);
    private static final long POLL_MILLIS = 50;

    private CancellableCall() {}

    /** Throws what {@code checkTime} throws. The runtime reports an interrupt as a trap, so no result counts after one. */
    static <T> T run(Supplier<T> work, Runnable checkTime) {
        var result = new CompletableFuture<T>();
        Thread thread = THREADS.newThread(() -> {
            var unused = result.completeAsync(work, Runnable::run);
        });
        thread.start();
        try {
            try {
                while (!hasEnded(thread)) {
                    checkTime.run();
                }
            } finally {
                do {
                    thread.interrupt();
                } while (!hasEnded(thread));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the thread was interrupted");
        }
        return Interruptibly.join(result);
    }

    private static boolean hasEnded(Thread thread) throws InterruptedException {
        thread.join(POLL_MILLIS);
        return !thread.isAlive();
    }
}
