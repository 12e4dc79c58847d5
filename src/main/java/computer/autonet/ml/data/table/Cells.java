package computer.autonet.ml.data.table;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Canonical forms of cell values and column names, so that the way a file was saved does not reach the model. */
public final class Cells {
    private static final Set<String> MISSING =
            Set.of("", "?", "NA", "N/A", "n/a", "#N/A", "<NA>", "NaN", "nan", "null", "NULL", "\\N");
    private static final Pattern WORD_BREAKS = Pattern.compile("[\\s_]+");
    private static final Pattern PADDED_DECIMAL = Pattern.compile("(-?\\d{1,18})[.,]0{1,2}");
    private static final Pattern MODERATE_EXPONENT = Pattern.compile("-?\\d+(\\.\\d+)?E[-+]?1?\\d");
    private static final int QUOTED_CHARS = 60;
    private static final int LISTED_VALUES = 40;

    private Cells() {}

    /** The text in Unicode NFC, without surrounding spaces of any kind. */
    public static String clean(String raw) {
        int start = 0;
        int end = raw.length();
        while (start < end && isSpace(raw.charAt(start))) {
            start++;
        }
        while (end > start && isSpace(raw.charAt(end - 1))) {
            end--;
        }
        String text = raw.substring(start, end);
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7F) {
                return Normalizer.normalize(text, Normalizer.Form.NFC);
            }
        }
        return text;
    }

    /** The text with ordinary digits, letters, spaces and minus signs in place of their typographic variants. */
    public static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replace('−', '-')
                .replace('–', '-');
    }

    private static boolean isSpace(char c) {
        return (c <= ' ' || c > '~') && (Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x200B);
    }

    public static boolean isMissing(String cell) {
        return cell.length() <= 4 && MISSING.contains(cell);
    }

    /** The name by which a column is matched: lower case, with one underscore between words. */
    public static String columnKey(String name) {
        return WORD_BREAKS.matcher(clean(name).toLowerCase(Locale.ROOT)).replaceAll("_");
    }

    /** A cell as a category: empty if missing, {@code 3} for {@code 3.0} and {@code true} for {@code TRUE}. */
    public static String category(String cell) {
        if (isMissing(cell)) {
            return "";
        }
        if (cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false")) {
            return cell.toLowerCase(Locale.ROOT);
        }
        if (cell.endsWith("0") && (cell.indexOf('.') > 0 || cell.indexOf(',') > 0)) {
            Matcher padded = PADDED_DECIMAL.matcher(cell);
            return padded.matches() ? padded.group(1) : cell;
        }
        return cell;
    }

    /** A binary number's text as people write it: 0.0005 for Java's 5.0E-4. */
    public static String spellNumber(String number, ReaderRevision revision) {
        return revision.has(ReaderFeature.PLAIN_DECIMALS)
                        && number.indexOf('E') > 0
                        && MODERATE_EXPONENT.matcher(number).matches()
                ? new BigDecimal(number).stripTrailingZeros().toPlainString()
                : number;
    }

    /** A value for a one-line message: quoted, and shortened if long. */
    public static String quote(String value) {
        String shown = value.length() > QUOTED_CHARS ? value.substring(0, QUOTED_CHARS) + "..." : value;
        return "'" + shown.replace("\n", "\\n") + "'";
    }

    /** Values for a one-line message. */
    public static String list(Collection<String> values) {
        return values.stream().limit(LISTED_VALUES).map(Cells::quote).collect(Collectors.joining(", "))
                + (values.size() > LISTED_VALUES ? " and " + (values.size() - LISTED_VALUES) + " more" : "");
    }
}
