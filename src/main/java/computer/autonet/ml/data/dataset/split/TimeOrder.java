package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.dataset.FileConventions;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TableProfile;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Reads a column by which rows are ordered in time. */
public final class TimeOrder {
    private TimeOrder() {}

    /** Gives a row's date, time or number; NaN if it is missing. Any other text is refused. */
    public static ToDoubleFunction<TableRow> of(TableFile table, int index, ReadOptions options) {
        return reader(table, index, options, true, "name a column of dates, times or numbers in --split-time");
    }

    /** Reads a column that is no input of the model; {@code remedy} ends the error for an unreadable cell. */
    public static ToDoubleFunction<TableRow> reader(
            TableFile table, int index, ReadOptions options, boolean dates, String remedy) {
        // Other columns may show the conventions.
        List<Integer> columns = IntStream.range(0, table.columns().size())
                .filter(each -> each == index
                        || options.ignored().stream()
                                .noneMatch(name -> table.find(name).equals(Optional.of(each))))
                .boxed()
                .toList();
        var profile = new TableProfile(table, columns, Optional.empty(), options, line -> {});
        ColumnFormat format = new FileConventions(profile, options, line -> {})
                .infer(index, dates && profile.column(index).traits().looksLikeDates(), List.of());
        var reader = new CellInterpreter(table, index, format, new ColumnNotes(table, index), OptionalDouble.empty());
        return row -> {
            try {
                return reader.read(row);
            } catch (DataException e) {
                throw new DataException(e.reason(), e.problem(), remedy, e);
            }
        };
    }
}
