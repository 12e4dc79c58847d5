package computer.autonet.ml.data.table;

/** The type that a file's format gives a cell. The text of a typed cell does not depend on a locale. */
public enum CellType {
    /** Delimited text, whose meaning must be inferred. */
    UNTYPED,
    /** No value; the text is empty. */
    NULL,
    STRING,
    /** A number in JSON's syntax, or an infinity. */
    NUMBER,
    /** {@code true} or {@code false}. */
    BOOLEAN,
    /** A date, a time of day or both, in ISO 8601. */
    TIME,
    /** A duration, whose text is the number of these units that the file stores. */
    DAYS,
    SECONDS,
    MILLISECONDS,
    MICROSECONDS,
    NANOSECONDS;

    /** Whether the text is a number to which no decimal mark applies. */
    public boolean isNumber() {
        return this == NUMBER || unitNanos() > 0;
    }

    /** The length of a duration's unit; 0 for other types. */
    public long unitNanos() {
        return switch (this) {
            case DAYS -> 86_400_000_000_000L;
            case SECONDS -> 1_000_000_000;
            case MILLISECONDS -> 1_000_000;
            case MICROSECONDS -> 1_000;
            case NANOSECONDS -> 1;
            default -> 0;
        };
    }
}
