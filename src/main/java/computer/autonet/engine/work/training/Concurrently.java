package computer.autonet.engine.work.training;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** Runs asynchronous steps with a limit on how many are in progress. */
public final class Concurrently {
    private Concurrently() {}

    /** The results are in the order of the items. A slow step holds up no other. */
    public static <T, R> CompletionStage<List<R>> each(List<T> items, int limit, Function<T, CompletionStage<R>> step) {
        Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
        Runnable admit = () -> Optional.ofNullable(waiting.poll()).ifPresent(turn -> turn.complete(null));
        List<CompletableFuture<R>> results = new ArrayList<>();
        for (T item : items) {
            var turn = new CompletableFuture<Void>();
            waiting.add(turn);
            results.add(turn.thenCompose(admitted -> step.apply(item)).whenComplete((result, failure) -> admit.run()));
        }
        for (int i = 0; i < limit; i++) {
            admit.run();
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(done -> results.stream().map(CompletableFuture::join).toList());
    }
}
