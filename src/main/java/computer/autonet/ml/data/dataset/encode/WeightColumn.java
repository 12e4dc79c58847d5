package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.split.TimeOrder;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToDoubleFunction;

/** The column of {@code --weight} in one table (DATA-32). */
public final class WeightColumn {
    private static final String REMEDY = "give every labelled row a number from 0 up in the column of --weight";

    private final ColumnNotes notes;
    private final ToDoubleFunction<TableRow> numbers;

    private WeightColumn(TableFile table, int index, ReadOptions options) {
        notes = new ColumnNotes(table, index);
        numbers = TimeOrder.reader(table, index, options, false, REMEDY);
    }

    /** From now on the table leaves out its rows of weight 0, so that they have no part in any statistic. */
    public static WeightColumn open(TableFile table, String name, ReadOptions options) {
        var column = new WeightColumn(table, table.require(name), options);
        var remains = new AtomicBoolean();
        table.forEach(row -> remains.set(remains.get() || !column.isZero(row)));
        if (!remains.get()) {
            throw DataException.malformed(
                    table.name() + ": every weight in " + Cells.quote(name) + " is zero",
                    "give some rows a positive weight");
        }
        table.leaveOutWeightless(column::isZero);
        return column;
    }

    /** The {@link #normalized} weights of a table that keeps its rows of weight 0. */
    public static Optional<ToDoubleFunction<TableRow>> ofAllRows(TableSource source, String name, ReadOptions options) {
        TableFile table = source.table().orElseThrow();
        var column = new WeightColumn(table, table.require(name), options);
        return column.normalized(Map.of(column, source));
    }

    private boolean isZero(TableRow row) {
        try {
            return numbers.applyAsDouble(row) == 0;
        } catch (DataException refusedLaterIfLabelled) {
            return false;
        }
    }

    private double read(TableRow row) {
        double weight = numbers.applyAsDouble(row);
        if (Double.isNaN(weight) || weight < 0) {
            throw notes.refusal(row, "is not a weight", REMEDY);
        }
        return weight;
    }

    /** Checks the labelled rows, and scales the weights to a mean of 1 over all these tables. Empty if all are equal. */
    public Optional<ToDoubleFunction<TableRow>> normalized(Map<WeightColumn, TableSource> tables) {
        var range = new DoubleSummaryStatistics();
        // An exact sum does not depend on the order of the rows.
        var sum = new AtomicReference<>(BigDecimal.ZERO);
        tables.forEach((column, source) -> source.forEachLabelled(row -> {
            double weight = column.read(row);
            range.accept(weight);
            sum.accumulateAndGet(new BigDecimal(weight), BigDecimal::add);
        }));
        if (range.getMin() >= range.getMax()) {
            return Optional.empty();
        }
        double mean = Objects.requireNonNull(sum.get()).doubleValue() / range.getCount();
        return Optional.of(row -> Math.max(Float.MIN_NORMAL, read(row) / mean));
    }
}
