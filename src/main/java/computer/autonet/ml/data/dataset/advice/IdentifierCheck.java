package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.TrainingColumn;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Guesses from a column's name and cells whether it identifies people (FEDL-11, DATA-43). */
public final class IdentifierCheck {
    private static final int SAMPLE = 5_000;
    /** Fewer words are all different by chance. */
    private static final int MIN_DISTINCT = 10;

    private static final double NEARLY_ALL = 0.9;
    /** This many words with few rows each are taken for people with several visits. */
    private static final int MANY_DISTINCT = 100;

    private static final int FEW_ROWS = 5;
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}]+");
    private static final Pattern NAME = Pattern.compile(
            "(patient|person|subject|customer|client|user)(id|no|nr|number|name)"
                    + "|(first|last|full|given|family|sur|vor|nach)?name|mrn|ssn|iban|(nhs|passport|phone|medicalrecord)(no|number)");

    private static final String ROLE =
            "(patient|person|subject|participant|customer|client|user|member|employee|student|doctor|physician|owner|author)";
    private static final Pattern ROLE_KEY = Pattern.compile(ROLE + "(id|no|nr|number|name)");

    /** These names also suit a kind, as in a customer who is new or returning, so they count only with many values. */
    private static final Pattern PERSON =
            Pattern.compile(ROLE + "|(e?mail|home|street|ip)?address|e?mail|(tele)?phone|mobile");

    private static final Pattern EMAIL = Pattern.compile("[^@\\s]++@[^@\\s.]++\\.\\p{L}\\S++");

    private final Set<Integer> distinct = new HashSet<>();
    private int cells;
    private int words;
    private int addresses;

    public void add(CellKind kind, String cell) {
        if (kind == CellKind.MISSING || cells == SAMPLE) {
            return;
        }
        cells++;
        if (kind == CellKind.WORD) {
            words++;
            distinct.add(cell.hashCode());
            addresses += EMAIL.matcher(cell).matches() ? 1 : 0;
        }
    }

    /** For a study's column, by the first cells that were added. */
    public boolean isLikely(String key, int persons) {
        int count = distinct.size();
        boolean unique = count >= MIN_DISTINCT && count >= NEARLY_ALL * Math.min(words, persons);
        return isNamed(key) || 2 * addresses > cells || (2 * words > cells && (unique || areVisits(count, words)));
    }

    /** For a column of categories, by all its values, so that the order of the rows does not matter. */
    public static boolean isLikely(String key, List<Occurrence> values) {
        long rows = values.stream().mapToLong(Occurrence::count).sum();
        long addresses = values.stream()
                .filter(each -> EMAIL.matcher(each.value()).matches())
                .mapToLong(Occurrence::count)
                .sum();
        return isNamed(key, values.size()) || 2 * addresses > rows || areVisits(values.size(), rows);
    }

    /** For the categories of a model, whose rows are unknown. */
    static boolean isLikelyStored(String key, List<String> values) {
        return isNamed(key, values.size())
                || 2 * values.stream().filter(EMAIL.asMatchPredicate()).count() > values.size();
    }

    private static boolean isNamed(String key, int categories) {
        return isNamed(key)
                || ROLE_KEY.matcher(letters(key)).matches()
                || (categories > TrainingColumn.FEW_VALUES
                        && PERSON.matcher(letters(key)).matches());
    }

    /** Whether the name alone says so. */
    public static boolean isNamed(String key) {
        return NAME.matcher(letters(key)).matches();
    }

    private static String letters(String key) {
        return SEPARATORS.matcher(key).replaceAll("");
    }

    private static boolean areVisits(int distinct, long rows) {
        return distinct >= MANY_DISTINCT && (long) distinct * FEW_ROWS >= rows;
    }
}
