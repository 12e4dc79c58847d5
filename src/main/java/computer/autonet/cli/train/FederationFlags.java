package computer.autonet.cli.train;

import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that make {@code train} a member of a federation. */
@Topic("Training in a federation")
final class FederationFlags {

    @Option(
            names = "--federation",
            paramLabel = "FILE",
            description = "Train with the other members of this study file. No row leaves your machine.")
    @Nullable
    Path study;

    @Option(
            names = "--dry-run",
            description = "Only list the columns, what each sum discloses, and the privacy budget. Connects to nobody.")
    boolean dryRun;

    @Option(
            names = "--max-epsilon",
            paramLabel = "E",
            description = "Refuse the study if all studies of this data would together exceed this epsilon.")
    @Nullable
    Double maxEpsilon;

    @Option(
            names = "--cohort",
            paramLabel = "NAME",
            description =
                    "Your name for the people in the data. The privacy ledger adds up their studies across files.")
    @Nullable
    String cohort;

    boolean isGiven() {
        return study != null;
    }
}
