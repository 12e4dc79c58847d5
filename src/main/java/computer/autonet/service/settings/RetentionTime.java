package computer.autonet.service.settings;

import com.typesafe.config.Config;
import java.time.Duration;

/** Reads {@code autonet.blobs.retention} (NODE-21). */
public final class RetentionTime {
    static final String PATH = "autonet.blobs.retention";

    private static final long DAY_SECONDS = 86_400;
    private static final long HOUR_MILLIS = 3_600_000;

    private RetentionTime() {}

    /** A bare number that is whole days in seconds, but not whole hours in milliseconds, is read as seconds: deleting too early cannot be undone. */
    public static Duration of(Config config) {
        long number = config.getDuration(PATH).toMillis();
        boolean bare = String.valueOf(config.getAnyRef(PATH)).strip().matches("\\d+");
        return bare && number % DAY_SECONDS == 0 && number % HOUR_MILLIS != 0
                ? Duration.ofSeconds(number)
                : config.getDuration(PATH);
    }
}
