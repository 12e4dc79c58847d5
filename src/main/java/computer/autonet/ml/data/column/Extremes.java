package computer.autonet.ml.data.column;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lowest and highest distinct values of a column with their counts, which do not depend on the order of the rows. */
public final class Extremes {
    private static final int KEPT = 64;

    /** An outlier is at least this many times the range of the other values away from them. */
    private static final int OUTLIER_GAP = 10;

    /** The same for a feature's value such as 999. */
    private static final int PLACEHOLDER_GAP = 3;

    /** Fewer distinct values do not show what is ordinary. */
    private static final int MIN_ORDINARY = 10;

    private static final double MAX_OUTLIER_SHARE = 0.05;
    private static final Pattern NINES = Pattern.compile("9{2,}(00|90|99)|99925|(9{3,}[78]|8{4,}|7{4,})00");
    private static final Set<Double> TYPE_LIMITS =
            Set.of(32_767.0, 32_768.0, 65_535.0, 0x1p31 - 1, 0x1p31, 0x1p32 - 1, 0x1p63);

    /** The range of the ordinary values, and the distinct values outside it. */
    public record Bulk(double low, double high, List<Double> outliers) {}

    /** The lowest values, in ascending order. */
    private static final class Tail {
        final double[] values = new double[KEPT];
        final long[] counts = new long[KEPT];
        int size;

        void add(double value, long times) {
            if (size == KEPT && value > values[KEPT - 1]) {
                return;
            }
            int at = Arrays.binarySearch(values, 0, size, value);
            if (at < 0) {
                at = -at - 1;
                size = Math.min(size + 1, KEPT);
                System.arraycopy(values, at, values, at + 1, size - at - 1);
                System.arraycopy(counts, at, counts, at + 1, size - at - 1);
                values[at] = value;
                counts[at] = 0;
            }
            counts[at] += times;
        }

        /** Whether a wide gap follows the first {@code cut} values. */
        boolean separates(int cut, double range, int placeholderGap) {
            if (cut == 0) {
                return true;
            }
            double gap = values[cut] - values[cut - 1];
            return gap >= OUTLIER_GAP * range || (gap >= placeholderGap * range && isPlaceholder(values[cut - 1]));
        }

        /** The counts of the first {@code cut} values, without placeholders. */
        Stream<Long> outlierCounts(int cut) {
            return IntStream.range(0, cut)
                    .filter(i -> !isPlaceholder(values[i]))
                    .mapToObj(i -> counts[i]);
        }
    }

    private final Tail low = new Tail();

    /** Holds negated values. */
    private final Tail high = new Tail();

    private long count;

    void add(double value) {
        add(value, 1);
    }

    void add(double value, long times) {
        low.add(value, times);
        high.add(-value, times);
        count += times;
    }

    long count() {
        return count;
    }

    /** The number of distinct values, counted up to {@link #KEPT}. */
    int distinct() {
        return low.size;
    }

    double min() {
        return low.values[0];
    }

    double range() {
        return -high.values[0] - min();
    }

    /** How often an extreme value occurs on average. */
    double repetition() {
        return (Arrays.stream(low.counts).sum() + Arrays.stream(high.counts).sum()) / (2.0 * low.size);
    }

    /** Whether people or programs write this number for a missing one: 999, -99.9, 65535 and the like. */
    static boolean isPlaceholder(double value) {
        double size = Math.abs(value);
        return TYPE_LIMITS.contains(size)
                || NINES.matcher(Long.toString(Math.round(size * 100))).matches();
    }

    Bulk whole() {
        return without(0, 0);
    }

    /** The narrowest bulk that wide gaps separate from a few other values. A label needs stronger evidence than a feature. */
    Bulk bulk(boolean label) {
        Bulk best = whole();
        int distinct = low.size < KEPT ? low.size : Integer.MAX_VALUE;
        for (int below = 0; below < low.size; below++) {
            for (int above = 0; above < high.size; above++) {
                int cut = below + above;
                double range = -high.values[above] - low.values[below];
                boolean varied = distinct - cut >= MIN_ORDINARY;
                int gap = varied && !label ? PLACEHOLDER_GAP : OUTLIER_GAP;
                if (cut > best.outliers().size()
                        && distinct - cut > cut
                        && range > 0
                        && low.separates(below, range, gap)
                        && high.separates(above, range, gap)
                        && areExceptions(below, above, varied, label)) {
                    best = without(below, above);
                }
            }
        }
        return best;
    }

    private boolean areExceptions(int below, int above, boolean varied, boolean label) {
        List<Long> counts = Stream.concat(low.outlierCounts(below), high.outlierCounts(above))
                .toList();
        boolean rare = counts.stream().mapToLong(Long::longValue).sum() <= MAX_OUTLIER_SHARE * count;
        if (varied) {
            // Clipping one value keeps it apart from the others, however frequent it is.
            return rare || counts.size() == 1;
        }
        double range = -high.values[above] - low.values[below];
        return (counts.isEmpty() && !label) || (rare && range() > 1_000 * range);
    }

    private Bulk without(int below, int above) {
        return new Bulk(
                low.values[below],
                -high.values[above],
                Stream.concat(
                                Arrays.stream(low.values, 0, below).boxed(),
                                Arrays.stream(high.values, 0, above).mapToObj(value -> -value))
                        .toList());
    }
}
