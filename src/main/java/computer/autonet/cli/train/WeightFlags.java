package computer.autonet.cli.train;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that weights the rows of a table. */
final class WeightFlags {
    @Option(
            names = "--weight",
            paramLabel = "COLUMN",
            description =
                    "The column that says how much each row counts in training and in the scores; 0 leaves a row out. It is not learned from.")
    @Nullable
    String column;
}
