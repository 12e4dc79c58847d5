package computer.autonet.ml.tensor.kernel;

import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;

/** Splits a loop with independent iterations among up to {@code threads} threads, the caller included. */
public record ParallelLoop(int threads) {
    public static final ParallelLoop SERIAL = new ParallelLoop(1);

    /** Waking a thread costs about as much as this many scalar operations. */
    private static final long MIN_COST_PER_THREAD = 100_000;

    /** The other threads start late by the time that waking takes. A caller that slept meanwhile would lose that time again. */
    private static final long SPIN_NANOS = 100_000;

    /** The iterations from {@code from}, inclusive, to {@code to}, exclusive. */
    public interface Body {
        void run(int from, int to);
    }

    public ParallelLoop {
        if (threads < 1) {
            throw new IllegalArgumentException("threads: " + threads);
        }
    }

    /** As {@link #run}, but the threads take one iteration at a time, which evens out unequal iterations and late threads. */
    public void runEach(int count, long cost, IntConsumer body) {
        var next = new AtomicInteger();
        run(count, cost, (from, to) -> {
            for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                body.accept(i);
            }
        });
    }

    /** Runs {@code count} iterations, which together take roughly {@code cost} scalar operations. */
    public void run(int count, long cost, Body body) {
        int parts = (int) Math.min(Math.min(threads, count), cost / MIN_COST_PER_THREAD);
        if (parts < 2) {
            body.run(0, count);
            return;
        }
        var next = new AtomicInteger();
        var finished = new Semaphore(0);
        var failure = new AtomicReference<Throwable>();
        // A late or polling thread still holds the worker afterwards, and must not keep the body's arrays alive.
        var running = new AtomicReference<>(body);
        // Parts are claimed, not assigned: on a busy machine the caller does not wait for a thread to start.
        Runnable worker = () -> {
            for (long part = next.getAndIncrement(); part < parts; part = next.getAndIncrement()) {
                try {
                    Objects.requireNonNull(running.get())
                            .run((int) (part * count / parts), (int) ((part + 1) * count / parts));
                } catch (RuntimeException | Error e) {
                    failure.set(e);
                } finally {
                    finished.release();
                }
            }
        };
        for (int i = 1; i < parts; i++) {
            KernelThreads.execute(worker);
        }
        worker.run();
        long start = System.nanoTime();
        while (finished.availablePermits() < parts && System.nanoTime() - start < SPIN_NANOS) {
            Thread.onSpinWait();
        }
        finished.acquireUninterruptibly(parts);
        running.set((from, to) -> {});
        if (failure.get() instanceof RuntimeException e) {
            throw e;
        }
        if (failure.get() instanceof Error e) {
            throw e;
        }
    }
}
