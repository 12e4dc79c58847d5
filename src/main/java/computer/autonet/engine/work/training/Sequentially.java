package computer.autonet.engine.work.training;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs asynchronous steps in sequence, so that only one model is in memory at a time. */
public final class Sequentially {
    private Sequentially() {}

    public static <T, R> CompletionStage<List<R>> each(List<T> items, Function<T, CompletionStage<R>> step) {
        CompletionStage<List<R>> done = CompletableFuture.completedFuture(new ArrayList<>());
        for (T item : items) {
            done = done.thenCompose(results -> step.apply(item).thenApply(result -> {
                results.add(result);
                return results;
            }));
        }
        return done;
    }
}
