package computer.autonet.engine.retention;

import computer.autonet.base.ProcessId;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.port.storage.RetentionTimes;
import java.time.Duration;
import java.util.Optional;

/** The complete projects to which retention applies, in the order in which they expire (RETAIN-01, RETAIN-02). */
final class ExpiryQueue {
    /** PROJECT, with the retention time at its creation. */
    private static final String PROMISED = "promised/";

    /** PROJECT, with the time of its completion or of its last settlement since. */
    private static final String ENDED = "ended/";

    /** TIME/PROJECT/SETTLED. */
    private static final String DUE = "due/";

    record Expiry(ProcessId project, long settledMillis, long dueMillis) {
        private String key() {
            return DUE + position();
        }

        private String position() {
            return RetentionTimes.sortable(dueMillis) + "/" + project + "/" + settledMillis;
        }
    }

    private final IndexStore rows;
    private final long retentionMillis;
    private final RetentionTimes times;

    ExpiryQueue(IndexStore rows, Duration retention, long nowMillis) {
        this.rows = rows;
        this.retentionMillis = retention.toMillis();
        this.times = new RetentionTimes(rows, retention);
        times.begin(nowMillis);
    }

    void created(ProcessId project, long millis) {
        times.promisedAt(millis).ifPresent(promised -> rows.put(PROMISED + project, promised.toString()));
    }

    void completed(ProcessId project, long millis) {
        rows.get(PROMISED + project).map(Long::parseLong).ifPresent(promised -> {
            rows.put(ENDED + project, Long.toString(millis));
            add(new Expiry(project, millis, millis + promised));
        });
    }

    void roundSettled(ProcessId project, long millis) {
        if (rows.get(ENDED + project).isPresent()) {
            completed(project, millis);
        }
    }

    /** The next expiry for which both the promised and the current retention time have passed. */
    Optional<Expiry> next(Optional<Expiry> after, long nowMillis) {
        while (true) {
            Optional<Expiry> first = rows.scan(DUE, after.map(Expiry::position).orElse(""), 1).keySet().stream()
                    .findFirst()
                    .map(ExpiryQueue::parse)
                    .filter(expiry -> expiry.dueMillis() <= nowMillis);
            if (first.isEmpty() || first.get().settledMillis() + retentionMillis <= nowMillis) {
                return first;
            }
            Expiry early = first.get();
            add(new Expiry(early.project(), early.settledMillis(), early.settledMillis() + retentionMillis));
            drop(early);
        }
    }

    /** False if a later settlement has queued another expiry. */
    boolean isLatest(Expiry expiry) {
        return rows.get(ENDED + expiry.project()).equals(Optional.of(Long.toString(expiry.settledMillis())));
    }

    void drop(Expiry expiry) {
        rows.remove(expiry.key());
    }

    /** Forgets a project whose blobs are released. */
    void finish(Expiry expiry) {
        rows.remove(PROMISED + expiry.project());
        rows.remove(ENDED + expiry.project());
        drop(expiry);
    }

    private void add(Expiry expiry) {
        rows.put(expiry.key(), "");
    }

    private static Expiry parse(String row) {
        String[] key = row.split("/", -1);
        return new Expiry(ProcessId.parse(key[1]), Long.parseLong(key[2]), Long.parseLong(key[0]));
    }
}
