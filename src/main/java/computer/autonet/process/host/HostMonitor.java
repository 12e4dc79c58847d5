package computer.autonet.process.host;

import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Collects what the operator of a node needs to know about its processes: failed recoveries and write times (HOST-31). */
public final class HostMonitor {
    /** A process retries sooner than this, so an older failure is of one that has moved or stopped. */
    static final long REMEMBERED_MILLIS = 60_000;

    private static final int MOST_REMEMBERED = 1_000;

    private record Failure(long atMillis, String cause) {}

    private final InstantSource clock;
    private final Map<ProcessId, Failure> failures = new LruMap<>(MOST_REMEMBERED);
    private volatile Consumer<Kind> onFailure = kind -> {};
    private volatile LongConsumer onWrite = nanos -> {};

    HostMonitor(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * @param failed called for each failed attempt to recover
     * @param written called with the nanoseconds that each confirmed write took
     */
    public void observe(Consumer<Kind> failed, LongConsumer written) {
        this.onFailure = failed;
        this.onWrite = written;
    }

    void wrote(long nanos) {
        onWrite.accept(nanos);
    }

    synchronized void recoveryFailed(ProcessId process, Throwable failure) {
        // Pekko wraps the journal's failure in a text that only repeats the process's id.
        Throwable inner = Objects.requireNonNullElse(failure.getCause(), failure);
        String cause = Objects.requireNonNullElse(inner.getMessage(), inner.toString());
        failures.put(
                process, new Failure(clock.millis(), cause.lines().findFirst().orElse("")));
        onFailure.accept(process.kind());
    }

    synchronized void recovered(ProcessId process) {
        failures.remove(process);
    }

    /** The processes whose last attempt to recover has failed, with the cause. */
    public synchronized SortedMap<ProcessId, String> unrecovered() {
        long now = clock.millis();
        failures.values().removeIf(failure -> now - failure.atMillis() > REMEMBERED_MILLIS);
        SortedMap<ProcessId, String> causes = new TreeMap<>();
        failures.forEach((process, failure) -> causes.put(process, failure.cause()));
        return causes;
    }
}
