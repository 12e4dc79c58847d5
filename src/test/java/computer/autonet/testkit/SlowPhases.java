package computer.autonet.testkit;

import computer.autonet.support.Activity;
import computer.autonet.support.ProgressScope;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Records this thread's progress under a clock that makes every phase long. */
public final class SlowPhases implements AutoCloseable {
    private final Set<String> completed = new ConcurrentSkipListSet<>();
    private final ProgressScope scope = ProgressScope.open(this::take, clock());

    /** Advances by ten seconds at each reading. */
    public static LongSupplier clock() {
        var nanos = new AtomicLong();
        return () -> nanos.addAndGet(Duration.ofSeconds(10).toNanos());
    }

    private void take(Activity activity) {
        if (activity.timeLeft().isPresent() && activity.fraction().orElse(0) == 1) {
            completed.add(activity.text().split(": ", 2)[0]);
        }
    }

    /** The phases that had a time left and counted up to their total. */
    public Set<String> completed() {
        return completed;
    }

    @Override
    public void close() {
        scope.close();
    }
}
