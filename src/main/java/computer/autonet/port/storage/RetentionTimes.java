package computer.autonet.port.storage;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** One node's retention time, and the earlier ones that it has promised (RETAIN-02). Each change of the setting adds a row. */
public record RetentionTimes(IndexStore rows, Duration current) {
    /** TIME, with the retention time that was set then. */
    private static final String SETTING = "setting/";

    /** Records the current setting, if it has changed. */
    public void begin(long nowMillis) {
        NavigableMap<String, String> settings = settings();
        String value = Long.toString(current.toMillis());
        if (settings.isEmpty() || !settings.lastEntry().getValue().equals(value)) {
            rows.put(SETTING + sortable(nowMillis), value);
            rows.sync();
        }
    }

    /** In milliseconds; empty for a time before retention was set. */
    public Optional<Long> promisedAt(long millis) {
        return Optional.ofNullable(settings().floorEntry(sortable(millis)))
                .map(Map.Entry::getValue)
                .map(Long::valueOf);
    }

    /** The longer of the time promised then and the current one, in milliseconds. */
    public long owedSince(long millis) {
        return Math.max(promisedAt(millis).orElse(0L), current.toMillis());
    }

    private NavigableMap<String, String> settings() {
        return new TreeMap<>(rows.scan(SETTING, "", Integer.MAX_VALUE));
    }

    /** A time as a part of a key. */
    public static String sortable(long millis) {
        return String.format(Locale.ROOT, "%019d", millis);
    }
}
