package computer.autonet.cli.train;

import computer.autonet.ml.data.dataset.split.SplitChoice;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that choose the validation set. */
@Topic("Validation")
final class SplitFlags {
    @Option(
            names = "--validation",
            paramLabel = "DATA",
            description =
                    "Validate each round on this data, which is uploaded like the training data. Default: a stratified part of the training data.")
    @Nullable
    Path validation;

    @Option(
            names = "--split-by",
            paramLabel = "COLUMN",
            description =
                    "Keep rows with the same value, such as one patient's, on one side of the split. The column is not learned from.")
    @Nullable
    String groupColumn;

    @Option(
            names = "--split-time",
            paramLabel = "COLUMN",
            description =
                    "Validate on the latest rows by this column of dates, times or numbers. With --split-by, on those of groups that are not trained on.")
    @Nullable
    String timeColumn;

    @Option(
            names = "--split",
            paramLabel = "auto|random",
            description =
                    "With auto (default), groups or an order in time that would flatter the score decide the split. Choose random if you will predict for the same groups and period.")
    SplitChoice choice = SplitChoice.AUTO;

    SplitOptions options() {
        return new SplitOptions(
                Optional.ofNullable(validation), Optional.ofNullable(groupColumn), Optional.ofNullable(timeColumn));
    }
}
