package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's choice of the validation set. With none, it is drawn at random (DATA-10).
 *
 * @param validation separate data to validate on
 * @param groupColumn rows with the same value in it stay on one side
 * @param timeColumn the latest rows by it are held out
 * @param weightColumn says how much each row counts, on both sides
 */
public record SplitOptions(
        Optional<Path> validation,
        Optional<String> groupColumn,
        Optional<String> timeColumn,
        Optional<String> weightColumn) {
    public static final SplitOptions RANDOM = new SplitOptions(Optional.empty(), Optional.empty(), Optional.empty());

    public SplitOptions {
        if (validation.isPresent() && (groupColumn.isPresent() || timeColumn.isPresent())) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "--validation and " + (groupColumn.isPresent() ? "--split-by" : "--split-time")
                            + " each choose the validation set",
                    "give only one of them");
        }
    }

    public SplitOptions(Optional<Path> validation, Optional<String> groupColumn, Optional<String> timeColumn) {
        this(validation, groupColumn, timeColumn, Optional.empty());
    }

    public SplitOptions weightedBy(Optional<String> column) {
        return new SplitOptions(validation, groupColumn, timeColumn, column);
    }

    public SplitOptions with(ScoreCaveat.Remedy remedy) {
        Optional<String> column = Optional.of(remedy.column());
        return remedy.time()
                ? new SplitOptions(validation, groupColumn, column, weightColumn)
                : new SplitOptions(validation, column, timeColumn, weightColumn);
    }

    /** The columns that decide the split. */
    public List<String> columns() {
        return Stream.concat(groupColumn.stream(), timeColumn.stream()).toList();
    }
}
