package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.TableRow;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Reads the cells of one file as a model's training data was read. */
sealed interface CellReaders permits FormattedCells, LegacyCells {
    /** Gives a number minus the column's offset, or a date in seconds; NaN if it is missing. */
    ToDoubleFunction<TableRow> numbers(int index, NumericColumn column, ColumnNotes notes);

    /** Gives one of the {@code known} values, or else the cell; empty if it is missing. */
    Function<TableRow, String> categories(int index, List<String> known, ColumnNotes notes);

    /** Empty if it is missing. */
    String text(TableRow row, int index);

    /** Gives the {@link RawExample#label}. */
    default Function<TableRow, String> labels(int index, TargetEncoding target, ColumnNotes notes) {
        if (target instanceof NumberTarget number) {
            ToDoubleFunction<TableRow> values = numbers(index, number.asColumn(), notes);
            return row -> {
                double value = values.applyAsDouble(row);
                return Double.isNaN(value) ? "" : Float.toString((float) value);
            };
        }
        return categories(index, target instanceof ClassTarget classes ? classes.labels() : List.of(), notes);
    }
}
