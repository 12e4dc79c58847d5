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
    TIME
}
