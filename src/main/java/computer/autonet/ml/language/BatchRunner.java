package computer.autonet.ml.language;

import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a {@link BatchScheduler} on the threads of its callers. A caller that has no result to deliver computes the next step
 * for all, unless another already does. So a caller that is busy with its listener delays nobody, and a single caller
 * needs no second thread.
 */
final class BatchRunner implements AutoCloseable {
    private final LlamaDecoder decoder;
    private final HeapShare heap;
    private final BatchScheduler scheduler;
    private final Lock lock = new ReentrantLock();
    private final Condition stepEnded = lock.newCondition();

    /** Guarded by {@link #lock}, like {@link #stepping}. Only the thread that set the latter touches the scheduler. */
    private final List<DecodingTask> arrivals = new ArrayList<>();

    private boolean stepping;

    BatchRunner(LlamaDecoder decoder, int threads, HeapShare.Weights weights) {
        this.decoder = decoder;
        HeapShare share = HeapShare.open(weights, decoder.devicePages().isEmpty());
        this.heap = share;
        this.scheduler = new BatchScheduler(
                decoder, threads, () -> decoder.devicePages().orElseGet(() -> decoder.heapPages(share.cacheBytes())));
    }

    LlamaDecoder decoder() {
        return decoder;
    }

    /** Passes a task's results to the listener on this thread, and returns false if it was cancelled before the last. */
    boolean run(DecodingTask task, BooleanSupplier cancelled, Consumer<GeneratedToken> listener) {
        if (cancelled.getAsBoolean()) {
            return false;
        }
        int promptTokens = task.tokens().length;
        submit(List.of(task));
        try {
            if (!readPrompt(task, promptTokens, cancelled)) {
                return false;
            }
            while (!task.hasEnded() || task.hasResult()) {
                if (cancelled.getAsBoolean()) {
                    return false;
                }
                if (task.hasResult()) {
                    listener.accept(task.takeResult());
                } else if (takeTurn(task)) {
                    step();
                }
            }
            task.throwIfFailed();
            return true;
        } finally {
            task.end();
        }
    }

    /** Runs tasks to their ends and leaves their results in them. Returns false if it was cancelled before. */
    boolean runAll(List<? extends DecodingTask> tasks, BooleanSupplier cancelled) {
        submit(tasks);
        try {
            for (DecodingTask task : tasks) {
                while (!task.hasEnded()) {
                    if (cancelled.getAsBoolean()) {
                        return false;
                    }
                    if (takeTurnUnless(task::hasEnded)) {
                        step();
                    }
                }
                task.throwIfFailed();
            }
            return true;
        } finally {
            tasks.forEach(DecodingTask::end);
        }
    }

    private void submit(List<? extends DecodingTask> tasks) {
        lock.lock();
        try {
            arrivals.addAll(tasks);
        } finally {
            lock.unlock();
        }
    }

    /** Runs until the task's first result or its end, and returns false if it was cancelled before. */
    private boolean readPrompt(DecodingTask task, int tokens, BooleanSupplier cancelled) {
        try (var meter = ProgressMeter.start("reading the prompt", tokens, "tokens")) {
            int counted = 0;
            while (!task.hasEnded() && !task.hasResult()) {
                if (cancelled.getAsBoolean()) {
                    return false;
                }
                if (takeTurn(task)) {
                    step();
                }
                int read = Math.min(tokens, task.readTokens());
                meter.advance(read - counted);
                counted = read;
            }
        }
        return true;
    }

    private boolean takeTurn(DecodingTask task) {
        return takeTurnUnless(() -> task.hasResult() || task.hasEnded());
    }

    /** Returns true if this thread must compute the next step. Otherwise the task may have advanced. */
    @SuppressWarnings("WaitNotInLoop") // the loop is in run, which also polls for cancellation
    private boolean takeTurnUnless(BooleanSupplier ready) {
        lock.lock();
        try {
            if (ready.getAsBoolean()) {
                return false;
            }
            if (stepping) {
                stepEnded.awaitUninterruptibly();
                return false;
            }
            arrivals.forEach(scheduler::add);
            arrivals.clear();
            stepping = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void step() {
        try {
            scheduler.step();
        } finally {
            lock.lock();
            try {
                stepping = false;
                stepEnded.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    @Override
    public void close() {
        heap.close();
        decoder.close();
    }
}
