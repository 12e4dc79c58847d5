package computer.autonet.gateway;

import computer.autonet.protocol.process.Code;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.BackpressureTimeoutException;
import org.apache.pekko.stream.StreamIdleTimeoutException;
import org.apache.pekko.stream.javadsl.Source;

/** Counts this node's open streams, in and out. Their number is bounded, because each holds buffers (GATE-06). */
public final class OpenStreams {
    /** GATE-06: a few hundred kilobytes each. */
    static final int MAX = 1_024;

    /** GATE-06: a caller that neither reads nor sends for this time has gone or stalls, and loses its place. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Duration patience;
    private final int max;
    private final Semaphore places;

    public OpenStreams() {
        this(PATIENCE);
    }

    public OpenStreams(Duration patience) {
        this(MAX, patience);
    }

    /** For streams that hold more than buffers. */
    OpenStreams(int max) {
        this(max, PATIENCE);
    }

    private OpenStreams(int max, Duration patience) {
        this.max = max;
        this.patience = patience;
        this.places = new Semaphore(max);
    }

    /** The source, holding a place from its start to its end. */
    public <T> Source<T, NotUsed> bounded(Source<T, NotUsed> source) {
        return Source.lazySource(() -> {
                    if (!places.tryAcquire()) {
                        return Source.<T>failed(full());
                    }
                    return source.backpressureTimeout(patience)
                            .mapError(BackpressureTimeoutException.class, slow -> tooSlow("took"))
                            .watchTermination((any, done) -> {
                                done.whenComplete((end, failure) -> places.release());
                                return NotUsed.getInstance();
                            });
                })
                .mapMaterializedValue(any -> NotUsed.getInstance());
    }

    /** What a caller sends, as long as it does. */
    public <T> Source<T, NotUsed> arriving(Source<T, NotUsed> source) {
        return source.idleTimeout(patience).mapError(StreamIdleTimeoutException.class, slow -> tooSlow("sent"));
    }

    private Problem tooSlow(String did) {
        return Problem.of(
                Status.Code.DEADLINE_EXCEEDED,
                "TOO_SLOW",
                "the caller " + did + " nothing for " + patience.toSeconds() + " s",
                "reopen the stream when the client is ready");
    }

    /** The stage, holding a place until it completes. */
    public <T> CompletionStage<T> bounded(Supplier<CompletionStage<T>> stage) {
        if (!places.tryAcquire()) {
            return CompletableFuture.failedFuture(full());
        }
        return stage.get().whenComplete((value, failure) -> places.release());
    }

    private Problem full() {
        return Problem.of(
                Code.FULL,
                max + " streams are open on this node",
                "close one, repeat in a second, or ask another node");
    }
}
