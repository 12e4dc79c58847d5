package computer.autonet.engine.work;

import computer.autonet.base.Causes;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.process.Code;
import computer.autonet.support.LateLogger;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A step that is taken again whenever something has changed: one at a time, and after a pause if it failed. */
final class Routine {

    private static final long FIRST_PAUSE_MILLIS = 200;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    /** A project names its task before the task is open; after this many tries something is wrong. */
    private static final int NEWBORN_LOOKS = 6;

    /** How soon it looks again whether the network is fresh. */
    private static final long STALE_PAUSE_MILLIS = 500;

    /** How soon a log is followed again that the network would not let it follow. */
    private static final long LOST_PAUSE_MILLIS = 1_000;

    /** An {@link Error} may pass, as a shortage of memory can. After this many in a row it is taken to be permanent. */
    private static final int MAX_ERRORS = 3;

    private final String name;
    private final Timer timer;
    private final Executor executor;
    private final BooleanSupplier open;
    private final BooleanSupplier fresh;
    private final Supplier<CompletionStage<Void>> step;
    private final Consumer<WorkEvent> listener;

    /** Wakes since the last look; a look takes all of them, so any number of them waits as one. */
    private final AtomicInteger wakes = new AtomicInteger();

    /** Looks that have ended without their step. Only the pause after the last of them starts another: else each wake would add a chain. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private int failures;
    private int errors;

    /**
     * @param name in the program's log
     * @param timer by which it pauses
     * @param open false once no further step is to be taken
     * @param fresh whether the network's answers can be relied on
     * @param listener is told of failures that another look may not mend
     */
    Routine(
            String name,
            Timer timer,
            Executor executor,
            BooleanSupplier open,
            BooleanSupplier fresh,
            Supplier<CompletionStage<Void>> step,
            Consumer<WorkEvent> listener) {
        this.name = name;
        this.timer = timer;
        this.executor = executor;
        this.open = open;
        this.fresh = fresh;
        this.step = step;
        this.listener = listener;
    }

    void wake() {
        if (!open.getAsBoolean()) {
            return;
        }
        if (wakes.getAndIncrement() == 0) {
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
        timer.after(millis).execute(() -> {
            if (due.getAsBoolean()) {
                wake();
            }
        });
    }

    private void look() {
        int taken = wakes.get();
        // Each part is a stage of its own, so that nothing that a step or the listener throws can skip the last.
        Duty.NOTHING
                .thenCompose(begun -> stepIfDue())
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        failures = 0;
                        errors = 0;
                    } else if (open.getAsBoolean()) {
                        pause(failure);
                    }
                })
                .whenComplete((done, failure) -> {
                    if (wakes.addAndGet(-taken) > 0) {
                        executor.execute(this::look);
                    }
                });
    }

    private CompletionStage<Void> stepIfDue() {
        if (!open.getAsBoolean()) {
            return Duty.NOTHING;
        }
        if (!fresh.getAsBoolean()) {
            // WORK-12: no act on what may be an old state.
            lookAgainAfter(STALE_PAUSE_MILLIS);
            return Duty.NOTHING;
        }
        return step.get();
    }

    private void pause(Throwable failure) {
        Throwable cause = Causes.of(failure);
        errors = cause instanceof Error ? errors + 1 : 0;
        if (errors >= MAX_ERRORS) {
            // WORK-32: a new entry still wakes it, because the next duty may succeed.
            if (errors == MAX_ERRORS) {
                listener.accept(new WorkEvent.Failed(cause + "; fix the cause and start again", cause));
            }
            return;
        }
        long pause = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(failures, 16));
        failures++;
        LateLogger.of(Routine.class).debug("{} looks again in {} ms", name, pause, cause);
        // What was due a moment ago may be done or too late by now: the next reading shows it.
        boolean overtaken = cause instanceof RefusedException refused
                && (refused.is(Code.WRONG_PHASE)
                        || refused.is(Code.ALREADY_DONE)
                        || (refused.is(Code.NO_SUCH_PROCESS) && failures <= NEWBORN_LOOKS));
        lookAgainAfter(pause);
        if (!overtaken) {
            String message = cause.getMessage();
            listener.accept(
                    new WorkEvent.Troubled(cause instanceof Error || message == null ? cause.toString() : message));
        }
    }
}
