package computer.autonet.engine.batch;

import computer.autonet.base.Causes;
import computer.autonet.support.DaemonThreads;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs blocking work on other threads, and its consequences one at a time on the thread that owns a job's state. */
final class BatchLoop implements AutoCloseable {
    /** Both are bounded by the open pieces and checks. */
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();

    private final ExecutorService pool = Executors.newCachedThreadPool(DaemonThreads.named("autonet-piece"));

    <T> void start(Supplier<T> work, Consumer<T> then) {
        when(CompletableFuture.supplyAsync(work, pool), then, BatchLoop::rethrow);
    }

    <T> void when(CompletableFuture<T> work, Consumer<T> then, Consumer<Throwable> otherwise) {
        var unused = work.whenComplete((result, failure) ->
                events.add(failure == null ? () -> then.accept(result) : () -> otherwise.accept(Causes.of(failure))));
    }

    static void rethrow(Throwable failure) {
        throw failure instanceof RuntimeException known ? known : new CompletionException(failure);
    }

    /** Handles all finished work, after waiting at most this long for some. */
    void step(long millis) {
        try {
            for (Runnable event = events.poll(millis, TimeUnit.MILLISECONDS); event != null; event = events.poll()) {
                event.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    @Override
    public void close() {
        pool.shutdown();
    }
}
