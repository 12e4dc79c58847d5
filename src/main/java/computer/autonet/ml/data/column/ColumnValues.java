package computer.autonet.ml.data.column;

import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The distinct values of a column, each in its most frequent spelling. Their order does not depend on the spelling. */
public final class ColumnValues {
    private static final Pattern CODE =
            Pattern.compile("(?!(YES|MALE|LOW|HIGH|POS|NEG|PASS|FAIL|GOOD|BAD|OK|OFF)$)[A-Z]{2,5}");
    private static final Pattern REGION = Pattern.compile("(?i)eu|europe|asia|emea|apac|latam");

    private final ColumnProfile column;
    private final DecimalMark mark;
    private final SortedMap<String, Occurrence> byKey = new TreeMap<>();
    private final List<Occurrence> markers;

    /** Whether all values are truth values, as in files of several tools that were joined. */
    private final boolean truths;

    /**
     * Merges equal values, and decides whether cells such as {@code NA} are values too.
     *
     * @param meansMissing whether the table's numeric columns have a marker
     * @param keepMarkers whether the user declared every word a value
     */
    public ColumnValues(ColumnProfile column, DecimalMark mark, Predicate<String> meansMissing, boolean keepMarkers) {
        this.column = column;
        this.mark = mark;
        truths = column.traits().holdsTruthValues()
                && column.spellings().stream().anyMatch(each -> TruthValues.isUnmistakable(each.value(), each.type()));
        boolean words = column.texts().count() > 0
                && !column.overflowed()
                && !column.traits().looksNumeric()
                && !column.traits().looksLikeDates();
        markers = column.markers().stream()
                .filter(marker -> words
                        && (keepMarkers
                                || (marker.value().equals("NA")
                                        && namesPlaces(column.spellings(), meansMissing.test("NA")))
                                || (marker.type() == CellType.STRING && !meansMissing.test(marker.value()))))
                .toList();
        Stream.concat(column.spellings().stream(), markers.stream())
                .sorted(Comparator.comparingLong(Occurrence::count)
                        .reversed()
                        .thenComparingInt(each -> each.value().length())
                        .thenComparing(Occurrence::value))
                .forEach(this::add);
    }

    /** Among regions or short codes, NA is North America or Namibia. Codes prove less than the table's own use of NA. */
    private static boolean namesPlaces(Collection<Occurrence> values, boolean missingElsewhere) {
        return (!missingElsewhere
                        && values.stream().anyMatch(each -> each.value().length() == 2)
                        && values.stream()
                                .allMatch(each -> CODE.matcher(each.value()).matches()
                                        && CategoryMatcher.key(each.value(), each.type(), DecimalMark.POINT)
                                                .equals(each.value())))
                || values.stream().anyMatch(each -> REGION.matcher(each.value()).matches());
    }

    private void add(Occurrence each) {
        String key = key(each.value(), each.type());
        String spelling = each.type().isNumber()
                ? mark.spell(CategoryMatcher.key(each.value(), each.type(), mark))
                : each.value();
        Occurrence equal = byKey.get(key);
        // The typed strings "3.1" and "3.10" are two values.
        boolean separate = equal != null && equal.type() == CellType.STRING && each.type() == CellType.STRING;
        byKey.merge(
                separate ? key + "\0" + spelling : key,
                new Occurrence(spelling, each.type(), each.line(), each.count()),
                Occurrence::plus);
    }

    /** The number of values; {@link Integer#MAX_VALUE} if they are too many or too long to count. */
    public int cardinality() {
        return column.overflowed() ? Integer.MAX_VALUE : byKey.size();
    }

    /** Empty if they could not be counted. */
    public List<Occurrence> byFrequency() {
        return byKey.values().stream()
                .sorted(Comparator.comparingLong(Occurrence::count).reversed())
                .toList();
    }

    /** The spelling by which a value is sorted. */
    public String key(String value) {
        return key(value, CellType.UNTYPED);
    }

    private String key(String value, CellType type) {
        Optional<Boolean> truth = truths ? TruthValues.of(value, type) : Optional.empty();
        return truth.map(String::valueOf).orElseGet(() -> CategoryMatcher.key(value, type, mark));
    }

    /** The values that would be missing in another column. */
    public List<Occurrence> markers() {
        return markers;
    }

    public long missing() {
        return column.missing() - markers.stream().mapToLong(Occurrence::count).sum();
    }

    /** The spellings that were merged into a more frequent one. */
    public List<String> otherSpellings() {
        Set<String> kept = byKey.values().stream().map(Occurrence::value).collect(Collectors.toSet());
        return column.spellings().stream()
                .filter(each -> !each.type().isNumber() && !kept.contains(each.value()))
                .map(Occurrence::value)
                .sorted()
                .toList();
    }
}
