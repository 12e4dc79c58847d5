package computer.autonet.ml.data.column;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Words that stand for a missing value among numbers or dates. Among other words they are ordinary categories. */
final class MissingWords {
    private static final int MAX_CHARS = 24;
    private static final Set<String> WORDS = Set.of(
            "na",
            "nan",
            "nat",
            "null",
            "none",
            "nil",
            "nd",
            "nr",
            "nc",
            "nv",
            "ka",
            "unknown",
            "unk",
            "missing",
            "undefined",
            "blank",
            "empty",
            "tbd",
            "tba",
            "nodata",
            "notavailable",
            "notapplicable",
            "unbekannt",
            "inconnu",
            "desconocido");
    private static final Pattern PUNCTUATION = Pattern.compile("[\\p{P}\\p{Sc}\\h<>−]");

    /** A spreadsheet's error in any language, or MySQL's zero date. */
    private static final Pattern ERROR = Pattern.compile("#[¡¿]?[\\p{Lu}/0]+[!?]|0000-00-00( 00:00:00)?");

    private static final Pattern INFINITY = Pattern.compile("(?i)[-+−]?(inf|infinity|∞|1[.,]#inf0*) ?%?");

    private MissingWords() {}

    /** The result of a division by zero, which no model can take as a number. */
    static boolean isInfinity(String cell) {
        return INFINITY.matcher(cell).matches();
    }

    static boolean contains(String cell) {
        if (cell.length() > MAX_CHARS) {
            return false;
        }
        if (!cell.isEmpty() && cell.chars().allMatch(Character::isLetterOrDigit)) {
            return WORDS.contains(cell.toLowerCase(Locale.ROOT));
        }
        String word = PUNCTUATION.matcher(cell).replaceAll("").toLowerCase(Locale.ROOT);
        return word.isEmpty() || WORDS.contains(word) || ERROR.matcher(cell).matches();
    }
}
