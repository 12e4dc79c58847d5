package computer.autonet.ml.tensor.kernel;

import computer.autonet.support.DaemonThreads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads of all parallel loops. Generating a token takes hundreds of loops, each about as short as waking a thread, so
 * a thread polls for its next task for a moment before it sleeps.
 */
final class KernelThreads {
    private static final long POLL_NANOS = 100_000;

    /** Polls between two offers of the core to other threads. */
    private static final int POLLS_PER_YIELD = 64;

    private static final Executor SLEEPING = Executors.newCachedThreadPool(DaemonThreads.named("autonet-kernels"));
    private static final Queue<Runnable> TASKS = new ConcurrentLinkedQueue<>();

    /** The polling threads, less the tasks that have been promised to them. */
    private static final AtomicInteger AVAILABLE = new AtomicInteger();

    private KernelThreads() {}

    /** Starts a task, which must not throw. */
    static void execute(Runnable task) {
        if (reserve()) {
            TASKS.add(task);
        } else {
            SLEEPING.execute(() -> work(task));
        }
    }

    private static boolean reserve() {
        return AVAILABLE.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
    }

    @SuppressWarnings("ThreadPriorityCheck") // yielding keeps the polling from delaying other work on a busy machine
    private static void work(Runnable first) {
        Runnable task = first;
        while (true) {
            task.run();
            AVAILABLE.incrementAndGet();
            long start = System.nanoTime();
            for (int polls = 1; (task = TASKS.poll()) == null; polls++) {
                if (polls % POLLS_PER_YIELD != 0) {
                    Thread.onSpinWait();
                } else if (System.nanoTime() - start > POLL_NANOS && reserve()) {
                    return;
                } else {
                    Thread.yield();
                }
            }
        }
    }
}
