package computer.autonet.audit;

import computer.autonet.support.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Does the same with many things, several at a time. A parallel stream would begin anywhere among them, and work that waits for a
 * network's answers has them asked for in its order.
 */
final class Workers {
    private Workers() {}

    /**
     * Begins them in their order and returns their results in that order. When it returns, nothing runs any more.
     *
     * @param threads 1 for that of the caller
     */
    static <T, R> List<R> map(int threads, List<T> all, Function<T, R> work) {
        if (threads == 1 || all.size() < 2) {
            return all.stream().map(work).toList();
        }
        ExecutorService workers =
                Executors.newFixedThreadPool(Math.min(threads, all.size()), DaemonThreads.named("autonet-log-reader"));
        try {
            List<CompletableFuture<R>> results = all.stream()
                    .map(one -> CompletableFuture.supplyAsync(() -> work.apply(one), workers))
                    .toList();
            return results.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            workers.shutdownNow();
            awaitEnd(workers);
        }
    }

    private static void awaitEnd(ExecutorService workers) {
        boolean interrupted = false;
        boolean over = false;
        while (!over) {
            try {
                over = workers.awaitTermination(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
