package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Guesses from a column's name and first cells whether it identifies people (FEDL-11). */
final class IdentifierCheck {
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
    private static final Pattern EMAIL = Pattern.compile("[^@\\s]++@[^@\\s.]++\\.\\p{L}\\S++");

    private final Set<Integer> distinct = new HashSet<>();
    private int cells;
    private int words;
    private int addresses;

    void add(CellKind kind, String cell) {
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

    boolean isLikely(String key, int persons) {
        int count = distinct.size();
        boolean unique = count >= MIN_DISTINCT && count >= NEARLY_ALL * Math.min(words, persons);
        boolean rare = count >= MANY_DISTINCT && count * FEW_ROWS >= words;
        return NAME.matcher(SEPARATORS.matcher(key).replaceAll("")).matches()
                || 2 * addresses > cells
                || (2 * words > cells && (unique || rare));
    }
}
