package computer.autonet.app.bench.sim;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * One core on virtual time. Short tasks run in order and are charged what a meter reads. Long computations have a given cost, run
 * in order too, and pause for short tasks.
 */
final class VirtualProcessor implements Executor {
    private record Computation(long micros, Runnable done) {}

    private final VirtualClock clock;
    private final LongSupplier meterNanos;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Computation> computations = new ArrayDeque<>();
    private final Queue<Runnable> effects = new ArrayDeque<>();
    private boolean busy;
    private boolean inTask;
    private boolean stopped;
    private long surchargeNanos;
    private long taskMicros;
    private long computedMicros;

    VirtualProcessor(VirtualClock clock, LongSupplier meterNanos) {
        this.clock = clock;
        this.meterNanos = meterNanos;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!busy) {
            busy = true;
            clock.at(clock.micros(), this::runNext);
        }
    }

    /** Holds an effect back until the running task's time has passed. The effect itself is not metered. */
    void emit(Runnable effect) {
        if (inTask) {
            effects.add(effect);
        } else {
            effect.run();
        }
    }

    /** Adds a modelled cost to the running task. */
    void charge(long nanos) {
        surchargeNanos += nanos;
    }

    private void runNext() {
        while (!effects.isEmpty()) {
            effects.remove().run();
        }
        if (stopped || tasks.isEmpty()) {
            busy = false;
            return;
        }
        inTask = true;
        long began = meterNanos.getAsLong();
        tasks.remove().run();
        long micros = (meterNanos.getAsLong() - began + surchargeNanos + 999) / 1_000;
        inTask = false;
        surchargeNanos = 0;
        taskMicros += micros;
        clock.at(clock.micros() + micros, this::runNext);
    }

    /** Occupies the core for the given time, and then runs {@code done} unmetered. */
    void compute(long micros, Runnable done) {
        emit(() -> {
            computations.add(new Computation(micros, done));
            if (computations.size() == 1) {
                resume(micros);
            }
        });
    }

    private void resume(long remainingMicros) {
        long before = taskMicros;
        clock.at(clock.micros() + remainingMicros, () -> {
            if (taskMicros > before) {
                resume(taskMicros - before);
            } else if (!stopped) {
                Computation finished = computations.remove();
                computedMicros += finished.micros();
                if (!computations.isEmpty()) {
                    resume(computations.element().micros());
                }
                finished.done().run();
            }
        });
    }

    void stop() {
        stopped = true;
    }

    long usedMicros() {
        return taskMicros + computedMicros;
    }
}
