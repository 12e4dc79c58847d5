package computer.autonet.app.aging;

import computer.autonet.base.Causes;
import computer.autonet.client.UnreachableException;
import computer.autonet.testkit.MachineClock;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The clock of one program in an {@link AgingNetwork}. It adds random latency, polling and a CPU meter. */
final class AgingClock extends MachineClock {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int MAX_LATENCY_MILLIS = 20;

    private final AgingLedger ledger;
    private final long startMillis;
    private final List<Poll> polls = new ArrayList<>();

    /** The tasks that came due during a sleep. */
    private final List<Runnable> overdue = new ArrayList<>();

    private int running;
    private boolean suspended;
    private boolean metered;
    private long cpuNanos;

    AgingClock(AgingLedger ledger) {
        super(ledger);
        this.ledger = ledger;
        this.startMillis = ledger.nowMillis();
    }

    @Override
    public void execute(Runnable task) {
        schedule(ledger.random.nextLong(MAX_LATENCY_MILLIS), task);
    }

    @Override
    protected void run(Runnable task) {
        if (suspended) {
            overdue.add(task);
            return;
        }
        cpuNanos -= threadNanos();
        running++;
        try {
            task.run();
        } finally {
            running--;
        }
        cpuNanos += threadNanos();
    }

    /** Freezes the program, as closing a laptop does. None of its tasks may be running. */
    void suspend() {
        suspended = true;
    }

    void resume() {
        suspended = false;
        overdue.forEach(task -> schedule(0, task));
        overdue.clear();
    }

    boolean isBetweenTasks() {
        return running == 0;
    }

    boolean isSuspended() {
        return suspended;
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
    protected boolean stepWhileBlocked(long untilMillis) {
        cpuNanos += threadNanos();
        boolean progressed = super.stepWhileBlocked(untilMillis);
        cpuNanos -= threadNanos();
        if (!progressed) {
            ledger.audit.violation("a thread was blocked for an hour");
        }
        return progressed;
    }

    /** Repeats a step at its real period while logs grow. Idle time is skipped: pauses grow with it, until the next entry. */
    void poll(Duration period, Runnable step) {
        var poll = new Poll(period.toMillis(), step);
        polls.add(poll);
        poll.wake();
    }

    void wake() {
        polls.forEach(Poll::wake);
    }

    @Override
    public void stop() {
        super.stop();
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

        /** A real loop goes on after a failure. An exception would also unwind whichever other program is waiting on this thread. */
        private void attempt() {
            try {
                step.run();
            } catch (RuntimeException e) {
                if (!(Causes.of(e) instanceof UnreachableException)) {
                    ledger.audit.violation("a poll failed: " + e);
                }
            }
        }

        private void pause(long millis) {
            cancel(task);
            dueMillis = millis() + millis;
            task = schedule(millis, () -> {
                attempt();
                long idleMillis = millis() - Math.max(startMillis, ledger.lastEntryMillis());
                pause(Math.max(periodMillis, ledger.pauseMillis(idleMillis)));
                ledger.wakeAtNextEntry(AgingClock.this);
            });
        }
    }
}
