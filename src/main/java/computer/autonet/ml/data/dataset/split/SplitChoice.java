package computer.autonet.ml.data.dataset.split;

/** The values of {@code --split}. */
public enum SplitChoice {
    /** Splits by the groups or the time that would flatter a random split's score (DATA-33). */
    AUTO,
    /** Splits only by the columns that the user names. */
    RANDOM
}
