package computer.autonet.cli.train;

import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that makes {@code train} a member of a federation. */
@Topic("Training in a federation")
final class FederationFlags {

    @Option(
            names = "--federation",
            paramLabel = "FILE",
            description = "Train with the other members of this study file. No row leaves your machine.")
    @Nullable
    Path study;

    boolean isGiven() {
        return study != null;
    }
}
