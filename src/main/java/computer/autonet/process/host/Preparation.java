package computer.autonet.process.host;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;

/** Holds the requests of a process while something that its kind needs is loaded before recovery (HOST-21). */
final class Preparation extends AbstractBehavior<Request> {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final HostedKind kind;
    private final ProcessPlacement placement;
    private final StashBuffer<Request> waiting;
    private Duration pause = FIRST_PAUSE;

    private Preparation(
            ActorContext<Request> context, HostedKind kind, ProcessPlacement placement, StashBuffer<Request> waiting) {
        super(context);
        this.kind = kind;
        this.placement = placement;
        this.waiting = waiting;
    }

    /** The process itself where nothing has to be waited for. */
    static Behavior<Request> of(HostedKind kind, ProcessPlacement placement) {
        CompletableFuture<?> first = begun(kind, placement);
        if (first.isDone() && !first.isCompletedExceptionally()) {
            return kind.maker().make(placement);
        }
        return Behaviors.withStash(
                placement.host().settings().maxArrivals(),
                waiting -> Behaviors.setup(context -> {
                    var preparation = new Preparation(context, kind, placement, waiting);
                    preparation.await(first);
                    return preparation;
                }));
    }

    private static CompletableFuture<?> begun(HostedKind kind, ProcessPlacement placement) {
        try {
            return kind.hosting()
                    .prepare(placement.id(), placement.host().blobs().get())
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void await(CompletionStage<?> preparing) {
        getContext()
                .pipeToSelf(
                        preparing,
                        (done, failure) ->
                                new Local.Prepared(Optional.ofNullable(failure).map(Throwable::toString)));
    }

    @Override
    public Receive<Request> createReceive() {
        return newReceiveBuilder()
                .onMessage(Local.Prepared.class, this::onPrepared)
                .onMessage(Local.Prepare.class, now -> {
                    await(begun(kind, placement));
                    return this;
                })
                .onMessage(Local.Stop.class, stop -> Behaviors.stopped())
                .onAnyMessage(this::keep)
                .build();
    }

    private Behavior<Request> onPrepared(Local.Prepared prepared) {
        if (prepared.failure().isEmpty()) {
            return waiting.unstashAll(kind.maker().make(placement));
        }
        getContext()
                .getLog()
                .warn(
                        "{} waits for what it needs, and asks again in {}: {}",
                        placement.id(),
                        pause,
                        prepared.failure().get());
        placement.timers().startSingleTimer(new Local.Prepare(), pause);
        Duration twice = pause.multipliedBy(2);
        pause = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
        return this;
    }

    /** Beyond the bound a request is dropped, as on the network; its sender repeats it. */
    private Behavior<Request> keep(Request request) {
        if (!waiting.isFull()) {
            waiting.stash(request);
        }
        return this;
    }
}
