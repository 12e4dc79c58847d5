package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.DataSummary;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Map;

/** Keeps a model from naming a class or tag of very few rows, which can point to an individual (DATA-43). */
public final class RareLabels {
    /** In a smaller table, even a single row is not a rare case. */
    private static final int MIN_TABLE_ROWS = 50;

    private RareLabels() {}

    /**
     * Throws unless {@code --categorical} names the label. Leaving those rows out could drop the class that matters most, so only the
     * user can decide. A label without letters is a code, and passes.
     *
     * @param counts the rows of each class or tag
     * @param rows the labelled rows
     */
    public static void check(String column, Map<String, Long> counts, long rows, ReadOptions options) {
        int minRows = options.revision().minStoredRows();
        if (!options.revision().has(ReaderFeature.WITHHELD_VALUES)
                || rows < MIN_TABLE_ROWS
                || options.categorical().stream().map(Cells::columnKey).anyMatch(Cells.columnKey(column)::equals)) {
            return;
        }
        List<String> rare = counts.entrySet().stream()
                .filter(label -> label.getValue() < minRows)
                .map(Map.Entry::getKey)
                .filter(label -> label.codePoints().anyMatch(Character::isLetter))
                .sorted()
                .toList();
        if (!rare.isEmpty()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "the model's folder would name labels that fewer than " + minRows + " rows have: "
                            + DataSummary.firstFew(rare),
                    "merge or remove those rows, or accept that with --categorical " + Cells.quote(column));
        }
    }
}
