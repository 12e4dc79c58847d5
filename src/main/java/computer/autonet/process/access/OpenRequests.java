package computer.autonet.process.access;

import computer.autonet.base.Causes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;
import org.jspecify.annotations.Nullable;

/**
 * This node's pending requests, each retried until its deadline because one can be lost while a shard moves (HOST-13).
 * An answer to any attempt completes the request; otherwise a slow host would never satisfy one.
 */
final class OpenRequests {
    /** Before a request is repeated that is known to be lost. */
    private static final Duration SOON = Duration.ofMillis(200);

    private final Set<Open<?>> open = ConcurrentHashMap.newKeySet();
    private final Duration longestInterval;
    private final BiFunction<Duration, Runnable, Cancellable> timers;
    private final BooleanSupplier stopping;

    /** @param stopping whether this node is, and so repeats nothing */
    OpenRequests(
            Duration longestInterval, BiFunction<Duration, Runnable, Cancellable> timers, BooleanSupplier stopping) {
        this.longestInterval = longestInterval;
        this.timers = timers;
        this.stopping = stopping;
    }

    static OpenRequests of(ActorSystem<?> system, Duration longestInterval) {
        var requests = new OpenRequests(
                longestInterval,
                (delay, task) -> system.scheduler().scheduleOnce(delay, task, system.executionContext()),
                () -> CoordinatedShutdown.get(system).getShutdownReason().isPresent());
        Behavior<MemberRemoved> watch = Behaviors.setup(context -> {
            Cluster.get(system).subscriptions().tell(Subscribe.create(context.getSelf(), MemberRemoved.class));
            return Behaviors.receiveMessage(removed -> {
                requests.nodeIsGone();
                return Behaviors.same();
            });
        });
        system.systemActorOf(watch, "autonet-requests", Props.empty());
        return requests;
    }

    /**
     * @param attempt sends the request; fails with a {@link TimeoutException} after the given time, or sooner if it finds no region
     * @param interval until the second attempt; it doubles up to the longest
     * @return the first answer; fails with a {@link TimeoutException} if none came within {@code patience}, or this node stops
     */
    <T> CompletionStage<T> ask(Function<Duration, CompletionStage<T>> attempt, Duration interval, Duration patience) {
        var request = new Open<>(attempt, interval, System.nanoTime() + patience.toNanos());
        open.add(request);
        request.send();
        return request.answer.whenComplete((value, failure) -> {
            open.remove(request);
            request.cancelTimer();
        });
    }

    /** Whatever it had been asked has to be asked again, of those that take over. */
    void nodeIsGone() {
        open.forEach(Open::beginAgain);
    }

    private final class Open<T> {
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final Function<Duration, CompletionStage<T>> attempt;
        private final long deadlineNanos;
        private final Duration firstInterval;
        private final AtomicReference<Duration> interval;
        private @Nullable Cancellable timer;

        Open(Function<Duration, CompletionStage<T>> attempt, Duration interval, long deadlineNanos) {
            this.attempt = attempt;
            this.firstInterval = interval;
            this.interval = new AtomicReference<>(interval);
            this.deadlineNanos = deadlineNanos;
        }

        void send() {
            repeatAfter(interval.getAndUpdate(last -> Collections.min(List.of(last.multipliedBy(2), longestInterval))));
            if (answer.isDone()) {
                return;
            }
            Duration left = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
            // So that an attempt that throws fails the request, too.
            CompletableFuture.completedStage(left).thenCompose(attempt).whenComplete((value, failure) -> {
                if (failure == null) {
                    answer.complete(value);
                } else if (Causes.of(failure) instanceof TimeoutException) {
                    lost();
                } else {
                    answer.completeExceptionally(Causes.of(failure));
                }
            });
        }

        /** The next attempt may be lost, too: a region drops what waits for a shard that was moving. */
        void beginAgain() {
            interval.set(firstInterval);
            lost();
        }

        void lost() {
            unlessOver(() -> repeatAfter(SOON));
        }

        private void unlessOver(Runnable next) {
            if (stopping.getAsBoolean()) {
                giveUp("this node stops");
            } else if (System.nanoTime() - deadlineNanos >= 0) {
                giveUp("no attempt was answered in time");
            } else {
                next.run();
            }
        }

        private void giveUp(String why) {
            answer.completeExceptionally(new TimeoutException(why));
        }

        private void repeatAfter(Duration delay) {
            try {
                setTimer(delay);
            } catch (IllegalStateException noScheduler) {
                giveUp("this node has stopped");
            }
        }

        private synchronized void setTimer(Duration delay) {
            cancelTimer();
            if (!answer.isDone()) {
                timer = timers.apply(delay, () -> unlessOver(this::send));
            }
        }

        synchronized void cancelTimer() {
            if (timer != null) {
                timer.cancel();
            }
        }
    }
}
