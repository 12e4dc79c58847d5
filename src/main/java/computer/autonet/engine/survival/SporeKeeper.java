package computer.autonet.engine.survival;

import computer.autonet.base.Causes;
import computer.autonet.engine.survival.SporeFolder.Kept;
import computer.autonet.engine.survival.SporeSchedule.Moment;
import computer.autonet.port.file.IoFailure;
import computer.autonet.v1.SporeNote;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of the Survival engine that writes spores on a schedule, and knows the age of the newest (AUDIT-15, NODE-22). */
public final class SporeKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SporeKeeper.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    /** For an attempt to remove its files. If a disk hangs for longer, the next start removes them. */
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    private final SporeFolder folder;
    private final SporeSource source;
    private final Supplier<Moment> clock;

    /** Parallel streams stay in their caller's pool, so export and verification take one core and leave the common pool free. */
    private final ForkJoinPool thread = new ForkJoinPool(1);

    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean folderRead;
    private volatile SporeSchedule schedule;
    private volatile Optional<Kept> newest = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();

    public SporeKeeper(SporeFolder folder, SporeSource source, Duration every) {
        this(
                folder,
                source,
                every,
                () -> new Moment(System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
    }

    SporeKeeper(SporeFolder folder, SporeSource source, Duration every, Supplier<Moment> clock) {
        this.folder = folder;
        this.source = source;
        this.clock = clock;
        this.schedule = SporeSchedule.start(every, clock.get());
    }

    /** Works in the background until it is closed. */
    public void start() {
        thread.execute(() -> {
            try {
                do {
                    tick();
                } while (!closed.await(TICK.toMillis(), TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Writes a spore if one is due. */
    void tick() {
        try {
            if (!folderRead || newest.filter(kept -> !Files.exists(kept.file())).isPresent()) {
                readFolder();
            }
            Moment now = clock.get();
            if (!source.isReady()) {
                schedule = schedule.postponed(now);
            } else if (schedule.isDue(now)) {
                write(now);
            }
        } catch (IOException | RuntimeException | Error e) {
            schedule = schedule.failed(clock.get());
            if (closed.getCount() > 0) {
                failure = Optional.of("no spore could be written: " + reason(e));
                LOG.warn(failure.get());
                LOG.debug("the cause", e);
            }
        }
    }

    private String reason(Throwable failed) {
        Throwable cause = Causes.of(failed);
        return cause instanceof IOException io ? IoFailure.of(io, folder.path()).toString() : IoFailure.reason(cause);
    }

    private void readFolder() throws IOException {
        folderRead = true;
        newest = Optional.empty();
        schedule = schedule.found(Optional.empty(), clock.get());
        newest = folder.newest();
        schedule = schedule.found(newest.map(kept -> kept.taken().toEpochMilli()), clock.get());
        folder.removeUnfinished();
    }

    private void write(Moment began) throws IOException {
        List<String> known = warnings();
        Kept written = folder.write(source, Instant.ofEpochMilli(began.wall()));
        Moment now = clock.get();
        schedule = schedule.written(began, now);
        newest = Optional.of(written);
        failure = Optional.empty();
        LOG.info("wrote {} in {} ms", written.file(), now.monotonic() - began.monotonic());
        warnings().stream().filter(warning -> !known.contains(warning)).forEach(LOG::warn);
    }

    /** The time since the newest good spore began; empty if there is none. */
    public Optional<Duration> age() {
        return schedule.age(clock.get());
    }

    /** The note of that spore, which counts the files that it leaves out. */
    public Optional<SporeNote> note() {
        return newest.map(Kept::note);
    }

    /** What the operator should know about the last attempt. */
    public List<String> warnings() {
        List<String> all = new ArrayList<>();
        failure.ifPresent(all::add);
        newest.ifPresent(kept -> {
            if (kept.note().getAbsentFiles() > 0) {
                all.add("the newest spore lacks files that the network could not deliver: "
                        + kept.note().getAbsentFiles());
            }
            all.addAll(kept.warnings());
        });
        return all;
    }

    /** Abandons a spore in progress. */
    @Override
    public void close() {
        closed.countDown();
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(STOP_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("an unfinished spore is left in {}; the next start removes it", folder.path());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
