package computer.autonet.lies;

import computer.autonet.base.Causes;
import computer.autonet.client.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The virtual time of one run. Normally the subject's only thread moves it whenever it waits, so the run is deterministic. For a
 * subject with its own threads, the test's thread moves it while they are all idle.
 */
final class WorldClock implements Timer, Executor {
    /** Longer than a client waits for a proof. A subject that is still waiting then is stopped. */
    private static final long RUN_MILLIS = Duration.ofMinutes(5).toMillis();

    /** In real time. */
    private static final Duration HANG = Duration.ofMinutes(5);

    /** Each step costs real time, so frequent polls run late. */
    private static final long THREADED_STEP_MILLIS = 500;

    private record Task(long dueMillis, long order, Runnable action) {}

    private final SimulatedWorld world;
    private final long endMillis;
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueMillis).thenComparingLong(Task::order));
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile Thread driver = Thread.currentThread();
    private long scheduled;

    WorldClock(SimulatedWorld world) {
        this.world = world;
        endMillis = world.ledger.nowMillis + RUN_MILLIS;
    }

    @Override
    public long millis() {
        synchronized (world) {
            return world.ledger.nowMillis;
        }
    }

    @Override
    public void execute(Runnable task) {
        after(0).execute(task);
    }

    @Override
    public Executor after(long millis) {
        return task -> {
            synchronized (world) {
                tasks.add(new Task(millis() + Math.min(millis, 2 * RUN_MILLIS), scheduled++, task));
            }
        };
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        if (!answer.isDone()) {
            after(millis).execute(() -> answer.completeExceptionally(new TimeoutException()));
        }
        return answer;
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        if (Thread.currentThread().equals(driver)) {
            runUntil(answer::isDone);
        } else {
            CompletableFuture.anyOf(answer, stopped).join();
        }
        return answer.join();
    }

    void pause(long millis) {
        await(CompletableFuture.runAsync(() -> {}, after(millis)));
    }

    /** For the thread that moves the time. */
    void runUntil(BooleanSupplier reached) {
        while (!reached.getAsBoolean()) {
            if (!runDueTask() && !advance(0)) {
                throw new CancellationException("the run's virtual time is over");
            }
        }
    }

    private boolean hasDueTask() {
        synchronized (world) {
            return !tasks.isEmpty() && tasks.element().dueMillis() <= millis();
        }
    }

    private boolean runDueTask() {
        Task due;
        synchronized (world) {
            if (!hasDueTask()) {
                return false;
            }
            due = tasks.remove();
        }
        due.action().run();
        return true;
    }

    private boolean advance(long leastMillis) {
        synchronized (world) {
            long next = tasks.isEmpty() ? Long.MAX_VALUE : tasks.element().dueMillis();
            world.elapse(Math.max(leastMillis, Math.min(SimulatedWorld.TICK_MILLIS, next - millis())));
            return millis() < endMillis;
        }
    }

    /**
     * Runs a subject to its end, or to the end of the virtual time, and returns its failure.
     *
     * @param idle for a subject with threads, how long they must rest before time passes; too short a rest acts like a slow gateway
     */
    Optional<Throwable> run(Callable<?> subject, Optional<Duration> idle) throws InterruptedException {
        var task = new FutureTask<>(subject);
        var threads = new ThreadGroup("subject");
        var thread = new Thread(threads, task, "subject");
        thread.setDaemon(true);
        driver = idle.isPresent() ? Thread.currentThread() : thread;
        thread.start();
        try {
            if (idle.isPresent()) {
                drive(task, threads, idle.get());
            }
            task.get(HANG.toSeconds(), TimeUnit.SECONDS);
            return Optional.empty();
        } catch (ExecutionException | CancellationException e) {
            return Optional.of(Causes.of(e));
        } catch (TimeoutException e) {
            var hang = new AssertionError(
                    "the subject hangs; if it blocks outside its timer, declare the step as threaded", e);
            hang.setStackTrace(thread.getStackTrace());
            throw hang;
        } finally {
            stopped.cancel(false);
            task.cancel(true);
            thread.join(SimulatedWorld.TICK_MILLIS);
            // A thread that is still stopping must not write to the next run's files.
            long deadline = System.nanoTime() + HANG.toNanos();
            while (idle.isPresent() && !isIdle(threads) && System.nanoTime() < deadline) {
                LockSupport.parkNanos(idle.get().toNanos());
            }
        }
    }

    private void drive(Future<?> subject, ThreadGroup threads, Duration idle) throws TimeoutException {
        long began = System.nanoTime();
        while (!subject.isDone()) {
            if (System.nanoTime() - began > HANG.toNanos()) {
                throw new TimeoutException();
            }
            if (!runDueTask()) {
                boolean wasIdle = isIdle(threads);
                LockSupport.parkNanos(idle.toNanos());
                if (wasIdle
                        && isIdle(threads)
                        && !hasDueTask()
                        && !subject.isDone()
                        && !advance(THREADED_STEP_MILLIS)) {
                    subject.cancel(true);
                }
            }
        }
    }

    private static boolean isIdle(ThreadGroup group) {
        var threads = new Thread[2 * group.activeCount() + 1];
        return ForkJoinPool.commonPool().isQuiescent()
                && !BlockingTrainer.isBusy()
                && Arrays.stream(threads, 0, group.enumerate(threads))
                        .map(Thread::getState)
                        .noneMatch(state -> state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED);
    }
}
