package computer.autonet.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Combines the elements of a stream into one value when the stream has ended. */
public final class Folded<T, R> implements Subscriber<T> {
    private final BiFunction<R, T, R> step;
    private final CompletableFuture<R> whole = new CompletableFuture<>();
    private R value;
    private @Nullable Subscription stream;
    private boolean begun;
    private boolean heard;
    private boolean ended;

    private Folded(R first, BiFunction<R, T, R> step) {
        this.value = first;
        this.step = step;
    }

    /** @param step a throw ends the stream and fails the stage */
    public static <T, R> CompletionStage<R> of(Publisher<T> stream, R first, BiFunction<R, T, R> step) {
        var folded = new Folded<T, R>(first, step);
        stream.subscribe(folded);
        return folded.whole;
    }

    /**
     * The same, and given up with a {@link TimeoutException} when nothing comes for a while; afterwards {@code step} is not called
     * any more.
     *
     * @param later runs a task when that while has passed
     */
    static <T, R> CompletionStage<R> of(Publisher<T> stream, R first, BiFunction<R, T, R> step, Executor later) {
        var folded = new Folded<T, R>(first, step);
        stream.subscribe(folded);
        // The timer outlives most streams by far, and must not keep them and their elements in memory.
        var open = new AtomicReference<@Nullable Folded<?, ?>>(folded);
        var unused = folded.whole.whenComplete((value, failure) -> open.set(null));
        listen(open, later);
        return folded.whole;
    }

    private static void listen(AtomicReference<@Nullable Folded<?, ?>> open, Executor later) {
        later.execute(() -> {
            Folded<?, ?> folded = open.get();
            if (folded == null) {
                return;
            }
            if (folded.silentSinceLastAsked()) {
                folded.end(new TimeoutException());
            } else {
                listen(open, later);
            }
        });
    }

    private synchronized boolean silentSinceLastAsked() {
        boolean silent = !heard;
        heard = false;
        return silent;
    }

    /** All elements in order; for streams whose length is bounded. */
    public static <T> CompletionStage<List<T>> list(Publisher<T> stream) {
        return of(stream, new ArrayList<T>(), (all, next) -> {
                    all.add(next);
                    return all;
                })
                .thenApply(all -> all);
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        boolean late;
        synchronized (this) {
            stream = subscription;
            late = ended;
        }
        if (late) {
            subscription.cancel();
        } else {
            // The first element may say that nobody wants the others.
            subscription.request(1);
        }
    }

    @Override
    public void onNext(T item) {
        try {
            Subscription open = take(item);
            if (open != null) {
                open.request(Long.MAX_VALUE);
            }
        } catch (RuntimeException e) {
            end(e);
        }
    }

    /** @return whom to ask for all others, if this was the first */
    private synchronized @Nullable Subscription take(T item) {
        if (ended) {
            return null;
        }
        heard = true;
        value = step.apply(value, item);
        boolean first = !begun;
        begun = true;
        return first ? stream : null;
    }

    /** Whoever hears of the end can rely on it that no element is being taken. */
    private void end(Throwable failure) {
        Subscription open;
        synchronized (this) {
            open = stream;
            ended = true;
        }
        whole.completeExceptionally(failure);
        if (open != null) {
            open.cancel();
        }
    }

    @Override
    public void onError(Throwable failure) {
        whole.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        whole.complete(value);
    }
}
