package computer.autonet.client;

import computer.autonet.base.Causes;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a subscriber the items of consecutive pages, and fetches a page only on demand. An empty page ends the stream. */
final class PagedStream<T> implements Flow.Subscription {
    private final Flow.Subscriber<? super T> subscriber;
    private final Supplier<CompletionStage<List<T>>> pages;
    private final Runnable onCancel;
    private final AtomicLong demand = new AtomicLong();

    /** Above zero while a thread sends, so that only one does. */
    private final AtomicInteger wakes = new AtomicInteger();

    private volatile boolean ended;
    private Iterator<T> items = Collections.emptyIterator();
    private @Nullable CompletableFuture<List<T>> next;

    PagedStream(Flow.Subscriber<? super T> subscriber, Supplier<CompletionStage<List<T>>> pages, Runnable onCancel) {
        this.subscriber = subscriber;
        this.pages = pages;
        this.onCancel = onCancel;
    }

    @Override
    public void request(long count) {
        demand.accumulateAndGet(count, (open, more) -> open + more < 0 ? Long.MAX_VALUE : open + more);
        wake();
    }

    @Override
    public void cancel() {
        ended = true;
        onCancel.run();
    }

    private void wake() {
        if (wakes.getAndIncrement() > 0) {
            return;
        }
        try {
            for (int seen = 1; seen > 0; seen = wakes.addAndGet(-seen)) {
                send();
            }
        } catch (RuntimeException e) {
            cancel();
            subscriber.onError(Causes.of(e));
        }
    }

    private void send() {
        while (!ended && demand.get() > 0) {
            if (items.hasNext()) {
                demand.decrementAndGet();
                subscriber.onNext(items.next());
            } else if (next == null) {
                next = pages.get().toCompletableFuture();
                var unused = next.whenComplete((page, failure) -> wake());
            } else if (next.isDone()) {
                items = next.getNow(List.of()).iterator();
                next = null;
                if (!items.hasNext()) {
                    ended = true;
                    subscriber.onComplete();
                }
            } else {
                return;
            }
        }
    }
}
