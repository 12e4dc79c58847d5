package computer.autonet.engine.work;

import computer.autonet.base.Causes;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.protocol.process.Code;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A step that is taken again whenever something has changed: one at a time, and after a pause if it failed. */
final class Routine {
    private static final Logger LOG = LoggerFactory.getLogger(Routine.class);

    private static final long FIRST_PAUSE_MILLIS = 200;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    /** A project names its task before the task is open; after this many tries something is wrong. */
    private static final int NEWBORN_LOOKS = 6;

    /** How soon it looks again whether the network is fresh. */
    private static final long STALE_PAUSE_MILLIS = 500;

    /** How soon a log is followed again that the network would not let it follow. */
    private static final long LOST_PAUSE_MILLIS = 1_000;

    private final String name;
    private final Timer timer;
    private final Executor executor;
    private final BooleanSupplier open;
    private final BooleanSupplier fresh;
    private final Supplier<CompletionStage<Void>> step;
    private final Consumer<String> troubled;

    /** Wakes since the last look; a look takes all of them, so any number of them waits as one. */
    private final AtomicInteger wakes = new AtomicInteger();

    /** Looks that a pause will start. */
    private final AtomicInteger pausing = new AtomicInteger();

    /** Looks that have ended without their step. Only the pause after the last of them starts another: else each wake would add a chain. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private int failures;

    /**
     * @param name in the program's log
     * @param timer by which it pauses
     * @param open false once no further step is to be taken
     * @param fresh whether the network's answers can be relied on
     * @param troubled is told of failures that another look may not mend
     */
    Routine(
            String name,
            Timer timer,
            Executor executor,
            BooleanSupplier open,
            BooleanSupplier fresh,
            Supplier<CompletionStage<Void>> step,
            Consumer<String> troubled) {
        this.name = name;
        this.timer = timer;
        this.executor = executor;
        this.open = open;
        this.fresh = fresh;
        this.step = step;
        this.troubled = troubled;
    }

    /** Nothing is being done, and nothing will be before a log grows. */
    boolean idle() {
        return wakes.get() == 0 && pausing.get() == 0;
    }

    void wake() {
        if (open.getAsBoolean() && wakes.getAndIncrement() == 0) {
            executor.execute(this::look);
        }
    }

    void wakeLater() {
        if (open.getAsBoolean()) {
            wakeAfter(LOST_PAUSE_MILLIS, () -> true);
        }
    }

    private void lookAgainAfter(long millis) {
        int look = unfinished.incrementAndGet();
        wakeAfter(millis, () -> unfinished.get() == look);
    }

    private void wakeAfter(long millis, BooleanSupplier due) {
        pausing.incrementAndGet();
        timer.after(millis).execute(() -> {
            if (due.getAsBoolean()) {
                wake();
            }
            pausing.decrementAndGet();
        });
    }

    private void look() {
        int taken = wakes.get();
        CompletionStage<Void> looked;
        if (!open.getAsBoolean()) {
            looked = Duty.NOTHING;
        } else if (!fresh.getAsBoolean()) {
            // WORK-12: no act on what may be an old state.
            lookAgainAfter(STALE_PAUSE_MILLIS);
            looked = Duty.NOTHING;
        } else {
            looked = taken();
        }
        looked.whenComplete((done, failure) -> {
            if (failure == null) {
                failures = 0;
            } else if (open.getAsBoolean()) {
                pause(failure);
            }
            if (wakes.addAndGet(-taken) > 0) {
                executor.execute(this::look);
            }
        });
    }

    private CompletionStage<Void> taken() {
        try {
            return step.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void pause(Throwable failure) {
        Throwable cause = Causes.of(failure);
        long pause = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(failures, 16));
        failures++;
        LOG.debug("{} looks again in {} ms", name, pause, cause);
        // What was due a moment ago may be done or too late by now: the next reading shows it.
        boolean overtaken = cause instanceof RefusedException refused
                && (refused.is(Code.WRONG_PHASE)
                        || refused.is(Code.ALREADY_DONE)
                        || (refused.is(Code.NO_SUCH_PROCESS) && failures <= NEWBORN_LOOKS));
        if (!overtaken) {
            troubled.accept(String.valueOf(cause.getMessage()));
        }
        lookAgainAfter(pause);
    }
}
