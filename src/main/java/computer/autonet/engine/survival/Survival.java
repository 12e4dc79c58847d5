package computer.autonet.engine.survival;

import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Survival engine of a node: checks journal, processes and disk periodically, and reports the results. */
public final class Survival implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Survival.class);

    /** With less a blob or a journal segment may fail to be written whole. */
    public static final long LEAST_FREE_BYTES = 64L << 20;

    private static final long ANSWER_SECONDS = 10;

    /** A look lists every blob, which is slow on a large disk; a lost network mount never answers. */
    private static final Duration DISK_PATIENCE = Duration.ofMinutes(5);

    /** From bytes, as a shift. */
    private static final int MIB = 20;

    /**
     * The disk that blobs are on.
     *
     * @param blobBytes taken by blobs
     * @param freeBytes left for this user
     */
    public record Disk(long blobBytes, long freeBytes) {}

    /** What the last look found. */
    public record Health(boolean journalAnswers, boolean processesAnswer, boolean diskAnswers, Disk disk) {
        public boolean good() {
            return journalAnswers && processesAnswer && diskAnswers && disk.freeBytes() >= LEAST_FREE_BYTES;
        }

        /** For the node's operator: what is wrong, and what to do about it. */
        String sentence() {
            return good()
                    ? "journal, processes and disk are healthy again; this node serves"
                    : "this node does not serve, because " + reasons() + "; it serves again when all is well";
        }

        private String reasons() {
            List<String> parts = new ArrayList<>();
            if (!journalAnswers) {
                parts.add("the journal was not read and written within " + ANSWER_SECONDS
                        + " s: check that its database is running and reachable; if it is embedded, check its"
                        + " disk and free space, and restart this node");
            }
            if (journalAnswers && !processesAnswer) {
                parts.add("its processes did not answer within " + ANSWER_SECONDS + " s");
            }
            if (!diskAnswers) {
                parts.add("the blob disk does not answer: check that it is mounted and writable");
            } else if (disk.freeBytes() < LEAST_FREE_BYTES) {
                parts.add("only " + (disk.freeBytes() >> MIB) + " MiB are free on the blob disk: make room for "
                        + (LEAST_FREE_BYTES >> MIB) + " MiB");
            }
            return String.join("; and ", parts);
        }
    }

    /** Before the first look. */
    private static final Health ASSUMED = new Health(true, true, true, new Disk(0, LEAST_FREE_BYTES));

    /** While something is wrong, checks are this many times as frequent, so that recovery is noticed soon. */
    private static final int UNWELL = 10;

    private final Supplier<CompletionStage<?>> journal;
    private final Supplier<CompletionStage<?>> processes;
    private final Callable<Disk> disk;
    private final Duration every;
    private final Duration diskPatience;
    private final ScheduledExecutorService pace;
    /** Why the journal or the processes did not answer; written by looks only. */
    private volatile String trouble = "";

    /** The last question to the disk; touched by looks only. */
    private Future<Disk> diskAnswer = CompletableFuture.completedFuture(ASSUMED.disk());

    private volatile Health last = ASSUMED;

    /**
     * Looks once every {@code every}, and sooner again when it found something wrong; until the first look the node counts as
     * healthy.
     *
     * @param journal completes once the journal has been read, and written where that is not asked for all the time anyway
     * @param processes completes once one of each kind has answered; not asked while the journal is silent
     * @param disk may block
     */
    public Survival(
            Supplier<CompletionStage<?>> journal,
            Supplier<CompletionStage<?>> processes,
            Callable<Disk> disk,
            Duration every) {
        this(journal, processes, disk, every, DISK_PATIENCE);
    }

    Survival(
            Supplier<CompletionStage<?>> journal,
            Supplier<CompletionStage<?>> processes,
            Callable<Disk> disk,
            Duration every,
            Duration diskPatience) {
        this.diskPatience = diskPatience;
        this.journal = journal;
        this.processes = processes;
        this.disk = disk;
        this.every = every;
        this.pace = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-survival"));
        lookLater();
    }

    private void lookLater() {
        Duration pause = last.good() ? every : every.dividedBy(UNWELL);
        try {
            var unused = pace.schedule(
                    () -> {
                        look();
                        lookLater();
                    },
                    pause.toMillis(),
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("closed: no more looks");
        }
    }

    public Health health() {
        return last;
    }

    /** What the last look found wrong, if anything. */
    public Optional<String> problem() {
        Health now = last;
        return now.good()
                ? Optional.empty()
                : Optional.of(now.reasons() + (now.processesAnswer() ? "" : " (" + trouble + ")"));
    }

    /** The disk, if the last look has found it. */
    public Optional<Disk> disk() {
        Health now = last;
        return now.diskAnswers() && !now.equals(ASSUMED) ? Optional.of(now.disk()) : Optional.empty();
    }

    void look() {
        boolean journalAnswers = answers(journal);
        Health before = last;
        if (journalAnswers && !before.journalAnswers()) {
            // Callers are let in at once: after a long stall the last process answers much later than the first.
            last = new Health(true, false, before.diskAnswers(), before.disk());
        }
        boolean processesAnswer = journalAnswers && answers(processes);
        Health now;
        try {
            now = new Health(journalAnswers, processesAnswer, true, askDisk());
        } catch (Exception e) {
            LOG.debug("the blob disk does not answer", e);
            now = new Health(journalAnswers, processesAnswer, false, before.disk());
        }
        if (pace.isShutdown()) {
            // Closing cut the look off: it says nothing about disk and journal.
            return;
        }
        last = now;
        if (before.good() != now.good()) {
            LOG.warn("{}{}", now.sentence(), processesAnswer ? "" : " (" + trouble + ")");
        }
    }

    /** On its own thread, so that a disk that hangs cannot freeze the last result. It is not asked again until it has answered. */
    private Disk askDisk() throws Exception {
        if (diskAnswer.isDone()) {
            var question = new FutureTask<>(disk);
            diskAnswer = question;
            DaemonThreads.start("autonet-disk-check", question);
        }
        return diskAnswer.get(diskPatience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean answers(Supplier<CompletionStage<?>> question) {
        try {
            question.get().toCompletableFuture().get(ANSWER_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (Exception e) {
            LOG.debug("no answer", e);
            String said = root(e).getMessage();
            trouble = said == null ? "no answer in time" : said;
            return false;
        }
    }

    private static Throwable root(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : root(cause);
    }

    @Override
    public void close() {
        pace.shutdownNow();
    }
}
