package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.column.CategoryMatcher;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.column.NumberFit;
import computer.autonet.ml.data.column.TruthValues;
import computer.autonet.ml.data.dataset.FileConventions;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.TableProfile;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Reads cells for a model that has conventions.
 *
 * @param learned the formats of the training data, by this file's column
 * @param found the formats of this file
 * @param truthColumns the columns of this file that may spell a model's truth values otherwise
 */
public record FormattedCells(
        TableFile table,
        Map<Integer, ColumnFormat> learned,
        Map<Integer, ColumnFormat> found,
        Set<Integer> truthColumns)
        implements CellReaders {
    /** Scans a file of new data for its conventions, given the model's formats and which of them are for numbers or dates. */
    static FormattedCells scan(
            TableFile table,
            Map<Integer, ColumnFormat> learned,
            Set<Integer> numeric,
            ReadOptions options,
            boolean labelledOnly,
            Consumer<String> progress) {
        var profile = new TableProfile(table, learned.keySet(), Optional.empty(), options, progress);
        if (labelledOnly) {
            profile.totals().leaveOut(progress);
        } else {
            profile.totals().pointOut(progress);
        }
        var conventions = new FileConventions(profile, learned, numeric::contains, options, progress);
        Map<Integer, ColumnFormat> found = new HashMap<>();
        learned.forEach((index, format) -> found.put(
                index,
                numeric.contains(index)
                        ? conventions.apply(index, format)
                        : format.withDecimal(conventions.mark(index))));
        return new FormattedCells(table, learned, found, profile.truthColumns());
    }

    @Override
    public ToDoubleFunction<TableRow> numbers(int index, NumericColumn column, ColumnNotes notes) {
        ColumnFormat format = found.getOrDefault(index, ColumnFormat.PLAIN);
        boolean date = format.dates() != null;
        List<Double> placeholders = column.adjusted().placeholders();
        Optional<BigDecimal> offset = column.adjusted().exactOffset();
        double size = Math.abs(column.mean() + offset.orElse(BigDecimal.ZERO).doubleValue()) + column.scale();
        var reader = new CellInterpreter(table, index, format, notes, OptionalDouble.of(size));
        return row -> {
            double value = reader.read(row);
            if (date || Double.isNaN(value)) {
                return value;
            }
            if (!placeholders.isEmpty() && placeholders.contains(value)) {
                notes.add(NumberFit.PLACEHOLDER, row);
                return Double.NaN;
            }
            double shifted = offset.isPresent()
                    ? reader.exact(row).subtract(offset.get()).doubleValue()
                    : value;
            // Rounding to a float hides the last digits, in which a workbook and its CSV export differ.
            return column.ranks() == null ? (float) shifted : shifted;
        };
    }

    @Override
    public Function<TableRow, String> categories(int index, List<String> known, ColumnNotes notes) {
        var matcher = new CategoryMatcher(
                known,
                learned.getOrDefault(index, ColumnFormat.PLAIN).mark(),
                found.getOrDefault(index, ColumnFormat.PLAIN).mark());
        Map<Boolean, String> truths = truthColumns.contains(index) ? TruthValues.among(known) : Map.of();
        return row -> {
            String cell = row.cell(index);
            Optional<String> equal = matcher.equalTo(cell, row.type(index));
            if (equal.isPresent() || Cells.isMissing(cell)) {
                return equal.orElse("");
            }
            Optional<String> similar = matcher.similarTo(cell)
                    .or(() -> truths.isEmpty()
                            ? Optional.empty()
                            : TruthValues.of(cell, row.type(index)).map(truths::get));
            similar.ifPresent(value -> notes.add("matched to the model's spelling", row));
            return similar.orElse(cell);
        };
    }

    @Override
    public DecimalMark fileMark(int index) {
        return found.getOrDefault(index, ColumnFormat.PLAIN).mark();
    }

    @Override
    public String text(TableRow row, int index) {
        return row.type(index) != CellType.STRING && Cells.isMissing(row.cell(index)) ? "" : row.cell(index);
    }
}
