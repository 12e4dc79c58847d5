package computer.autonet.process.host;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.port.BlobException;
import computer.autonet.port.Blobs;
import computer.autonet.port.Evaluator;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Job;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Result;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Runs the computations that a process waits for, one at a time and off the actor's thread (PROC-26). */
final class JobRunner {
    /** What a job may read at once: a program's code, or an image of its memory. */
    private static final int MAX_BLOB = 256 << 20;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private final ProcessId id;
    private final Shelf shelf;
    private final Executor threads;
    private final ActorContext<Request> context;
    private final TimerScheduler<Request> timers;
    private final PendingQueries consultations;
    private Duration pause = FIRST_PAUSE;
    private long ticket;
    private boolean busy;

    JobRunner(ProcessPlacement placement, Executor threads) {
        this.id = placement.id();
        this.shelf = new Shelf(placement.host().blobs());
        this.threads = threads;
        this.consultations = new PendingQueries(id);
        this.context = placement.context();
        this.timers = placement.timers();
    }

    /** Begins a job unless one is under way; its end is a {@link Local.Computed}. */
    void begin(Optional<Job> job) {
        if (busy || job.isEmpty()) {
            return;
        }
        busy = true;
        long own = ++ticket;
        context.pipeToSelf(
                compute(job.get()),
                (result, failure) -> new Local.Computed(
                        own,
                        Optional.ofNullable((Result) result),
                        failure == null ? "" : String.valueOf(Causes.of(failure))));
    }

    /**
     * Answers a question by a computation, of which nothing stays.
     *
     * @param entries of the log, from whose state the job was made
     */
    void answer(Request.Consult consult, long entries, Optional<Job> job) {
        if (job.isEmpty()) {
            consult.replyTo()
                    .tell(Answer.Refused.of(new Refusal(
                            Code.NO_SUCH_PROCESS, id + " answers no questions", "ask a program that exists")));
            return;
        }
        var unused = consultations
                .answer(entries, consult.question(), () -> compute(job.get()))
                .thenAccept(consult.replyTo()::tell);
    }

    private CompletionStage<Object> compute(Job job) {
        return Evaluators.of(job.function())
                .map(evaluator -> evaluator.begin(job.input(), shelf, threads))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException("nothing here computes '" + job.function() + "'")));
    }

    /** Takes note of an end. The result is to be judged, and {@link #free} called then. */
    Optional<Result> ended(Local.Computed computed) {
        if (computed.ticket() != ticket) {
            return Optional.empty();
        }
        if (computed.result().isEmpty()) {
            context.getLog().warn("{} waits for a result, and tries again in {}: {}", id, pause, computed.failure());
            beginLater();
        }
        return computed.result();
    }

    private void beginLater() {
        timers.startSingleTimer(new Local.Compute(), pause);
        Duration twice = pause.multipliedBy(2);
        pause = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }

    /** The next job may begin: at once if this result was taken, for the same may come out again if not. */
    void judged(boolean taken) {
        if (taken) {
            pause = FIRST_PAUSE;
            free();
        } else {
            beginLater();
        }
    }

    /** The next job may begin. */
    void free() {
        busy = false;
    }

    /** Forgets what is under way: the process has recovered, and waits for what its log says. */
    void reset() {
        ticket++;
        busy = false;
    }

    /** The blobs of this node and its peers. */
    private record Shelf(Supplier<Blobs> blobs) implements Evaluator.Shelf {
        @Override
        public Optional<Bytes> blob(BlobId id) {
            try {
                return Optional.of(Bytes.of(
                        blobs.get().bytes(id, MAX_BLOB).toCompletableFuture().join()));
            } catch (CompletionException e) {
                if (e.getCause() instanceof BlobException absent && absent.reason() == BlobException.Reason.ABSENT) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        @Override
        public BlobId keep(Bytes content) {
            return blobs.get()
                    .put(new ByteArrayInputStream(content.toArray()))
                    .toCompletableFuture()
                    .join();
        }
    }
}
