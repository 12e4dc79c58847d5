package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The spellings of true and false in databases, spreadsheets and data frames. Most are also ordinary values, so the column decides. */
public final class TruthValues {
    private static final List<String> TRUE = List.of("true", "1", "t", "yes", "y");
    private static final List<String> FALSE = List.of("false", "0", "f", "no", "n");

    private TruthValues() {}

    /** Empty for a cell that no tool writes for a truth value. */
    public static Optional<Boolean> of(String cell, CellType type) {
        String key = key(cell, type);
        return TRUE.contains(key) || FALSE.contains(key) ? Optional.of(TRUE.contains(key)) : Optional.empty();
    }

    /** Whether the cell can be nothing else, as {@code True} and {@code FALSCH}. */
    static boolean isUnmistakable(String cell, CellType type) {
        String key = key(cell, type);
        return key.equals("true") || key.equals("false");
    }

    private static String key(String cell, CellType type) {
        return CategoryMatcher.key(cell, type, DecimalMark.POINT).toLowerCase(Locale.ROOT);
    }

    /** The spellings, in lower case. */
    public static List<String> spellings(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    /** A column's categories by their truth; empty unless they are one of each, or a single unmistakable one. */
    public static Map<Boolean, String> among(Collection<String> categories) {
        Map<Boolean, String> found = new HashMap<>();
        for (String category : categories) {
            Optional<Boolean> truth = of(category, CellType.UNTYPED);
            if (truth.isEmpty() || found.put(truth.get(), category) != null) {
                return Map.of();
            }
        }
        return found.size() == 2 || categories.stream().allMatch(only -> isUnmistakable(only, CellType.UNTYPED))
                ? found
                : Map.of();
    }
}
