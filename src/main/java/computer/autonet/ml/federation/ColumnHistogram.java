package computer.autonet.ml.federation;

import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All members' counts of one column's values (FEDL-02). Each row falls in exactly one bin: missing, a number's sign and power of two, a
 * date's year, any time of day, or a word's hash. Only frequent bins decide anything.
 */
final class ColumnHistogram {
    /** Numbers below 2^-63 and above 2^63 share the outermost powers. */
    private static final int POWERS = 128;

    private static final int FIRST_YEAR = 1900;
    private static final int YEARS = 256;
    private static final int DAY_SECONDS = 86_400;

    private static final int FIRST_NUMBER = 1;
    private static final int ZERO = FIRST_NUMBER + POWERS;
    private static final int FIRST_DATE = ZERO + 1 + POWERS;
    private static final int TIME = FIRST_DATE + YEARS;
    private static final int FIRST_WORD = TIME + 1;
    static final int BINS = FIRST_WORD + CategoryHash.BUCKETS;

    private final double[] counts;
    private final double threshold;
    private final boolean exact;

    /** A bin with a count of {@code threshold} is frequent. The other counts are used only if they are {@code exact}. */
    ColumnHistogram(double[] counts, double threshold, boolean exact) {
        this.counts = counts;
        this.threshold = threshold;
        this.exact = exact;
    }

    static int bin(ParsedColumn column, int row) {
        CellKind kind = column.kind(row);
        double value = column.value(row, kind);
        return switch (kind) {
            case MISSING -> 0;
            case NUMBER -> ZERO + (int) Math.signum(value) * (1 + within(Math.getExponent(value) + POWERS / 2, POWERS));
            case DATE -> {
                int year = LocalDate.ofEpochDay((long) Math.floor(value / DAY_SECONDS))
                        .getYear();
                yield FIRST_DATE + within(year - FIRST_YEAR, YEARS);
            }
            case TIME -> TIME;
            case WORD -> FIRST_WORD + (int) value;
        };
    }

    private static int within(int index, int count) {
        return Math.max(0, Math.min(count - 1, index));
    }

    private static IntStream bins(CellKind kind) {
        return switch (kind) {
            case MISSING -> IntStream.of(0);
            case NUMBER -> IntStream.range(FIRST_NUMBER, FIRST_DATE);
            case DATE -> IntStream.range(FIRST_DATE, TIME);
            case TIME -> IntStream.of(TIME);
            case WORD -> IntStream.range(FIRST_WORD, BINS);
        };
    }

    private int[] frequent(CellKind kind) {
        return bins(kind).filter(bin -> counts[bin] >= threshold).toArray();
    }

    /** The rows in the frequent bins of a kind. */
    double frequentRows(CellKind kind) {
        return Arrays.stream(frequent(kind)).mapToDouble(bin -> counts[bin]).reduce(0, Double::sum);
    }

    /** The known rows whose cell is missing or of another kind. */
    double rowsOtherThan(CellKind kind) {
        return Arrays.stream(CellKind.values())
                .filter(other -> other != kind)
                .flatMapToInt(ColumnHistogram::bins)
                .mapToDouble(bin -> counts[bin])
                .filter(count -> exact || count >= threshold)
                .reduce(0, Double::sum);
    }

    /** The prevailing kind; MISSING if no value is frequent. Numbers of many sizes prevail over a word or two such as "pending". */
    CellKind kind() {
        if (frequent(CellKind.NUMBER).length > frequent(CellKind.WORD).length + 1
                && frequentRows(CellKind.NUMBER) > frequentRows(CellKind.DATE)) {
            return CellKind.NUMBER;
        }
        return Stream.of(CellKind.NUMBER, CellKind.DATE, CellKind.TIME, CellKind.WORD)
                .filter(kind -> frequentRows(kind) > 0)
                .max(Comparator.comparingDouble(this::frequentRows))
                .orElse(CellKind.MISSING);
    }

    /** The hash buckets of the most frequent words, in ascending order. */
    List<Integer> buckets(int limit) {
        return Arrays.stream(frequent(CellKind.WORD))
                .boxed()
                .sorted(Comparator.comparingDouble(bin -> -counts[bin]))
                .limit(limit)
                .map(bin -> bin - FIRST_WORD)
                .sorted()
                .toList();
    }

    double rowsIn(List<Integer> buckets) {
        return buckets.stream().mapToDouble(each -> counts[FIRST_WORD + each]).reduce(0, Double::sum);
    }

    /** The column within the range of its frequent numbers, dates or times; empty if there are none, or only zeros. */
    Optional<BoundedColumn> bounded(ParsedColumn column, CellKind kind) {
        int[] bins = frequent(kind);
        if (bins.length == 0 || (bins.length == 1 && bins[0] == ZERO)) {
            return Optional.empty();
        }
        return Optional.of(new BoundedColumn(
                column, kind, edge(bins[0], false), edge(bins[bins.length - 1], true), rowsOtherThan(kind), false));
    }

    private static double edge(int bin, boolean upper) {
        int step = upper ? 1 : 0;
        if (bin == TIME) {
            return (double) step * DAY_SECONDS;
        }
        if (bin >= FIRST_DATE) {
            return (double) LocalDate.of(FIRST_YEAR + bin - FIRST_DATE + step, 1, 1)
                            .toEpochDay()
                    * DAY_SECONDS;
        }
        int power = Math.abs(bin - ZERO) - 1 - POWERS / 2;
        return Math.scalb((double) Integer.signum(bin - ZERO), power + (bin > ZERO ? step : 1 - step));
    }
}
