package computer.autonet.client;

import computer.autonet.base.Causes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow.Publisher;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Retries an operation with increasing pauses while only the transport fails.
 *
 * @param tries in all
 * @param firstPauseMillis before the second try; doubles up to {@code longestPauseMillis}
 * @param patienceMillis how long one try may take; of a stream, how long nothing may come
 */
record Retries(int tries, long firstPauseMillis, long longestPauseMillis, long patienceMillis) {
    /**
     * Eleven seconds of pauses where the transport fails at once, a minute and a half where nothing answers: longer than a
     * cluster takes to move a shard.
     */
    static final Retries CALL = new Retries(8, 100, 5_000, 10_000);

    /**
     * Longer than a node looks for a second disk (GATE-16), and short enough that one lost answer does not cost a participant the
     * minute that a phase of a round may take.
     */
    static final Retries BLOB = new Retries(6, 200, 5_000, 25_000);

    /** For calls that retry and time out by themselves. */
    static final Retries NONE = new Retries(1, 0, 0, 0);

    /** The slowest way that a blob still goes in one try. */
    private static final long BYTES_PER_MILLI = 500;

    /** The same for so many bytes that are sent, of whose arrival nothing is heard before the last. */
    static Retries sending(long bytes) {
        return new Retries(
                BLOB.tries,
                BLOB.firstPauseMillis,
                BLOB.longestPauseMillis,
                BLOB.patienceMillis + bytes / BYTES_PER_MILLI);
    }

    <T> CompletionStage<T> run(Timer timer, String what, Supplier<CompletionStage<T>> call) {
        if (equals(NONE)) {
            return call.get();
        }
        return run(
                timer,
                what,
                // A copy: a timeout must not complete the caller's own future.
                () -> timer.within(
                        patienceMillis, call.get().toCompletableFuture().copy()),
                1);
    }

    /**
     * Combines the elements of a stream. A try goes on for as long as elements come; one that is given up takes no further
     * element, so that only one try at a time calls {@code step}.
     *
     * @param first what each try begins with
     */
    <T, R> CompletionStage<R> read(
            Timer timer, String what, Supplier<Publisher<T>> stream, Supplier<R> first, BiFunction<R, T, R> step) {
        return read(timer, what, stream, first, step, all -> all);
    }

    /** @param result what the whole comes to; where it throws, the stream is read again */
    <T, R, S> CompletionStage<S> read(
            Timer timer,
            String what,
            Supplier<Publisher<T>> stream,
            Supplier<R> first,
            BiFunction<R, T, R> step,
            Function<R, S> result) {
        if (equals(NONE)) {
            return Folded.of(stream.get(), first.get(), step).thenApply(result);
        }
        return run(
                timer,
                what,
                () -> Folded.of(stream.get(), first.get(), step, timer.after(patienceMillis))
                        .thenApply(result),
                1);
    }

    private <T> CompletionStage<T> run(Timer timer, String what, Supplier<CompletionStage<T>> call, int attempt) {
        CompletionStage<T> started;
        try {
            started = call.get();
        } catch (RuntimeException e) {
            started = CompletableFuture.failedFuture(e);
        }
        return started.<CompletionStage<T>>handle((value, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.<T>completedFuture(value);
                    }
                    var refusal = Failures.refusal(failure);
                    if (refusal.isPresent() && (attempt >= tries || !Failures.isPassing(failure))) {
                        return CompletableFuture.<T>failedFuture(refusal.get());
                    }
                    if (attempt >= tries) {
                        String outcome = Failures.said(failure)
                                .or(() -> Failures.obstacle(failure))
                                .map(word -> " failed in " + tries + " tries: " + word)
                                .orElse(" got no answer in " + tries + " tries; is a node up and reachable?");
                        return CompletableFuture.<T>failedFuture(
                                new UnreachableException(what + outcome, Causes.of(failure)));
                    }
                    return CompletableFuture.supplyAsync(
                                    () -> run(timer, what, call, attempt + 1), pause(timer, attempt))
                            .thenCompose(next -> next);
                })
                .thenCompose(next -> next);
    }

    /** What waits before the next try. */
    Executor pause(Timer timer, int attempt) {
        return timer.after(Math.min(longestPauseMillis, firstPauseMillis << Math.min(attempt - 1, 16)));
    }
}
