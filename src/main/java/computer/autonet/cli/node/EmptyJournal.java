package computer.autonet.cli.node;

import com.typesafe.config.Config;
import computer.autonet.audit.Backup;
import computer.autonet.base.Hash;
import computer.autonet.service.node.Restore;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The journal of a stopped node, into which a backup or one program is written. */
final class EmptyJournal {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Node configuration file that specifies the journal; AUTONET_... variables override it.")
    @Nullable
    Path file;

    /** Writes what was opened from this folder, and says what came of it. */
    Report restore(OutputOptions output, Path folder, Backup backup) {
        return restore(output, folder, backup, file);
    }

    static Config settings(@Nullable Path file) {
        return Settings.load(file == null ? null : Settings.parseFile(file), Map.of(), System.getenv());
    }

    /** @param settings of the node, which name the journal */
    static Report restore(OutputOptions output, Path folder, Backup backup, @Nullable Path settings) {
        Config config = settings(settings);
        Hash network = backup.genesis().networkId();
        String genesis = config.getString("autonet.genesis");
        if (!genesis.isEmpty() && !NodeCommand.genesis(genesis).networkId().equals(network)) {
            throw new UserError(
                    "NETWORK_DIFFERS",
                    "the backup is of network " + network + ", and " + genesis + " of another",
                    "name " + folder.resolve("genesis.json") + " with autonet.genesis");
        }
        backup.notCovered().forEach(gap -> output.progress("warning: not verified: " + gap));
        long epoch = Restore.run(config, backup, output::progress);
        return new Report()
                .with("network", network)
                .with("processes", backup.processes().size())
                .with("entries", backup.entries())
                .with("blobs", backup.blobs())
                .with("epoch", epoch);
    }
}
