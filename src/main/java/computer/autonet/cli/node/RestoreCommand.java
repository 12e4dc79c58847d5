package computer.autonet.cli.node;

import computer.autonet.audit.Backup;
import computer.autonet.terminal.OutputOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ./autonet restore}, or {@code import}: a backup becomes the journal of a network that has lost its own. */
@Command(
        name = "restore",
        aliases = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Verify a backup, and write it into the empty journal of a network whose nodes are all stopped.",
            "Blobs and users' files are restored to the configured node, which copies them to other nodes.",
            "If it is interrupted, restore the same backup again.",
            "autonet import is the same command. Both also take an export of the whole network."
        },
        footer = "Example: autonet restore backups/monday --config deploy/local/a.conf")
public final class RestoreCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "DIR", description = "The output folder of autonet backup.")
    Path folder = Path.of("");

    @Mixin
    EmptyJournal journal = new EmptyJournal();

    @Override
    public Integer call() {
        output.progress("replaying " + folder);
        output.print(journal.restore(output, folder, Backup.open(folder)));
        return 0;
    }
}
