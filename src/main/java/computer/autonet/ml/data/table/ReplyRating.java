package computer.autonet.ml.data.table;

import java.util.Locale;

/** What a record's label says about its reply, as in TRL's unpaired preference data (LLAMA-06). */
public enum ReplyRating {
    NONE,
    GOOD,
    BAD,
    /** Bad if the file's other labels are ratings too, and otherwise one of several categories. */
    LOW,
    OTHER;

    static ReplyRating of(String label) {
        return switch (Cells.category(Cells.clean(label)).toLowerCase(Locale.ROOT)) {
            case "" -> NONE;
            case "true", "1", "yes", "good", "chosen", "desirable" -> GOOD;
            case "false", "bad", "rejected", "undesirable" -> BAD;
            case "0", "-1", "no" -> LOW;
            default -> OTHER;
        };
    }
}
