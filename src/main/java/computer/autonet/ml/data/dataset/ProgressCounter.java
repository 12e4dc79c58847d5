package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.Cancellation;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/** Counts examples, and reports the count every few seconds so that a long import is never silent. */
final class ProgressCounter {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private final String activity;
    private final Consumer<String> progress;
    private long reported = System.nanoTime();
    private long count;

    ProgressCounter(String activity, Consumer<String> progress) {
        this.activity = activity;
        this.progress = progress;
    }

    void increment() {
        Cancellation.check();
        count++;
        long now = System.nanoTime();
        if (now - reported > INTERVAL_NANOS) {
            reported = now;
            progress.accept(String.format(Locale.ROOT, "%s: %,d examples so far", activity, count));
        }
    }

    long count() {
        return count;
    }
}
