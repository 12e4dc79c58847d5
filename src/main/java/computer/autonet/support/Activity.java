package computer.autonet.support;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a command is doing now.
 *
 * @param text the whole status line
 * @param fraction the share of the phase that is done, from 0 to 1
 * @param timeLeft an estimate for the phase
 */
public record Activity(String text, OptionalDouble fraction, Optional<Duration> timeLeft) {
    public static final Activity NONE = of("");

    /** An activity whose progress is unknown. */
    public static Activity of(String text) {
        return new Activity(text, OptionalDouble.empty(), Optional.empty());
    }

    /** A clause of a status line, such as {@code ", about 3 min left"}; empty below a second. */
    public static String clause(Duration left) {
        if (left.toSeconds() < 1) {
            return "";
        }
        if (left.toMinutes() < 2) {
            return ", about " + left.toSeconds() + " s left";
        }
        return left.toHours() < 2
                ? ", about " + left.toMinutes() + " min left"
                : ", about " + left.toHours() + " h " + left.toMinutesPart() + " min left";
    }
}
