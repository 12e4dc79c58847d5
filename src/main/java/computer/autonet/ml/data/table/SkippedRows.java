package computer.autonet.ml.data.table;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows that a reader left out for one cause, with the lines of the first few. */
public record SkippedRows(Cause cause, long count, List<Long> firstLines) {
    private static final int LISTED_LINES = 20;

    /** Why a row is not data. */
    public enum Cause {
        WEIGHTLESS("row%s of weight 0"),
        ABOVE_HEADER("row%s above the header"),
        EMPTY("empty row%s"),
        REPEATED_HEADER("repeated header%s"),
        HEADING("merged heading%s"),
        TOTAL("row%s of totals"),
        UNUSABLE("unusable row%s");

        private final String noun;

        Cause(String noun) {
            this.noun = noun;
        }

        /** Whether such a row belongs to the file's layout, and is no record. */
        public boolean isLayout() {
            return this != WEIGHTLESS && this != UNUSABLE;
        }
    }

    SkippedRows plus(SkippedRows more) {
        return new SkippedRows(
                cause,
                count + more.count,
                firstLines.size() >= LISTED_LINES
                        ? firstLines
                        : Stream.concat(firstLines.stream(), more.firstLines.stream())
                                .toList());
    }

    /** For example {@code 2 empty rows left out (lines 3, 9)}. */
    public String describe() {
        return withoutLines() + " (line" + plural() + " "
                + firstLines.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + (count > firstLines.size() ? ", ...)" : ")");
    }

    /** For example {@code 2 empty rows left out}. */
    public String withoutLines() {
        return count + " " + cause.noun.formatted(plural()) + " left out";
    }

    private String plural() {
        return count == 1 ? "" : "s";
    }
}
