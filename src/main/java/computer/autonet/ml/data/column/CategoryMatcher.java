package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the category or class of a model that a cell spells. */
public final class CategoryMatcher {
    /** As spreadsheets export booleans in several languages. */
    private static final Set<String> TRUE = Set.of("WAHR", "VRAI", "VERDADERO", "VERO", "VERDADEIRO", "WAAR");

    private static final Set<String> FALSE = Set.of("FALSCH", "FAUX", "FALSO", "ONWAAR");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private final Set<String> literal;
    private final Map<String, String> byKey = new HashMap<>();
    private final Map<String, List<String>> byFolded;
    private final DecimalMark mark;

    /** The known values are spelled with the mark {@code learned}, and cells with {@code mark}. */
    public CategoryMatcher(List<String> known, DecimalMark learned, DecimalMark mark) {
        this.mark = mark;
        this.literal = learned == mark ? new HashSet<>(known) : Set.of();
        this.byFolded = known.stream().collect(Collectors.groupingBy(CategoryMatcher::fold));
        known.forEach(value -> byKey.put(key(value, CellType.UNTYPED, learned), value));
    }

    /** The known value that equals the cell. */
    public Optional<String> equalTo(String cell, CellType type) {
        return !type.isNumber() && literal.contains(cell)
                ? Optional.of(cell)
                : Optional.ofNullable(byKey.get(key(cell, type, mark)));
    }

    /** The only known value that differs from the cell just in case, spacing, width or a final full stop. */
    public Optional<String> similarTo(String cell) {
        List<String> similar = byFolded.getOrDefault(fold(cell), List.of());
        return similar.size() == 1 ? Optional.of(similar.get(0)) : Optional.empty();
    }

    /** A spelling that equal numbers, and equal booleans, share. */
    public static String key(String cell, CellType type, DecimalMark mark) {
        if (cell.equalsIgnoreCase("true") || TRUE.contains(cell)) {
            return "true";
        }
        if (cell.equalsIgnoreCase("false") || FALSE.contains(cell)) {
            return "false";
        }
        // Among categories, 1- and (1) are names, not negative numbers.
        if (cell.isEmpty() || Character.isLetter(cell.charAt(0)) || cell.endsWith("-") || cell.endsWith(")")) {
            return cell;
        }
        return Quantity.of(cell, type)
                .filter(Quantity::isPlain)
                .flatMap(number -> Stream.of(mark, DecimalMark.POINT, DecimalMark.COMMA)
                        .filter(each -> !Double.isNaN(number.value(each)))
                        .findFirst()
                        .map(each -> number.exact(each).toPlainString()))
                .orElse(cell);
    }

    public static String fold(String value) {
        String folded =
                SPACES.matcher(Cells.plain(value).toLowerCase(Locale.ROOT)).replaceAll(" ");
        return folded.endsWith(".") ? folded.substring(0, folded.length() - 1) : folded;
    }
}
