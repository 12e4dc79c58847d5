package computer.autonet.ml.data.dataset;

/** What a new model reads of a table that has a text column. */
public enum TextUse {
    ALONE,
    /** Also the numeric and categorical columns, if there are any. */
    WITH_COLUMNS
}
