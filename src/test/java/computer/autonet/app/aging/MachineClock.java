package computer.autonet.app.aging;

import computer.autonet.client.Timer;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** The virtual time of one program from its start to its end. After {@link #stop} the ledger's queue refers to none of its objects. */
final class MachineClock implements Timer, Executor {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int MAX_LATENCY_MILLIS = 20;

    private final AgingLedger ledger;
    private final long startMillis;
    private final Map<Long, Runnable> tasks = new HashMap<>();
    private final List<Poll> polls = new ArrayList<>();

    private long nextTask;
    private boolean stopped;
    private boolean metered;
    private long cpuNanos;

    MachineClock(AgingLedger ledger) {
        this.ledger = ledger;
        this.startMillis = ledger.nowMillis();
    }

    @Override
    public long millis() {
        return ledger.nowMillis();
    }

    @Override
    public void execute(Runnable task) {
        schedule(ledger.random.nextLong(MAX_LATENCY_MILLIS), task);
    }

    @Override
    public Executor after(long millis) {
        return task -> schedule(millis, task);
    }

    private void schedule(long millis, Runnable task) {
        if (!stopped) {
            long id = nextTask++;
            tasks.put(id, task);
            ledger.after(millis, () -> Optional.ofNullable(tasks.remove(id)).ifPresent(this::run));
        }
    }

    private void run(Runnable task) {
        cpuNanos -= threadNanos();
        task.run();
        cpuNanos += threadNanos();
    }

    private long threadNanos() {
        return metered ? THREADS.getCurrentThreadCpuTime() : 0;
    }

    /** The CPU time of its tasks since the first call. Reading the clock is too slow to do it always. */
    long meterNanos() {
        metered = true;
        return cpuNanos;
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        if (!answer.isDone()) {
            schedule(millis, () -> answer.completeExceptionally(new TimeoutException()));
        }
        return answer;
    }

    /** The rest of the network runs meanwhile. */
    @Override
    public <T> T await(CompletableFuture<T> answer) {
        long end = millis() + Duration.ofHours(1).toMillis();
        while (!answer.isDone()) {
            cpuNanos += threadNanos();
            boolean progressed = ledger.step(end);
            cpuNanos -= threadNanos();
            if (!progressed) {
                ledger.audit.violation("a thread was blocked for an hour");
                throw new CompletionException(new TimeoutException());
            }
        }
        return answer.join();
    }

    /** Repeats a step at its real period while logs grow. Idle time is skipped: pauses grow to half of it, until the next entry. */
    void poll(Duration period, Runnable step) {
        var poll = new Poll(period.toMillis(), step);
        polls.add(poll);
        poll.wake();
    }

    void wake() {
        polls.forEach(Poll::wake);
    }

    void stop() {
        stopped = true;
        tasks.clear();
        polls.clear();
    }

    private final class Poll {
        private final long periodMillis;
        private final Runnable step;
        private long task = -1;
        private long dueMillis = Long.MAX_VALUE;

        Poll(long periodMillis, Runnable step) {
            this.periodMillis = periodMillis;
            this.step = step;
        }

        void wake() {
            if (dueMillis > millis() + periodMillis) {
                pause(ledger.random.nextLong(periodMillis));
            }
        }

        private void pause(long millis) {
            tasks.remove(task);
            task = nextTask;
            dueMillis = millis() + millis;
            schedule(millis, () -> {
                step.run();
                long idleMillis = millis() - Math.max(startMillis, ledger.lastEntryMillis());
                pause(Math.max(periodMillis, idleMillis / 2));
                ledger.wakeAtNextEntry(MachineClock.this);
            });
        }
    }
}
