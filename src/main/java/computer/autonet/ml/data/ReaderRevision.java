package computer.autonet.ml.data;

/** The releases' ways to read and encode data. Saved models, their records and running studies keep theirs. {@link ReaderFeature} lists the differences. */
public enum ReaderRevision {
    /** Release 0.2. */
    FIRST,
    /** Release 0.3. */
    SECOND,
    /** Release 0.4. */
    THIRD,
    /** Release 0.5. */
    FOURTH,
    /** Release 0.6. */
    FIFTH,
    /** The revision of new trainings. */
    SIXTH;

    public boolean has(ReaderFeature feature) {
        return compareTo(feature.since) >= 0;
    }

    /** The rows in which a value must occur before a model stores it, or its mean label (DATA-43). */
    public int minStoredRows() {
        return has(ReaderFeature.WITHHELD_VALUES) ? 5 : 1;
    }
}
