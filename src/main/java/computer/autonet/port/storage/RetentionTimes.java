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

    /** How long a node without a retention time keeps a temporary upload (RETAIN-13). */
    private static final Duration DEFAULT_FOR_PAYLOADS = Duration.ofDays(30);

    /** Whether projects expire. Payloads always do. */
    public boolean isSet() {
        return !current.isZero();
    }

    /** The current time for payloads and other temporary uploads, in milliseconds. */
    public long payloadMillis() {
        return (isSet() ? current : DEFAULT_FOR_PAYLOADS).toMillis();
    }

    /** Records the current setting, if there is one and it has changed. */
    public void begin(long nowMillis) {
        if (!isSet()) {
            return;
        }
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
