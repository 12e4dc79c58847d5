package computer.autonet.ml.data.table.xlsx;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A rectangle of merged cells, with rows from 1 and columns from 0. Only its first cell stores the value. */
public record MergedRange(int top, int bottom, int left, int right) {
    private static final Pattern REFERENCE = Pattern.compile("([A-Z]{1,3})(\\d{1,7}):([A-Z]{1,3})(\\d{1,7})");

    static Optional<MergedRange> parse(String reference) {
        return Optional.of(REFERENCE.matcher(reference.replace("$", "").toUpperCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(range -> new MergedRange(
                        Integer.parseInt(range.group(2)),
                        Integer.parseInt(range.group(4)),
                        column(range.group(1)),
                        column(range.group(3))));
    }

    private static int column(String letters) {
        return letters.chars().reduce(0, (number, letter) -> number * 26 + letter - 'A' + 1) - 1;
    }
}
