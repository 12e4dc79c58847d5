package computer.autonet.ml.data.column;

/** What a column means by a clock with two fields, such as {@code 12:30}. */
public enum ClockForm {
    /** The training data has none. */
    UNSEEN,
    HOURS_MINUTES,
    /** Assumed, because the first field exceeds a day's hours. */
    MINUTES_SECONDS,
    /** Minutes and seconds, as {@code 45:10} beside {@code 1:05:30} or the fraction in {@code 1:23.4} shows. */
    STOPWATCH;

    boolean startsWithMinutes() {
        return this == MINUTES_SECONDS || this == STOPWATCH;
    }
}
