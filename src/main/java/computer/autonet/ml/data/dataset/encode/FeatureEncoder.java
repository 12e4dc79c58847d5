package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.column.NumberFit;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/** Encodes a row as standardized numbers followed by category codes. A column that the table lacks is missing in every row. */
final class FeatureEncoder {
    /** A standardized value beyond this could overflow inside a model. Training data cannot reach it. */
    private static final double MAX_DEVIATIONS = 1e12;

    private static final int UNUSUAL_DEVIATIONS = 100;
    private static final String UNUSUAL =
            "an outlier, over " + UNUSUAL_DEVIATIONS + " deviations from the training data's mean";
    private static final String UNKNOWN = "unknown to the model, and read as missing";

    /** What became of a cell. */
    enum Reading {
        READ,
        MISSING,
        UNKNOWN_CATEGORY,
        CLIPPED
    }

    /** Is told of each cell of an encoded row. */
    interface Observer {
        /** @param deviations a number as the model gets it; 0 for a category */
        void saw(String column, Reading reading, float deviations);
    }

    private final TableFile table;
    private final Observer observer;
    private final CellReaders cells;
    private final Map<String, ColumnNotes> notes = new TreeMap<>();
    private final List<BiConsumer<TableRow, ByteBuffer>> columns = new ArrayList<>();
    private final int size;

    FeatureEncoder(TableFile table, TableInput input, CellReaders cells, Observer observer) {
        this.observer = observer;
        this.table = table;
        this.cells = cells;
        size = Float.BYTES * input.schema().numeric()
                + Integer.BYTES * input.categorical().size();
        for (NumericColumn column : input.numeric()) {
            columns.add(table.find(column.column())
                    .map(index -> numbers(index, column))
                    .orElse(absent(column.column(), out -> column.encode(Double.NaN, out))));
        }
        for (CategoricalColumn column : input.categorical()) {
            LabelMeans means = column.means();
            if (means != null) {
                columns.add(table.find(column.column())
                        .map(index -> means(index, column.column(), means))
                        .orElse(absent(column.column(), out -> means.encode(-1, out))));
            }
        }
        for (CategoricalColumn column : input.categorical()) {
            columns.add(table.find(column.column())
                    .map(index -> codes(index, column))
                    .orElse(absent(
                            column.column(),
                            out -> out.putInt(column.categories().size()))));
        }
    }

    byte[] encode(TableRow row) {
        ByteBuffer out = ByteBuffer.allocate(size);
        columns.forEach(column -> column.accept(row, out));
        return out.array();
    }

    /** Reports the cells so far that were not read literally. */
    void report(Consumer<String> progress) {
        notes.values().forEach(column -> column.report(progress));
    }

    /** The cells so far that match no category or are no valid date, by column. */
    SortedMap<String, CellTally> unknown() {
        SortedMap<String, CellTally> unknown = new TreeMap<>();
        notes.forEach((name, column) -> column.find(UNKNOWN)
                .or(() -> column.find(CellInterpreter.INVALID_DATE))
                .ifPresent(tally -> unknown.put(name, tally)));
        return unknown;
    }

    private BiConsumer<TableRow, ByteBuffer> absent(String column, Consumer<ByteBuffer> missing) {
        return (row, out) -> {
            observer.saw(column, Reading.MISSING, 0);
            missing.accept(out);
        };
    }

    private BiConsumer<TableRow, ByteBuffer> numbers(int index, NumericColumn column) {
        ColumnNotes found = notes.computeIfAbsent(column.column(), key -> new ColumnNotes(table, index));
        ToDoubleFunction<TableRow> values = cells.numbers(index, column, found);
        return (row, out) -> {
            double value = values.applyAsDouble(row);
            double standardized = column.standardize(value);
            double deviations = Math.abs(standardized);
            if (deviations > MAX_DEVIATIONS) {
                throw found.refusal(row, "is too far outside the training data", "correct it, or leave the cell empty");
            }
            boolean clipped = Double.compare(column.adjusted().clip(value), value) != 0;
            Reading present = clipped ? Reading.CLIPPED : Reading.READ;
            observer.saw(column.column(), Double.isNaN(value) ? Reading.MISSING : present, (float) standardized);
            if (clipped) {
                found.add(NumberFit.CLIPPED, row);
            } else if (deviations > UNUSUAL_DEVIATIONS) {
                found.add(UNUSUAL, row);
            } else if (Double.isNaN(value) && !column.missingFlag()) {
                found.add(
                        "rarely or never missing in the training data, so its "
                                + (column.ranks() == null ? "mean" : "middle rank") + " is used",
                        row);
            }
            column.encode(value, out);
        };
    }

    private BiConsumer<TableRow, ByteBuffer> means(int index, String name, LabelMeans means) {
        ColumnNotes found = notes.computeIfAbsent(name, key -> new ColumnNotes(table, index));
        ToIntFunction<TableRow> positions = positions(
                cells.categories(index, means.categories(), found),
                means.categories(),
                -1,
                found,
                reading -> observer.saw(name, reading, 0));
        return (row, out) -> means.encode(positions.applyAsInt(row), out);
    }

    /** A column with means is reported by those, because they know more of its values. */
    private BiConsumer<TableRow, ByteBuffer> codes(int index, CategoricalColumn column) {
        ColumnNotes found = column.means() != null
                ? new ColumnNotes(table, index)
                : notes.computeIfAbsent(column.column(), key -> new ColumnNotes(table, index));
        Function<TableRow, String> values =
                column.hasBuckets() ? cells.buckets(index) : cells.categories(index, column.categories(), found);
        ToIntFunction<TableRow> codes = positions(
                values,
                column.categories(),
                column.categories().size(),
                found,
                column.means() != null ? reading -> {} : reading -> observer.saw(column.column(), reading, 0));
        return (row, out) -> out.putInt(codes.applyAsInt(row));
    }

    private static ToIntFunction<TableRow> positions(
            Function<TableRow, String> values,
            List<String> known,
            int otherwise,
            ColumnNotes found,
            Consumer<Reading> seen) {
        Map<String, Integer> codes = Preprocessing.indexOf(known);
        return row -> {
            String value = values.apply(row);
            Integer code = codes.get(value);
            if (code == null && !value.isEmpty()) {
                found.add(UNKNOWN, row);
            }
            Reading unread = value.isEmpty() ? Reading.MISSING : Reading.UNKNOWN_CATEGORY;
            seen.accept(code == null ? unread : Reading.READ);
            return code == null ? otherwise : code;
        };
    }
}
