package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Statistics of one column, gathered in bounded memory. Only the example cells depend on the order of the rows. */
final class ColumnProfile {
    private static final int MAX_DISTINCT = 10_000;
    private static final int MAX_DISTINCT_NUMBERS = 64;
    private static final int MAX_CATEGORY_CHARS = 256;
    private static final int ENTRY_BYTES = 112;
    private static final int MANY_VALUES = 20;

    /** A number with a currency, a unit, or an accountant's brackets or trailing minus. */
    private static final Pattern AMOUNT = Pattern.compile(
            "[-(]?(\\p{Sc}\\h?)?-?\\d{1,20}([.,]\\d{3}){0,6}([.,]\\d{1,20})?([-)]|\\h?[%°/\\p{Sc}\\p{L}]{1,6})?");

    /** A value, and the line in which it first occurs. */
    static final class Occurrence {
        final long line;
        final String value;
        long count;

        private Occurrence(long line, String value) {
            this.line = line;
            this.value = value;
        }
    }

    private final int maxDistinctNumbers;
    private final LongConsumer memory;
    private final ExactMoments withPoint = new ExactMoments();
    private final ExactMoments withComma = new ExactMoments();
    private final Map<String, Occurrence> distinct = new HashMap<>();
    private long distinctBytes;
    private int distinctNumbers;
    private boolean overflowed;
    private long missing;
    private long present;
    private long numbers;
    private long amounts;
    private long pointOnly;
    private long commaOnly;
    private @Nullable Occurrence firstText;
    private boolean severalTexts;
    private @Nullable Occurrence firstAmbiguous;

    /**
     * Starts an empty profile.
     *
     * @param categorical whether to keep counting distinct values when they are numbers
     * @param memory is told each change in the heap that distinct values take
     */
    ColumnProfile(boolean categorical, LongConsumer memory) {
        this.maxDistinctNumbers = categorical ? MAX_DISTINCT : MAX_DISTINCT_NUMBERS;
        this.memory = memory;
    }

    void add(long line, String cell) {
        if (Cells.isMissing(cell)) {
            missing++;
            return;
        }
        present++;
        boolean number = addNumber(line, cell);
        if (!number) {
            firstText = firstText == null ? new Occurrence(line, shortened(cell)) : firstText;
            severalTexts |= !firstText.value.equals(cell);
            amounts +=
                    !Character.isLetter(cell.charAt(0)) && AMOUNT.matcher(cell).matches() ? 1 : 0;
        }
        if (!overflowed) {
            count(line, Cells.category(cell), number);
        }
    }

    private static String shortened(String cell) {
        return cell.substring(0, Math.min(cell.length(), MAX_CATEGORY_CHARS));
    }

    private boolean addNumber(long line, String cell) {
        float point = DecimalMark.POINT.parse(cell);
        float comma = DecimalMark.COMMA.parse(cell);
        boolean isPoint = Float.isFinite(point);
        boolean isComma = Float.isFinite(comma);
        if (isPoint) {
            withPoint.add(point);
            pointOnly += isComma ? 0 : 1;
        }
        if (isComma) {
            withComma.add(comma);
            commaOnly += isPoint ? 0 : 1;
        }
        if (isPoint && isComma && firstAmbiguous == null && cell.contains(",")) {
            firstAmbiguous = new Occurrence(line, cell);
        }
        numbers += isPoint || isComma ? 1 : 0;
        return isPoint || isComma;
    }

    private void count(long line, String value, boolean number) {
        if (distinct.computeIfAbsent(value, first -> new Occurrence(line, first)).count++ > 0) {
            return;
        }
        distinctNumbers += number ? 1 : 0;
        if (distinct.size() > MAX_DISTINCT
                || distinctNumbers > maxDistinctNumbers
                || value.length() > MAX_CATEGORY_CHARS) {
            overflowed = true;
            distinct.clear();
            memory.accept(-distinctBytes);
        } else {
            long bytes = ENTRY_BYTES + 2L * value.length();
            distinctBytes += bytes;
            memory.accept(bytes);
        }
    }

    long missing() {
        return missing;
    }

    long present() {
        return present;
    }

    /** The number of distinct values; {@link Integer#MAX_VALUE} if they are too many or too long to count. */
    int cardinality() {
        return overflowed ? Integer.MAX_VALUE : distinct.size();
    }

    /** The distinct values, most frequent first; empty if they could not be counted. */
    List<Occurrence> values() {
        return distinct.values().stream()
                .sorted(Comparator.<Occurrence>comparingLong(each -> -each.count)
                        .thenComparing(each -> each.value))
                .toList();
    }

    /** Whether the column is meant to hold numbers: nine cells in ten do, or many do beside one placeholder such as {@code -}. */
    boolean looksNumeric() {
        long meant = numbers + (cardinality() > MANY_VALUES ? amounts : 0);
        return present > 0 && (meant * 10 >= present * 9 || (!severalTexts && distinctNumbers > MANY_VALUES));
    }

    /** The first cell that is a number under neither convention. */
    Optional<Occurrence> firstText() {
        return Optional.ofNullable(firstText);
    }

    /** The first cell such as {@code 1,234}. */
    Optional<Occurrence> firstAmbiguous() {
        return Optional.ofNullable(firstAmbiguous);
    }

    /** The convention of most cells that allow only one. */
    Optional<DecimalMark> evidentMark() {
        return pointOnly + commaOnly == 0
                ? Optional.empty()
                : Optional.of(commaOnly > pointOnly ? DecimalMark.COMMA : DecimalMark.POINT);
    }

    boolean contradicts(DecimalMark mark) {
        return (mark == DecimalMark.POINT ? commaOnly : pointOnly) > 0;
    }

    ExactMoments moments(DecimalMark mark) {
        return mark == DecimalMark.POINT ? withPoint : withComma;
    }
}
