package computer.autonet.testkit;

import computer.autonet.app.bench.sim.SimulatedLedger;
import computer.autonet.client.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** A program's timer and executor on a ledger's virtual time. After {@link #stop} the ledger's queue refers to none of its objects. */
public class MachineClock implements Timer, Executor {
    private final SimulatedLedger<?> ledger;
    private final Map<Long, Runnable> tasks = new HashMap<>();

    private long nextTask;
    private boolean stopped;

    public MachineClock(SimulatedLedger<?> ledger) {
        this.ledger = ledger;
    }

    @Override
    public long millis() {
        return ledger.nowMillis();
    }

    @Override
    public void execute(Runnable task) {
        schedule(0, task);
    }

    @Override
    public Executor after(long millis) {
        return task -> schedule(millis, task);
    }

    /** Returns an id for {@link #cancel}. */
    protected long schedule(long millis, Runnable task) {
        long id = nextTask++;
        if (!stopped) {
            tasks.put(id, task);
            ledger.after(millis, () -> Optional.ofNullable(tasks.remove(id)).ifPresent(this::run));
        }
        return id;
    }

    protected final void cancel(long id) {
        tasks.remove(id);
    }

    protected void run(Runnable task) {
        task.run();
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
            if (!stepWhileBlocked(end)) {
                throw new CompletionException(new TimeoutException("no answer in an hour of virtual time"));
            }
        }
        return answer.join();
    }

    /** Runs the network's next event; false if none is due by {@code untilMillis}. */
    protected boolean stepWhileBlocked(long untilMillis) {
        return ledger.step(untilMillis);
    }

    public void stop() {
        stopped = true;
        tasks.clear();
    }
}
