package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.LabelMeans;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps a new or resumed training from saving the identifiers and rare values that an earlier revision stored in its model (DATA-43). */
public final class InheritedValues {
    private InheritedValues() {}

    /** The parameters depend on the list of values, so it cannot be shortened. Throws unless the options name each such column. */
    public static void check(Preprocessing earlier, ReadOptions options) {
        List<String> columns = unaccepted(earlier, options);
        if (!columns.isEmpty()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "the model of --from stores identifiers or rare values of " + Cells.list(columns)
                            + ", and the new model would keep them",
                    "train a new model, or accept that with --categorical " + String.join(",", columns));
        }
    }

    /** The same check for a training that {@code --resume} continues. */
    public static void checkResumed(Preprocessing earlier, ReadOptions options) {
        List<String> columns = unaccepted(earlier, options);
        if (!columns.isEmpty()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "this training's model stores identifiers or rare values of " + Cells.list(columns)
                            + ", so it was not saved",
                    "train a new model, or get this one by adding --categorical " + String.join(",", columns));
        }
    }

    private static List<String> unaccepted(Preprocessing earlier, ReadOptions options) {
        if (!options.revision().has(ReaderFeature.WITHHELD_VALUES)
                || earlier.revision().has(ReaderFeature.WITHHELD_VALUES)) {
            return List.of();
        }
        List<String> accepted =
                options.categorical().stream().map(Cells::columnKey).toList();
        return earlier.input().tablePart().stream()
                .flatMap(table -> table.categorical().stream())
                .filter(column -> !accepted.contains(column.column()))
                .filter(column -> mayIdentify(column, options.revision().minStoredRows()))
                .map(CategoricalColumn::column)
                .toList();
    }

    /** Whether a model with these preprocessing files has categories that a revision before the sixth has chosen. */
    public static boolean mayStoreRareValues(Map<String, byte[]> files) {
        return Optional.of(files)
                .filter(all -> all.containsKey(Preprocessing.FILE))
                .map(Preprocessing::from)
                .filter(model -> !model.revision().has(ReaderFeature.WITHHELD_VALUES))
                .flatMap(model -> model.input().tablePart())
                .filter(table -> !table.categorical().isEmpty())
                .isPresent();
    }

    /** Only label means record the rows of a value. */
    private static boolean mayIdentify(CategoricalColumn column, int minRows) {
        LabelMeans means = column.means();
        return (means != null && means.counts().stream().anyMatch(rows -> rows < minRows))
                || (!column.hasBuckets() && IdentifierCheck.isLikelyStored(column.column(), column.known()));
    }
}
