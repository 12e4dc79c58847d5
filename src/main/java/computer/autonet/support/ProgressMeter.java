package computer.autonet.support;

import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of one phase, and reports its progress and the time left to the {@link ProgressScope} of the thread that started
 * it. It reports at most once a second, so a short phase is silent. Any thread may advance it. Without a scope it does nothing.
 */
public final class ProgressMeter implements AutoCloseable {
    /** A total that is not known. Such a meter shows only its count. */
    public static final long UNKNOWN = -1;

    /** The unit of bytes, which are shown as MiB. */
    public static final String BYTES = "bytes";

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long MANY_ITEMS = 10;
    private static final double MEBIBYTE = 1 << 20;

    private record Sample(long nanos, double done) {}

    private final @Nullable ProgressScope scope = ProgressScope.current();
    private final String activity;
    private final long total;
    private final String unit;
    private final long startNanos = scope == null ? 0 : scope.nanos();
    private long reportedNanos;
    private long skipped;
    private long done;

    /** The finished share of the running {@link #part}, in units. */
    private double partial;

    /** The speed is measured from the older sample, over at least the last half of the time, which leaves out the warm-up. */
    private Sample older = new Sample(0, 0);

    private Sample newer = older;

    private ProgressMeter(String activity, long total, String unit) {
        this.activity = activity;
        this.total = total;
        this.unit = unit;
    }

    /** @param unit a plural noun, or {@link #BYTES} */
    public static ProgressMeter start(String activity, long total, String unit) {
        var meter = new ProgressMeter(activity, total, unit);
        if (meter.scope != null) {
            meter.scope.add(meter);
        }
        return meter;
    }

    /** Runs a phase whose items take about equally long. */
    public static <T> void forEach(String activity, Collection<T> items, String unit, Consumer<T> work) {
        try (var meter = start(activity, items.size(), unit)) {
            items.forEach(item -> meter.run(1, () -> work.accept(item)));
        }
    }

    /** Delays the first report, for a phase whose end is reported in another way. */
    public synchronized ProgressMeter quietFor(Duration delay) {
        reportedNanos = delay.toNanos() - INTERVAL_NANOS;
        return this;
    }

    /** Runs and counts one part at a time. A meter that the part starts is not shown, but moves this one. */
    public <T> T part(long amount, Supplier<T> work) {
        if (scope == null) {
            return work.get();
        }
        T result;
        try (var inside =
                ProgressScope.open(inner -> reach(amount * inner.fraction().orElse(0)))) {
            result = work.get();
        }
        advance(amount);
        return result;
    }

    /** A {@link #part} without a result. */
    public void run(long amount, Runnable work) {
        part(amount, () -> {
            work.run();
            return work;
        });
    }

    private synchronized void reach(double units) {
        partial = Math.max(partial, units);
        report();
    }

    /** Counts work that took no time now, such as the first part of a resumed download. */
    public synchronized void skip(long amount) {
        skipped += amount;
    }

    /** Counts finished work. It takes a lock and reads the clock, so a hot loop counts in batches. */
    public synchronized void advance(long amount) {
        done += amount;
        partial = 0;
        report();
    }

    private void report() {
        if (scope == null) {
            return;
        }
        long nanos = scope.nanos() - startNanos;
        if (nanos - reportedNanos < INTERVAL_NANOS) {
            return;
        }
        reportedNanos = nanos;
        if (nanos >= 2 * newer.nanos()) {
            older = newer;
            newer = new Sample(nanos, done + partial);
        }
        scope.report(this, describe(nanos));
    }

    boolean hasTotal() {
        return total > 0;
    }

    private Activity describe(long nanos) {
        double count = skipped + done + partial;
        double measured = done + partial - older.done();
        String shownUnit = unit.equals(BYTES) ? "MiB" : unit;
        if (!hasTotal() || count > total) {
            return Activity.of(activity + ": " + format(count) + " " + shownUnit + " so far");
        }
        // The first of many items may have waited for a whole batch.
        boolean tooEarly = done == 1 && partial == 0 && total > MANY_ITEMS;
        Optional<Duration> left = measured <= 0 || tooEarly
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.round((nanos - older.nanos()) * (total - count) / measured)));
        return new Activity(
                activity + ": " + format(count) + " of " + format((double) total) + " " + shownUnit
                        + left.map(Activity::clause).orElse(""),
                OptionalDouble.of(count / total),
                left);
    }

    private String format(double amount) {
        return unit.equals(BYTES)
                ? String.format(Locale.ROOT, "%,.1f", amount / MEBIBYTE)
                : String.format(Locale.ROOT, "%,d", (long) amount);
    }

    @Override
    public void close() {
        if (scope != null) {
            scope.remove(this);
        }
    }
}
