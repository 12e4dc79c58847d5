package computer.autonet.ml.tensor;

import java.util.List;
import java.util.Objects;

/** Rows of an embedding table, which may repeat. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TableLookup(FrozenMatrix table, int[] rows) {
    /** Checks the rows, because a device does not. */
    public TableLookup {
        for (int row : rows) {
            Objects.checkIndex(row, table.rows());
        }
    }

    /** The definition of {@link TransformerOps#embed}. */
    static FloatMatrix sum(List<TableLookup> terms, float scale) {
        FloatMatrix sums = terms.get(0).table.select(terms.get(0).rows);
        float[] values = sums.values();
        for (int i = 0; scale != 1 && i < values.length; i++) {
            values[i] *= scale;
        }
        float[] row = new float[sums.columns()];
        for (TableLookup term : terms.subList(1, terms.size())) {
            for (int i = 0; i < sums.rows(); i++) {
                term.table.readRow(term.rows[i], row, 0);
                for (int j = 0; j < row.length; j++) {
                    values[i * row.length + j] += row[j];
                }
            }
        }
        return sums;
    }
}
