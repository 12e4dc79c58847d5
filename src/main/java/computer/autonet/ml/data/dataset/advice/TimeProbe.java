package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.column.SampledTimes;
import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A column that orders rows in time, and the test of whether the latest rows are harder to predict from the past alone. */
final class TimeProbe {
    private static final int MIN_ROWS = 80;
    private static final int MIN_TIMES = 5;

    /** A day or week with no more values may repeat each month or year. */
    private static final int LONGEST_CYCLE = 53;

    /** Each of the two periods that are forecast has this share of the rows. */
    private static final double PERIOD = 0.15;

    private static final Pattern CALENDAR =
            Pattern.compile("(.*_)?(timestamp|date)|(day|week|month|quarter|period)(_?(no|nr|num|number|id|index))?");
    private static final Pattern CLOCK = Pattern.compile("t|ts|time|step|year");
    private static final Pattern BIRTH = Pattern.compile(".*(birth|born|geburt|naissance|nacimiento).*|dob");

    final String column;
    private final RecordLayout layout;

    /** Indices into the sample, by time. */
    private final List<Integer> order = new ArrayList<>();

    private final List<ProbeRow> rows = new ArrayList<>();
    private final double[] times;

    private TimeProbe(RecordLayout layout, String column, List<ProbeRow> sample, double[] times) {
        this.layout = layout;
        this.column = column;
        this.times = times;
        for (int row = 0; row < times.length; row++) {
            if (Double.isFinite(times[row])) {
                order.add(row);
            }
        }
        order.sort((a, b) -> times[a] == times[b]
                ? Long.compare(sample.get(a).hash, sample.get(b).hash)
                : Double.compare(times[a], times[b]));
        for (int row : order) {
            rows.add(sample.get(row));
        }
    }

    /**
     * Empty unless the column holds dates, or numbers that count time. It fits no model.
     *
     * @param sample in the file's order, like its {@code cells} in this column
     */
    static Optional<TimeProbe> screen(RecordLayout layout, String column, List<ProbeRow> sample, List<String> cells) {
        int input = layout.indexOf(column);
        if (sample.size() < MIN_ROWS
                || BIRTH.matcher(column).matches()
                || (input >= 0 && !layout.inputs().get(input).isOrdered())) {
            return Optional.empty();
        }
        double[] times = input < 0 ? SampledTimes.ofDates(cells) : new double[cells.size()];
        boolean dates = input < 0 ? areMost(times) : layout.inputs().get(input).kind() == RecordInput.Kind.DATE;
        if (!dates) {
            times = SampledTimes.ofNumbers(cells);
        } else if (input >= 0) {
            for (int row = 0; row < times.length; row++) {
                times[row] = Cells.isMissing(cells.get(row)) ? Double.NaN : sample.get(row).inputs[input];
            }
        }
        boolean sorted = isSorted(times);
        boolean calendar = CALENDAR.matcher(column).matches();
        boolean certain = dates
                || areUnixTimes(times)
                || (sorted && (calendar || CLOCK.matcher(column).matches()));
        if (!areMost(times)
                || !(certain
                        || sorted
                        || calendar
                        || input < 0
                        || CLOCK.matcher(column).matches())) {
            return Optional.empty();
        }
        var probe = new TimeProbe(layout, column, sample, times);
        int distinct = probe.distinct();
        return distinct >= MIN_TIMES && (certain || (distinct > LONGEST_CYCLE && (calendar || probe.wanders())))
                ? Optional.of(probe)
                : Optional.empty();
    }

    private static boolean areMost(double[] times) {
        return SampledTimes.valid(times) >= 0.8 * times.length;
    }

    private static boolean isSorted(double[] times) {
        boolean rises = false;
        boolean falls = false;
        for (int row = 1; row < times.length; row++) {
            rises |= times[row] > times[row - 1];
            falls |= times[row] < times[row - 1];
        }
        return rises != falls;
    }

    /** Seconds or milliseconds of the years 2001 to 2039. */
    private static boolean areUnixTimes(double[] times) {
        for (double time : times) {
            double seconds = time > 1e11 ? time / 1_000 : time;
            if (seconds < 1e9 || seconds > 2.2e9) {
                return false;
            }
        }
        return true;
    }

    private int distinct() {
        int count = 0;
        for (int row = 0; row < rows.size(); row++) {
            count += startsTime(row) ? 1 : 0;
        }
        return count;
    }

    private boolean startsTime(int row) {
        return row == 0 || times[order.get(row)] != times[order.get(row - 1)];
    }

    /**
     * Whether the label moves like a time series: up and down, and much further over a twentieth of the rows than from one time to
     * the next. In a table that is sorted by its label, a category or a measurement, it does not.
     */
    private boolean wanders() {
        int rises = 0;
        int falls = 0;
        for (int row = 1; row < rows.size(); row++) {
            rises += rows.get(row).label > rows.get(row - 1).label ? 1 : 0;
            falls += rows.get(row).label < rows.get(row - 1).label ? 1 : 0;
        }
        double far = layout.distance(rows, rows.size() / 20);
        return Math.min(rises, falls) > layout.classes()
                && layout.distance(rows, rows.size() / distinct()) < 0.6 * far
                && far > 0.05 * layout.spread(rows);
    }

    /** Lower if rows that are close in time have similar labels. */
    double contrast() {
        return layout.distance(rows, 1) / layout.spread(rows);
    }

    /**
     * Forecasts the last two periods, each from all rows before it.
     *
     * @param groups each sampled row's group, if the table has groups. Those that come and go would otherwise pass for a drift
     */
    Optional<ScoreGap> measure(Set<String> unused, Optional<List<String>> groups) {
        int first = periodStart(1 - 2 * PERIOD);
        int second = periodStart(1 - PERIOD);
        if (first < rows.size() / 2) {
            return Optional.empty();
        }
        Optional<List<String>> passing = groups.filter(names -> areMostlyNew(names, first));
        long[] keys = new long[rows.size()];
        for (int row = 0; row < keys.length; row++) {
            keys[row] = passing.isPresent() ? passing.get().get(order.get(row)).hashCode() : rows.get(row).inputHash;
        }
        return ScoreGap.between(
                new ProbeForest(layout, rows, unused).crossValidate(keys, first),
                new ProbeForest(layout, rows, unused).forecast(first, second).forecast(second, rows.size()),
                layout,
                rows,
                first,
                keys);
    }

    private int periodStart(double share) {
        int row = (int) (share * rows.size());
        while (!startsTime(row)) {
            row--;
        }
        return row;
    }

    private boolean areMostlyNew(List<String> groups, int first) {
        Set<String> earlier = new HashSet<>();
        order.subList(0, first).forEach(row -> earlier.add(groups.get(row)));
        long known = order.stream()
                .skip(first)
                .map(groups::get)
                .filter(earlier::contains)
                .count();
        return 2 * known < order.size() - first;
    }
}
