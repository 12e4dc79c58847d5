package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.dataset.encode.FeatureEncoder.Reading;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.ColumnRange;
import computer.autonet.port.training.TrainingColumns;
import java.util.Optional;

/**
 * Compares one column of an input with the training data (BATCH-11). It first counts all cells, because a value that is ordinary in
 * a few rows is suspect in many: of rows like the n training rows, one in n sets a new record on each side.
 */
final class ColumnCheck {
    /** A smaller input may be a single case, whose user knows that a value is lacking. */
    private static final int MIN_REFUSED_ROWS = 50;

    private static final double NEARLY_ALL = 0.9;
    private static final int MIN_SHIFTED_ROWS = 5;
    private static final double MIN_SHIFTED_SHARE = 0.1;

    /** One value that is this many times too far counts in an input of any length. */
    private static final int EXTREME_FACTOR = 10;

    /** Without a measured range: by Chebyshev's inequality, at most a sixteenth of the training rows lay beyond this. */
    private static final int OUTSIDE_DEVIATIONS = 4;

    private static final int FAR_DEVIATIONS = 100;
    private static final int MIN_GAP_PERCENT = 5;
    private static final int RARE_GAP_PERCENT = 10;

    /**
     * What the model's preprocessing says about the column.
     *
     * @param complete whether no training row lacked a value
     * @param date whether it holds dates, which are expected to move on
     */
    record Learned(String name, boolean complete, boolean date) {}

    private static final class Tally {
        long count;
        long firstLine;
    }

    private final Learned column;
    private final Optional<ColumnRange> range;
    private final Optional<Integer> gap;
    private final Tally missing = new Tally();
    private final Tally unknown = new Tally();
    private final Tally clipped = new Tally();
    private final Tally outside = new Tally();
    private final Tally far = new Tally();
    private boolean extreme;
    private long rows;
    private Reading reading = Reading.READ;
    private float deviations;

    ColumnCheck(Learned column, TrainingColumns training) {
        this.column = column;
        range = Optional.ofNullable(training.ranges().get(column.name));
        gap = Optional.ofNullable(training.gaps().get(column.name));
    }

    /** Takes the cell of the current row. */
    void set(Reading cell, float standardized) {
        reading = cell;
        deviations = standardized;
    }

    /** Counts the current cell. */
    void count(long line) {
        rows++;
        if (reading != Reading.READ) {
            add(reading == Reading.MISSING ? missing : reading == Reading.CLIPPED ? clipped : unknown, line);
        } else if (isOutside()) {
            add(outside, line);
            if (isFar(deviations)) {
                add(far, line);
                extreme |= isFar(deviations / EXTREME_FACTOR);
            }
        }
    }

    private static void add(Tally tally, long line) {
        if (tally.count++ == 0) {
            tally.firstLine = line;
        }
    }

    private boolean isOutside() {
        return range.isPresent() ? range.get().excludes(deviations) : Math.abs(deviations) > OUTSIDE_DEVIATIONS;
    }

    private boolean isFar(float value) {
        return range.isPresent() ? range.get().isFarFrom(value) : Math.abs(value) > FAR_DEVIATIONS;
    }

    private double expectedRecords() {
        return range.map(known -> (double) rows / known.rows()).orElse(0.0);
    }

    private boolean isShifted() {
        return outside.count >= Math.max(MIN_SHIFTED_ROWS, MIN_SHIFTED_SHARE * rows + 8 * expectedRecords());
    }

    private boolean hasFarValues() {
        return extreme || far.count > expectedRecords() / 2;
    }

    /** Whether clearly more values are missing than the model has learned to expect. */
    private boolean lacksValues() {
        if (column.complete) {
            return missing.count > 0;
        }
        if (gap.isEmpty()) {
            return rows >= MIN_REFUSED_ROWS && missing.count == rows;
        }
        double share = Math.max(MIN_GAP_PERCENT, gap.get()) / 100.0;
        return missing.count > rows * (share + MIN_SHIFTED_SHARE) + 3 * Math.sqrt(rows * share * (1 - share));
    }

    /** Once all cells are counted: whether any has a {@link #warning}. */
    boolean hasWarnings() {
        return unknown.count > 0 || clipped.count > 0 || lacksValues() || isShifted() || hasFarValues();
    }

    /** Once all cells are counted: the warning for the current one. */
    Optional<String> warning() {
        String problem = switch (reading) {
            case MISSING -> lacksValues() ? "is missing" : "";
            case UNKNOWN_CATEGORY -> "has a category that the model does not know";
            case CLIPPED -> "is an outlier and was clipped";
            case READ ->
                isOutside() && (isShifted() || (hasFarValues() && isFar(deviations)))
                        ? "lies outside the training data"
                        : "";
        };
        return problem.isEmpty() ? Optional.empty() : Optional.of("column " + Cells.quote(column.name) + " " + problem);
    }

    /** Why the column is unusable in nearly all rows of a long input, although the model relies on it. */
    Optional<String> refusal() {
        long distant = column.date ? 0 : clipped.count + (range.isPresent() ? far : outside).count;
        boolean usuallyPresent = gap.map(percent -> percent <= RARE_GAP_PERCENT).orElse(column.complete);
        // Rare categories are not stored, so only the measured gap shows that the training rows' were mostly known.
        long unusable = distant + (usuallyPresent ? missing.count + (gap.isPresent() ? unknown.count : 0) : 0);
        if (rows < MIN_REFUSED_ROWS || unusable < NEARLY_ALL * rows) {
            return Optional.empty();
        }
        String problem = distant >= Math.max(missing.count, unknown.count)
                ? "lies far outside the training data"
                : missing.count >= unknown.count ? "is empty" : "has categories that the model does not know";
        return Optional.of("column " + Cells.quote(column.name) + " " + problem + ", and is unusable in " + unusable
                + " of " + rows + " rows");
    }

    /** The rows that have a warning for a distant value. */
    Optional<String> distantRows() {
        return isShifted() || hasFarValues() ? Optional.of(describe(isShifted() ? outside : far)) : Optional.empty();
    }

    /** The rows that have a warning for a missing value. */
    Optional<String> missingRows() {
        return lacksValues() ? Optional.of(describe(missing)) : Optional.empty();
    }

    private String describe(Tally tally) {
        return Cells.quote(column.name) + " (" + tally.count + " of " + rows + " rows, first at line " + tally.firstLine
                + ")";
    }
}
