package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.dataset.encode.LabelMeans;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One input in the records of a table, as the checks for leaks see it. A record starts with its label as a float.
 *
 * @param column the key of the column that it comes from
 * @param position counts the inputs before it
 * @param missing the value of a missing cell
 */
public record RecordInput(String column, int position, Kind kind, float missing) {
    enum Kind {
        NUMBER,
        /** A number that grows with the date. */
        DATE,
        /** A category's code, stored as an int. */
        CATEGORY,
        /** A category's {@link LabelMeans#numbered number}, stored as a float. */
        NUMBERED_CATEGORY
    }

    /** Empty unless the model reads a table's columns. */
    static List<RecordInput> of(Preprocessing preprocessing) {
        List<RecordInput> inputs = new ArrayList<>();
        preprocessing.input().tablePart().ifPresent(table -> {
            for (NumericColumn column : table.numeric()) {
                ColumnFormat.Dates dates = preprocessing.format(column.column()).dates();
                for (int i = 0; i < column.width(); i++) {
                    Kind kind = i == 0 && dates != null && !dates.timeOnly() ? Kind.DATE : Kind.NUMBER;
                    inputs.add(new RecordInput(column.column(), inputs.size(), kind, 0));
                }
            }
            for (CategoricalColumn column : table.categorical()) {
                for (int i = 0; i < column.meansWidth(); i++) {
                    inputs.add(new RecordInput(column.column(), inputs.size(), Kind.NUMBERED_CATEGORY, 0));
                }
            }
            for (CategoricalColumn column : table.categorical()) {
                inputs.add(new RecordInput(
                        column.column(),
                        inputs.size(),
                        Kind.CATEGORY,
                        column.categories().size()));
            }
        });
        return inputs;
    }

    boolean isOrdered() {
        return kind == Kind.NUMBER || kind == Kind.DATE;
    }

    float read(ByteBuffer record) {
        int offset = Float.BYTES * (1 + position);
        return kind == Kind.CATEGORY ? record.getInt(offset) : record.getFloat(offset);
    }
}
