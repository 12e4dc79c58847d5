package computer.autonet.service.local;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** Sends a subscriber the items 0, 1, 2 and so on, as far as it requests them. */
public final class IndexedFeed<T> implements Flow.Subscription {
    private final Flow.Subscriber<? super T> subscriber;
    private final IntFunction<Optional<T>> items;
    private final boolean live;
    private final Executor executor;
    private final AtomicLong requested = new AtomicLong();

    /** Above zero while a thread sends, so that only one does. */
    private final AtomicInteger wakes = new AtomicInteger();

    private volatile boolean ended;
    private int sent;

    /** At a missing item a live feed waits for {@link #wake}, and any other completes. */
    public IndexedFeed(
            Flow.Subscriber<? super T> subscriber, IntFunction<Optional<T>> items, boolean live, Executor executor) {
        this.subscriber = subscriber;
        this.items = items;
        this.live = live;
        this.executor = executor;
    }

    @Override
    public void request(long count) {
        requested.addAndGet(Math.min(count, Integer.MAX_VALUE));
        wake();
    }

    @Override
    public void cancel() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    public void wake() {
        if (wakes.getAndIncrement() == 0) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        try {
            for (int seen = wakes.get(); seen > 0; seen = wakes.addAndGet(-seen)) {
                sendAvailable();
            }
        } catch (RuntimeException e) {
            ended = true;
            subscriber.onError(e);
        }
    }

    private void sendAvailable() {
        while (!ended && sent < requested.get()) {
            Optional<T> item = items.apply(sent);
            if (item.isPresent()) {
                sent++;
                subscriber.onNext(item.get());
            } else if (live) {
                return;
            } else {
                ended = true;
                subscriber.onComplete();
            }
        }
    }
}
