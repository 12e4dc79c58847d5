package computer.autonet.ml.data;

/** The releases' ways to read and encode data. Saved models, interrupted trainings and running studies keep theirs. */
public enum ReaderRevision {
    /** Release aea9c0ea. */
    FIRST,
    /** Release d98cdfe3. */
    SECOND,
    /** Adds durations, time zones, infinities, merged cells and totals. */
    THIRD;

    public boolean isCurrent() {
        return this == THIRD;
    }
}
