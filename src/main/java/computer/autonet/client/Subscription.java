package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a log from a slot on: delivers each entry once and in order, whatever happens to the connection (WORK-03). Its
 * consumer handles one entry at a time and applies back-pressure to the stream.
 */
public final class Subscription implements AutoCloseable {
    private static final Retries PAUSES = new Retries(Integer.MAX_VALUE, 100, 5_000, 0);

    /** A stream that is reset sooner has not met a proxy's idle timeout, and is reopened with backoff. */
    private static final long MIN_IDLE_NANOS = 500_000_000;

    private final GatewayApi gateway;
    private final Timer timer;
    private final ProcessId process;
    private final Consumer<SealedEntry> consumer;
    private final Runnable blind;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private volatile long nextSlot;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean closed;
    private volatile @Nullable Connection connection;

    Subscription(
            GatewayApi gateway,
            Timer timer,
            ProcessId process,
            long fromSlot,
            Consumer<SealedEntry> consumer,
            Runnable blind) {
        this.gateway = gateway;
        this.timer = timer;
        this.process = process;
        this.nextSlot = fromSlot;
        this.consumer = consumer;
        this.blind = blind;
    }

    /** Completes when closed; fails if the node refuses, the log is corrupt or the consumer throws. */
    public CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public void close() {
        closed = true;
        Connection open = connection;
        if (open != null) {
            open.cancel();
        }
        ended.complete(null);
    }

    void connect() {
        if (closed) {
            return;
        }
        var request = WatchRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromSlot(nextSlot)
                .build();
        var next = new Connection();
        connection = next;
        try {
            gateway.watch(request).subscribe(next);
        } catch (RuntimeException e) {
            next.end(e);
        }
        if (closed) {
            close();
        }
    }

    /** One stream of entries, from its first to its end; it ends once, whoever ends it. */
    private final class Connection implements Flow.Subscriber<WatchResponse> {
        private final AtomicBoolean over = new AtomicBoolean();
        private final long openedNanos = System.nanoTime();
        private volatile Flow.@Nullable Subscription stream;

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            stream = subscription;
            // A stream may begin after close(), which then had nothing to cancel.
            if (closed) {
                subscription.cancel();
            } else {
                subscription.request(1);
            }
        }

        /** The next is asked for when this one has been taken, so that a slow consumer holds the node back. */
        @Override
        public void onNext(WatchResponse response) {
            if (over.get()) {
                return;
            }
            try {
                take(response);
            } catch (RuntimeException e) {
                cancel();
                end(e);
                return;
            }
            Flow.Subscription open = stream;
            if (open != null) {
                open.request(1);
            }
        }

        @Override
        public void onError(Throwable failure) {
            end(failure);
        }

        @Override
        public void onComplete() {
            end(null);
        }

        void cancel() {
            Flow.Subscription open = stream;
            if (open != null) {
                open.cancel();
            }
        }

        void end(@Nullable Throwable failure) {
            if (!over.compareAndSet(false, true)) {
                return;
            }
            if (failure != null && Failures.isReset(failure) && System.nanoTime() - openedNanos > MIN_IDLE_NANOS) {
                // NET-04: a quiet log is no outage.
                failures.set(0);
                connect();
            } else {
                reconnect(failure);
            }
        }
    }

    private void take(WatchResponse response) {
        SealedEntry entry =
                EntryCodec.read(process, Bytes.of(response.getEntry().toByteArray()));
        long slot = entry.draft().slot();
        if (closed || slot < nextSlot) {
            return;
        }
        if (slot > nextSlot) {
            throw new GapException("slot " + slot + " came where " + nextSlot + " was due");
        }
        try {
            consumer.accept(entry);
        } catch (RuntimeException e) {
            ended.completeExceptionally(e);
            closed = true;
            throw e;
        }
        nextSlot = slot + 1;
        failures.set(0);
    }

    private void reconnect(@Nullable Throwable failure) {
        if (closed) {
            return;
        }
        if (failure != null) {
            Throwable cause = Causes.of(failure);
            var refusal = Failures.refusal(cause);
            if (!Failures.isPassing(cause) || cause instanceof CorruptEntryException) {
                closed = true;
                ended.completeExceptionally(refusal.<Throwable>map(r -> r).orElse(cause));
                return;
            }
            blind.run();
        }
        PAUSES.pause(timer, failures.incrementAndGet()).execute(this::connect);
    }

    /** The node skipped entries: the stream is opened again at the first one that is missing. */
    private static final class GapException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        GapException(String what) {
            super(what);
        }
    }
}
