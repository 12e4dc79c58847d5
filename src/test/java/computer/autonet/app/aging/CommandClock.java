package computer.autonet.app.aging;

import computer.autonet.client.Timer;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Virtual time for a command with several threads, which run the network in turn under the ledger's lock. The command's first thread may
 * wait on a real queue and watch the clock, so each of its readings also takes some time.
 */
final class CommandClock implements Timer, Executor {
    private static final long READING_MILLIS = 20;

    private final AgingLedger ledger;
    private final AgingClock clock;
    private final Thread first = Thread.currentThread();
    private boolean stopped;

    CommandClock(AgingLedger ledger) {
        this.ledger = ledger;
        clock = new AgingClock(ledger);
    }

    @Override
    public long millis() {
        boolean inEvent = Thread.holdsLock(ledger);
        synchronized (ledger) {
            if (!inEvent && Thread.currentThread().equals(first)) {
                await(CompletableFuture.runAsync(() -> {}, after(READING_MILLIS)));
            }
            return clock.millis();
        }
    }

    @Override
    public void execute(Runnable task) {
        synchronized (ledger) {
            requireRunning();
            clock.execute(task);
        }
    }

    @Override
    public Executor after(long millis) {
        return task -> {
            synchronized (ledger) {
                clock.after(millis).execute(task);
            }
        };
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        synchronized (ledger) {
            return clock.within(millis, answer);
        }
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        synchronized (ledger) {
            requireRunning();
            return clock.await(answer);
        }
    }

    /** Keeps threads that outlive the command away from the ledger, which then runs without its lock. The caller holds that lock. */
    void requireRunning() {
        if (stopped) {
            throw new CancellationException("the command has ended");
        }
    }

    void stop() {
        synchronized (ledger) {
            stopped = true;
            clock.stop();
        }
    }
}
