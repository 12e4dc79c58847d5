package computer.autonet.support;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the reports of the {@link ProgressMeter}s that a thread starts. A front end opens one around a call, so that the loops
 * deep inside need no listener argument. Of several open meters, only the oldest that knows its total reports.
 */
public final class ProgressScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable ProgressScope> CURRENT = new ThreadLocal<>();

    private final @Nullable ProgressScope outer = CURRENT.get();
    private final Consumer<Activity> listener;
    private final LongSupplier clockNanos;
    private final List<ProgressMeter> meters = new ArrayList<>();
    private @Nullable ProgressMeter shown;

    private ProgressScope(Consumer<Activity> listener, LongSupplier clockNanos) {
        this.listener = listener;
        this.clockNanos = clockNanos;
    }

    /** @param listener called by the threads that do the work, one at a time; gets {@link Activity#NONE} when a shown phase ends */
    public static ProgressScope open(Consumer<Activity> listener) {
        ProgressScope outer = CURRENT.get();
        return open(listener, outer == null ? System::nanoTime : outer.clockNanos);
    }

    /** Scopes inside this one use the same clock. */
    public static ProgressScope open(Consumer<Activity> listener, LongSupplier clockNanos) {
        var scope = new ProgressScope(listener, clockNanos);
        CURRENT.set(scope);
        return scope;
    }

    /** Wraps work for another thread, so that it reports to this thread's scope, if there is one. */
    public static <T> Supplier<T> carry(Supplier<T> work) {
        return within(CURRENT.get(), work);
    }

    /** An executor whose tasks report to this thread's scope, even if another thread submits them. */
    public static Executor carryTo(Executor executor) {
        ProgressScope scope = CURRENT.get();
        return task -> executor.execute(() -> {
            var unused = within(scope, () -> {
                        task.run();
                        return task;
                    })
                    .get();
        });
    }

    /** The listener of this thread's scope, for a caller that receives reports in another form and passes them on. */
    public static Consumer<Activity> listener() {
        ProgressScope scope = CURRENT.get();
        return scope == null ? activity -> {} : scope.listener;
    }

    private static <T> Supplier<T> within(@Nullable ProgressScope scope, Supplier<T> work) {
        if (scope == null) {
            return work;
        }
        return () -> {
            ProgressScope own = CURRENT.get();
            CURRENT.set(scope);
            try {
                return work.get();
            } finally {
                CURRENT.set(own);
            }
        };
    }

    static @Nullable ProgressScope current() {
        return CURRENT.get();
    }

    long nanos() {
        return clockNanos.getAsLong();
    }

    synchronized void add(ProgressMeter meter) {
        meters.add(meter);
    }

    synchronized void report(ProgressMeter meter, Activity activity) {
        if (meters.contains(meter)
                && meter.equals(meters.stream()
                        .filter(ProgressMeter::hasTotal)
                        .findFirst()
                        .orElse(meters.get(0)))) {
            shown = meter;
            listener.accept(activity);
        }
    }

    synchronized void remove(ProgressMeter meter) {
        meters.remove(meter);
        if (meter.equals(shown)) {
            shown = null;
            listener.accept(Activity.NONE);
        }
    }

    /** Must run on the thread that opened the scope. Work that was carried to other threads goes on reporting. */
    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
