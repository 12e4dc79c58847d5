package computer.autonet.service.stored;

import computer.autonet.base.Causes;
import computer.autonet.base.CodedException;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.port.file.IoFailure;
import computer.autonet.service.serve.ApiError;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Plural;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Works through a store's unfinished batches, the oldest first (FILES-06). One thread computes a batch at a time. Another does the
 * short steps, so that no check and no cancellation waits for a long batch.
 */
final class BatchQueue {
    private static final long IDLE_MILLIS = 1_000;
    private static final long EXPIRY_SECONDS = 60;
    private static final long MAX_DELAY_SECONDS = 60;
    private static final int MAX_ATTEMPTS = 5;

    /** Enough to close a tab, and less than the 30 s after which Kubernetes kills a pod. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    /** Another attempt would fail in the same way. */
    private static final Pattern LASTING =
            Pattern.compile("storage_full|INSUFFICIENT_FUNDS|PRICE_TOO_HIGH|MODEL_.*|OPTIONS_INVALID|INPUT_INVALID");

    private static final String UNREACHABLE = "UNREACHABLE";
    private static final String NOT_WRITTEN = "FILE_NOT_WRITTEN";

    /** These may pass by themselves. */
    private static final Set<String> PASSING = Set.of("NO_PROVIDER", "NO_CAPACITY", UNREACHABLE, NOT_WRITTEN);

    private record Retry(int attempts, long notBefore, StoredBatch.Status status) {}

    private record Failure(String code, ApiError error) {}

    private final ServerStore store;
    private final BatchSteps steps;
    private final Set<String> busy = new HashSet<>();
    private final Map<String, Retry> retries = new HashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private long expiredAt;
    private boolean closed;

    BatchQueue(BatchSteps steps) {
        this.steps = steps;
        store = steps.store();
    }

    synchronized void start() {
        threads.add(DaemonThreads.start("autonet-batches", () -> work(false)));
        threads.add(DaemonThreads.start("autonet-batch-steps", () -> work(true)));
    }

    /** Call it when a batch has changed. */
    synchronized void wake() {
        notifyAll();
    }

    private void work(boolean shortSteps) {
        try {
            while (true) {
                StoredBatch batch = take(shortSteps);
                try {
                    advance(batch);
                } catch (UncheckedIOException e) {
                    steps.log().accept("warning: " + batch.id() + " cannot be saved: " + e.getMessage());
                } finally {
                    release(batch.id());
                }
            }
        } catch (InterruptedException e) {
            // The server stops, and its next start continues.
        }
    }

    private synchronized StoredBatch take(boolean shortSteps) throws InterruptedException {
        while (!closed && !Thread.interrupted()) {
            long now = store.now();
            expire(now);
            for (StoredBatch batch : store.unfinished()) {
                Retry retry = retries.get(batch.id());
                boolean due = retry == null || now >= retry.notBefore || retry.status != batch.status();
                if (due && batch.mustStop(now) == shortSteps && busy.add(batch.id())) {
                    return batch;
                }
            }
            wait(IDLE_MILLIS);
        }
        throw new InterruptedException();
    }

    private void expire(long now) {
        if (now - expiredAt >= EXPIRY_SECONDS) {
            expiredAt = now;
            try {
                store.expire();
            } catch (IOException e) {
                steps.log().accept("warning: expired files were not deleted (" + IoFailure.reason(e) + ")");
            }
        }
    }

    private synchronized void release(String id) {
        busy.remove(id);
        notifyAll();
    }

    private void advance(StoredBatch batch) throws InterruptedException {
        try {
            steps.step(batch);
            forget(batch.id());
        } catch (IOException | RuntimeException | LinkageError | VirtualMachineError e) {
            if (Thread.interrupted() || isClosed()) {
                throw new InterruptedException();
            }
            recover(store.batch(batch.id()), failure(Causes.of(e)));
        }
        StoredBatch now = store.batch(batch.id());
        if (now.status().isFinal()) {
            forget(batch.id());
            StoredBatch.Counts counts = now.work().counts();
            steps.log()
                    .accept(now.id() + " " + now.status().label() + ": " + counts.completed() + " of "
                            + Plural.count(counts.total(), "request") + " answered");
        }
    }

    private synchronized void forget(String id) {
        retries.remove(id);
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private static Failure failure(Throwable cause) {
        if (cause instanceof RefusedException e) {
            return failure(e.code(), e.detail(), e.remedy());
        }
        if (cause instanceof CodedException e) {
            return failure(e.code(), e.problem(), e.remedy());
        }
        if (cause instanceof UnreachableException) {
            return failure(UNREACHABLE, "the gateway does not answer", "retry later");
        }
        ApiError error = ApiError.of(cause);
        return new Failure(
                cause instanceof IOException || cause instanceof UncheckedIOException ? NOT_WRITTEN : error.code(),
                error);
    }

    /** The journal knows what was charged, so no outcome is unknown. */
    private static Failure failure(String code, String problem, String remedy) {
        ApiError error = ApiError.bought(code, problem, remedy);
        return new Failure(
                code,
                error.code().equals("outcome_unknown")
                        ? new ApiError(500, code.toLowerCase(Locale.ROOT), null, problem + "; " + remedy)
                        : error);
    }

    /** A batch that cannot go on is first stopped, which keeps its answers. Only if that fails too does it end without them. */
    private void recover(StoredBatch batch, Failure failure) {
        long now = store.now();
        int attempts = delay(batch, now);
        boolean waits = PASSING.contains(failure.code) && now < batch.expiresAt() + StoredBatch.WINDOW.toSeconds();
        if (waits || (attempts < MAX_ATTEMPTS && !LASTING.matcher(failure.code).matches())) {
            if (attempts == 1) {
                steps.log().accept("warning: " + batch.id() + " will be tried again: " + failure.error.getMessage());
            }
            return;
        }
        List<StoredBatch.Flaw> flaws = List.of(StoredBatch.Flaw.of(failure.error, 0));
        if (batch.work().begun() && batch.errors().isEmpty()) {
            store.update(batch.id(), current -> current.failing(flaws));
            forget(batch.id());
        } else {
            steps.abandon(batch.id(), flaws);
        }
    }

    /** Returns the number of failed attempts. */
    private synchronized int delay(StoredBatch batch, long now) {
        int attempts = 1
                + Optional.ofNullable(retries.get(batch.id()))
                        .map(Retry::attempts)
                        .orElse(0);
        long seconds = Math.min(MAX_DELAY_SECONDS, 1L << Math.min(attempts, Integer.SIZE));
        retries.put(batch.id(), new Retry(attempts, now + seconds, batch.status()));
        return attempts;
    }

    /** Returns whether all work has ended. */
    boolean stop() {
        List<Thread> running;
        synchronized (this) {
            closed = true;
            running = List.copyOf(threads);
        }
        running.forEach(Thread::interrupt);
        long end = System.nanoTime() + STOP_TIMEOUT.toNanos();
        try {
            for (Thread thread : running) {
                TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return running.stream().noneMatch(Thread::isAlive);
    }
}
