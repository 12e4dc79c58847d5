package computer.autonet.ml.data;

import static computer.autonet.ml.data.ReaderRevision.FIFTH;
import static computer.autonet.ml.data.ReaderRevision.FOURTH;
import static computer.autonet.ml.data.ReaderRevision.SIXTH;
import static computer.autonet.ml.data.ReaderRevision.THIRD;

/**
 * The table of what each reader revision adds. Other code asks {@link ReaderRevision#has} and never compares revisions. Saved models
 * and their records depend on each row, so a released row never changes.
 */
public enum ReaderFeature {
    /** Reads durations such as 1:05:30 or 90 min, also from cells of a workbook. */
    DURATIONS(THIRD),
    /** Records a column's form of clock and its offsets from UTC. */
    CLOCK_FORMATS(THIRD),
    /** Reads Parquet's timestamps in their own time zone instead of UTC. */
    PARQUET_TIME_ZONES(THIRD),
    /** Reads an infinity as a missing value. */
    INFINITIES(THIRD),
    /** Does not take superscript digits for ordinary ones. */
    RAISED_DIGITS(THIRD),
    /** Spells a binary number as 0.0005 instead of 5.0E-4. */
    PLAIN_DECIMALS(THIRD),
    /** Gives every cell of a merged range its value. */
    MERGED_CELLS(THIRD),
    /** Recognises rows of totals. */
    TOTAL_ROWS(THIRD),
    /** Encodes ranks and label means for trees. */
    TREE_ENCODING(THIRD),
    /** Keeps one decimal mark for all files of questions, and has the second scorer of numbers. */
    NUMERIC_ANSWERS(THIRD),
    /** Adds further columns to a question, and reads its answer by the cell's type. */
    QUESTION_COLUMNS(THIRD),
    /** Adapts a language model's rate and optimiser to the length of its training. */
    TUNED_SCHEDULE(THIRD),
    /** Reads a chat's tool calls and weights. */
    TOOL_CALLS(FOURTH),
    /** Reads a record's tools, ratings and preferences, also to continue a language model. */
    CHAT_FEEDBACK(FOURTH),
    /** Looks for groups or a time that make a random split flatter the score. */
    SPLIT_PROBE(FOURTH),
    /** Applies the rows' weights to test data and to the balance of classes. */
    WEIGHTED_ROWS(FOURTH),
    /** Surveys the texts' language for the choice of an encoder. */
    MULTILINGUAL_ENCODER(FOURTH),
    /** Reads chats that a table stores as JSON text or in columns of whole messages, and drops the padding of columnar files. */
    STORED_CHATS(FIFTH),
    /** Reads a reply's reasoning. */
    REASONING(FIFTH),
    /** Reads tags from vectors of zeros and ones. */
    TAG_VECTORS(FIFTH),
    /** Chooses conv-jepa for images without classes. */
    CONV_JEPA_DEFAULT(FIFTH),
    /** Gives a local training its own defaults. */
    LOCAL_DEFAULTS(FIFTH),
    /** Obeys {@code --encoding} for every file, and leaves it out of the model. */
    STRICT_ENCODING(SIXTH),
    /** Keeps identifiers, rare values and extremes out of the model and its card (DATA-43). */
    WITHHELD_VALUES(SIXTH),
    /** Reads numbers and dates in a column that also has remarks (DATA-44). */
    REMARKS(SIXTH),
    /** Splits by the groups or the time that it finds, or as the model of {@code --from} did (DATA-33). */
    ADAPTIVE_SPLIT(SIXTH),
    /** Scores only examples and groups that the training has not seen. */
    UNSEEN_SCORES(SIXTH),
    /** Recognises counts and lists in a label column. */
    LABEL_RECOGNITION(SIXTH),
    /** Fits the token limits to the longest texts and answers. */
    FITTED_LENGTHS(SIXTH),
    /** Requires an encoder that suits the texts' language (DATA-42). */
    ENCODER_BY_LANGUAGE(SIXTH),
    /** Refuses questions that need a column which the model would not see. */
    COMPLETE_QUESTIONS(SIXTH),
    /** Follows an encoder's tokenizer_config.json where it differs from its tokenizer.json (DATA-47). */
    TOKENIZER_SETTINGS(SIXTH),
    /** Grows adaptive trees on a large table in a local training (TREE-09 to TREE-11). */
    ADAPTIVE_TREES(SIXTH),
    /** Counts each column's missing values for the model's statistics. */
    GAP_STATISTICS(SIXTH),
    /** Reads 1 and 0, t and f, or yes and no as the truth values that a column spells otherwise. */
    TRUTH_SPELLINGS(SIXTH),
    /** Reads tags that each have their own brackets (DATA-40). */
    BRACKETED_TAGS(SIXTH);

    final ReaderRevision since;

    ReaderFeature(ReaderRevision since) {
        this.since = since;
    }
}
