package computer.autonet.ml.prediction;

import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.InputBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the columns in which the rows of one input lie outside the training data. Of rows like the n training rows, one in n sets a
 * new record on each side, so a warning needs clearly more of them, or values far beyond the record.
 */
final class RangeCheck {
    private static final int MIN_SHIFTED_ROWS = 5;
    private static final double MIN_SHIFTED_SHARE = 0.1;
    private static final int LISTED_COLUMNS = 5;

    /** One value that is this many times too far counts in an input of any length. */
    private static final int EXTREME_FACTOR = 10;

    private static final class Tally {
        boolean extreme;
        long count;
        String firstLine = "";

        void add(String line) {
            if (count++ == 0) {
                firstLine = line;
            }
        }
    }

    private record Column(String name, int input, ColumnRange range, Tally outside, Tally far) {}

    private final List<Column> columns = new ArrayList<>();
    private long rows;

    RangeCheck(Preprocessing preprocessing, Map<String, ColumnRange> ranges) {
        preprocessing.input().tablePart().ifPresent(table -> {
            int[] inputs = ColumnRange.inputs(table);
            for (int i = 0; i < inputs.length; i++) {
                String name = table.numeric().get(i).column();
                ColumnRange range = ranges.get(name);
                if (range != null) {
                    columns.add(new Column(name, inputs[i], range, new Tally(), new Tally()));
                }
            }
        });
    }

    void add(InputBatch batch) {
        rows += batch.inputs().count();
        for (Column column : columns) {
            for (int row = 0; row < batch.inputs().count(); row++) {
                float value = batch.inputs().numeric(row, column.input);
                if (column.range.excludes(value)) {
                    column.outside.add(batch.origins().get(row));
                    if (column.range.isFarFrom(value)) {
                        column.far.add(batch.origins().get(row));
                        column.far.extreme |= column.range.isFarFrom(value / EXTREME_FACTOR);
                    }
                }
            }
        }
    }

    Optional<String> warning() {
        List<String> found =
                columns.stream().flatMap(column -> finding(column).stream()).toList();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("warning: values lie far outside the training data in "
                + found.stream().limit(LISTED_COLUMNS).collect(Collectors.joining(", "))
                + (found.size() > LISTED_COLUMNS ? " and " + (found.size() - LISTED_COLUMNS) + " more" : "")
                + ", so the model's score may not hold for these rows; check their units, or train on rows like them");
    }

    private Optional<String> finding(Column column) {
        double expectedRecords = (double) rows / column.range.rows();
        if (column.outside.count >= Math.max(MIN_SHIFTED_ROWS, MIN_SHIFTED_SHARE * rows + 8 * expectedRecords)) {
            return Optional.of(describe(column, column.outside));
        }
        return column.far.extreme || column.far.count > expectedRecords / 2
                ? Optional.of(describe(column, column.far))
                : Optional.empty();
    }

    private String describe(Column column, Tally tally) {
        return Cells.quote(column.name) + " (" + tally.count + " of " + rows + " rows, first at line " + tally.firstLine
                + ")";
    }
}
