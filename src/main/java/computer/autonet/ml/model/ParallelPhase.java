package computer.autonet.ml.model;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.support.ProgressMeter;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Runs long, independent items on several threads. Only the calling thread reports their progress, as listeners expect. */
public final class ParallelPhase {
    private ParallelPhase() {}

    /** No item starts after one has failed. */
    public static void run(String activity, int count, String unit, ParallelLoop loop, IntConsumer item) {
        Thread caller = Thread.currentThread();
        var next = new AtomicInteger();
        var unreported = new AtomicInteger();
        try (var meter = ProgressMeter.start(activity, count, unit)) {
            loop.run(count, Long.MAX_VALUE, (from, to) -> {
                try {
                    for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                        item.accept(i);
                        unreported.incrementAndGet();
                        if (Thread.currentThread().equals(caller)) {
                            meter.advance(unreported.getAndSet(0));
                        }
                    }
                } finally {
                    next.set(count);
                }
            });
        }
    }
}
