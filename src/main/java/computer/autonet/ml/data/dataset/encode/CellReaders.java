package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.Distribution;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Reads the cells of one file as a model's training data was read. */
public sealed interface CellReaders permits FormattedCells, LegacyCells {
    TableFile table();

    /** Gives a number minus the column's offset, or a date in seconds; NaN if it is missing. */
    ToDoubleFunction<TableRow> numbers(int index, NumericColumn column, ColumnNotes notes);

    /** Gives one of the {@code known} values, or else the cell; empty if it is missing. */
    Function<TableRow, String> categories(int index, List<String> known, ColumnNotes notes);

    /** Gives the number of a cell's {@link CategoryHash} bucket; empty if it is missing. */
    default Function<TableRow, String> buckets(int index) {
        DecimalMark mark = fileMark(index);
        return row -> Cells.isMissing(row.cell(index))
                ? ""
                : Integer.toString(CategoryHash.bucket(row.cell(index), row.type(index), mark));
    }

    /** The decimal mark of a column in this file. */
    default DecimalMark fileMark(int index) {
        return DecimalMark.POINT;
    }

    /** Empty if it is missing. */
    String text(TableRow row, int index);

    /** Gives the {@link RawExample#label}. */
    default Function<TableRow, String> labels(int index, TargetEncoding target, ColumnNotes notes) {
        if (target instanceof Preprocessing.TagTarget tags) {
            return TagColumn.reader(index, tags, table().revision(), notes);
        }
        if (target instanceof NumberTarget number) {
            ToDoubleFunction<TableRow> values = numbers(index, number.asColumn(), notes);
            return row -> {
                double value = values.applyAsDouble(row);
                if (value == 0 && number.distribution() == Distribution.GAMMA) {
                    notes.add("the model learned only amounts above 0, so a 0 inflates its loss and deviance", row);
                }
                return Double.isNaN(value) ? "" : Float.toString((float) value);
            };
        }
        return categories(index, target instanceof ClassTarget classes ? classes.labels() : List.of(), notes);
    }
}
