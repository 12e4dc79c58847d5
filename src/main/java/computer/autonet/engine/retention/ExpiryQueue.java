package computer.autonet.engine.retention;

import computer.autonet.base.ProcessId;
import computer.autonet.port.storage.IndexStore;
import java.time.Duration;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The complete projects to which retention applies, in the order in which they expire (RETAIN-01, RETAIN-02). */
final class ExpiryQueue {
    /** TIME, with the retention time that was set then. */
    private static final String SETTING = "setting/";

    /** PROJECT, with the retention time at its creation. */
    private static final String PROMISED = "promised/";

    /** PROJECT, with the time of its completion or of its last settlement since. */
    private static final String ENDED = "ended/";

    /** TIME/PROJECT/SETTLED. */
    private static final String DUE = "due/";

    record Expiry(ProcessId project, long settledMillis, long dueMillis) {
        private String key() {
            return DUE + sortable(dueMillis) + "/" + project + "/" + settledMillis;
        }
    }

    private final IndexStore rows;
    private final long retentionMillis;
    private final NavigableMap<String, String> settings;

    ExpiryQueue(IndexStore rows, Duration retention, long nowMillis) {
        this.rows = rows;
        this.retentionMillis = retention.toMillis();
        this.settings = new TreeMap<>(rows.scan(SETTING, "", Integer.MAX_VALUE));
        String current = Long.toString(retentionMillis);
        if (settings.isEmpty() || !settings.lastEntry().getValue().equals(current)) {
            settings.put(sortable(nowMillis), current);
            rows.put(SETTING + sortable(nowMillis), current);
            rows.sync();
        }
    }

    void created(ProcessId project, long millis) {
        Optional.ofNullable(settings.floorEntry(sortable(millis)))
                .ifPresent(setting -> rows.put(PROMISED + project, setting.getValue()));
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

    /** The first expiry for which both the promised and the current retention time have passed. */
    Optional<Expiry> next(long nowMillis) {
        while (true) {
            Optional<Expiry> first = rows.scan(DUE, "", 1).keySet().stream()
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

    private static String sortable(long millis) {
        return String.format(Locale.ROOT, "%019d", millis);
    }
}
