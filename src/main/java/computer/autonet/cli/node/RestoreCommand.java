package computer.autonet.cli.node;

import com.typesafe.config.Config;
import computer.autonet.audit.Backup;
import computer.autonet.base.Hash;
import computer.autonet.service.node.InPlaceRestore;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./autonet restore}: a backup becomes the journal of a network that has lost its own. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Verify a backup, and write it into the empty journal of a network whose nodes are all stopped.",
            "Blobs and users' files are restored to the configured node, which copies them to other nodes.",
            "If it is interrupted, restore the same backup again.",
            "It also takes an export of the whole network.",
            "With --in-place, continue from a journal that you have put back, such as a Cassandra snapshot."
        },
        footer = {
            "Example: autonet restore backups/monday --config deploy/local/a.conf",
            "         autonet restore --in-place --config deploy/local/a.conf"
        })
public final class RestoreCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "DIR", arity = "0..1", description = "The output folder of autonet backup.")
    @Nullable
    Path folder;

    @Option(
            names = "--in-place",
            description = "Take no backup: check the journal as it is, and accept the loss of whatever it lacks.")
    boolean inPlace;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    EmptyJournal journal = new EmptyJournal();

    @Override
    public Integer call() {
        if (inPlace == (folder != null)) {
            throw new ParameterException(spec.commandLine(), "give either the backup's DIR or --in-place");
        }
        if (folder == null) {
            output.print(acceptJournal());
            return 0;
        }
        output.progress("replaying " + folder);
        output.print(journal.restore(output, folder, Backup.open(folder)));
        return 0;
    }

    private Report acceptJournal() {
        Config config = EmptyJournal.settings(journal.file);
        Hash network = NodeCommand.genesis(config.getString("autonet.genesis")).networkId();
        InPlaceRestore.Result result = InPlaceRestore.run(config, network);
        return new Report()
                .with("network", network)
                .with("processes", result.processes())
                .with("entries", result.entries())
                .with("epoch", result.epoch());
    }
}
