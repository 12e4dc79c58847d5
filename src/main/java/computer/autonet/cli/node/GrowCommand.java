package computer.autonet.cli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import computer.autonet.audit.Backup;
import computer.autonet.audit.ExportException;
import computer.autonet.audit.Spore;
import computer.autonet.audit.SporeArchive;
import computer.autonet.audit.SporeChain;
import computer.autonet.base.HostPort;
import computer.autonet.client.RefusedException;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.UnreachableException;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.service.node.Listeners;
import computer.autonet.service.settings.LocalPaths;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import computer.autonet.support.net.Egress;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.v1.SporeNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./autonet spore grow}: an empty machine becomes the first node of a network that goes on from a spore (AUDIT-13). */
@Command(
        name = "grow",
        mixinStandardHelpOptions = true,
        description = {
            "Restore a network from a spore: fetch its logs and blobs, replay them, and start a node.",
            "The new node gets no updates from the original nodes, so use this only if they are gone.",
            "To join a running network, use node --from-spore.",
            "If interrupted, run the same command again."
        },
        footer = {
            "Example: autonet spore grow network.spore --out grown",
            "         autonet spore grow network.spore --out grown --config ports.conf --seed node-a:9090"
        })
public final class GrowCommand implements Callable<Integer> {
    /** For one answer. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Each address of a lost network may take two seconds. */
    private static final int MOST_PROBED = 32;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "FILE", description = "A file of spore make, or from a node's spore folder.")
    Path file = Path.of("");

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "A new folder for the node's settings and all its data.")
    Path out = Path.of("");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Additional node settings, such as ports. The generated configuration includes this file.")
    @Nullable
    Path settings;

    @Option(
            names = "--seed",
            paramLabel = "HOST:PORT",
            description = "Gateway to try before those listed in the spore; repeatable.")
    List<String> seeds = List.of();

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:AUTONET_CA:-}",
            description = "CA certificate for gateways that use TLS (AUTONET_CA).")
    String authority = "";

    @Option(names = "--only-write", description = "Write settings and data, and do not start the node.")
    boolean onlyWrite;

    @Option(
            names = "--fork",
            description = "Grow the spore although its nodes still answer. The result is a second network"
                    + " with the same id and balances.")
    boolean fork;

    @Override
    public Integer call() throws IOException {
        OperatingSystem.CURRENT.requirePosix("a node");
        List<Path> files = SporeChain.of(file);
        SporeNote note = SporeArchive.describe(files.get(files.size() - 1)).note();
        if (!fork) {
            guardAgainstFork(note);
        }
        Path folder = out.toAbsolutePath().resolve("spore");
        if (files.size() > 1) {
            output.progress("unpacking the spore and its increments up to " + files.get(files.size() - 1));
        }
        Spore spore = SporeChain.open(files, folder);
        String own = Program.hash();
        if (spore.program().filter(made -> !own.isEmpty() && !made.equals(own)).isPresent()) {
            output.progress("this spore was made by another build; entries that replay differently will be rejected");
        }
        if (note.getConfinedFiles() > 0) {
            output.progress("files left out of this spore, because they are confined to other zones: "
                    + note.getConfinedFiles());
        }
        if (note.getAbsentFiles() > 0) {
            output.progress("files left out of this spore, because the network could not deliver them: "
                    + note.getAbsentFiles());
        }
        if (!spore.isWhole()) {
            fetch(spore);
        }
        output.progress("replaying " + folder);
        Path node = write(folder);
        Backup backup = spore.backup();
        output.print(EmptyJournal.restore(output, folder, backup, node).with("settings", node));
        Config grown = Settings.load(Settings.parseFile(node), Map.of(), System.getenv());
        requireAllFilesRestored(backup, node, grown.getString("autonet.overlay.zone"));
        if (note.hasCluster() && grown.getString("autonet.spores.folder").isEmpty()) {
            output.progress("warning: the grown node writes no spores; set autonet.spores.folder in --config");
        }
        return onlyWrite ? 0 : NodeCommand.run(Settings.parseFile(node), Map::of, output);
    }

    /** STOR-25: once the node has started, the skipped files can no longer be added. */
    private static void requireAllFilesRestored(Backup backup, Path node, String zone) {
        Optional<Zones> skipped = backup.claimedFiles().stream()
                .map(file -> file.claims().get(0).zones())
                .filter(zones -> !zones.allows(zone))
                .findFirst();
        if (skipped.isPresent()) {
            throw new UserError(
                    "FILES_OUTSIDE_ZONE",
                    "files that are confined to " + skipped.get()
                            + " were not restored, because this node is not there",
                    "run this command again with a --config that sets autonet.overlay.zone, or start without them: "
                            + Program.called() + " node --config " + Program.word(node.toString()));
        }
    }

    /** AUDIT-17. */
    private void guardAgainstFork(SporeNote note) {
        Optional<HostPort> alive = Stream.concat(
                        note.getSeedsList().stream(), note.getCluster().getMembersList().stream())
                .map(HostPort::parse)
                .limit(MOST_PROBED)
                .filter(Listeners::accepts)
                .findFirst();
        if (alive.isEmpty()) {
            return;
        }
        String join = note.hasCluster()
                ? "join it with " + Program.called() + " node --from-spore " + Program.word(file.toString())
                        + "; or stop its nodes"
                : "make a spore with --whole and then stop its nodes";
        throw new UserError(
                "NETWORK_ALIVE",
                alive.get() + " still answers, so the network of this spore may be running",
                join + "; or add --fork to grow a second network with the same id");
    }

    private Path write(Path folder) throws IOException {
        Path node = out.toAbsolutePath().resolve("node.conf");
        String further = settings == null
                ? ""
                : "include required(file(" + ConfigUtil.quoteString(settings.toAbsolutePath() + "") + "))\n";
        return Files.writeString(
                node,
                "# Start this node with: autonet node --config " + Program.word(node + "") + "\n" + further
                        + "autonet.genesis = "
                        + LocalPaths.quote(folder.getFileName() + "/genesis.json") + "\n"
                        + "autonet.data-dir = "
                        + LocalPaths.quote("data") + "\n");
    }

    /** From one after the other: each may lack something, and what one has given stays. */
    private void fetch(Spore spore) {
        List<HostPort> all = new ArrayList<>();
        for (String seed : seeds) {
            try {
                all.add(HostPort.parse(seed));
            } catch (IllegalArgumentException e) {
                throw new UserError("GATEWAY_INVALID", "--seed " + seed, String.valueOf(e.getMessage()), e);
            }
        }
        all.addAll(spore.seeds());
        List<String> failed = new ArrayList<>();
        for (HostPort seed : all) {
            output.progress("fetching from " + seed);
            try (RemoteGateway gateway =
                    GrpcConnector.open(GatewayAddress.of(seed, authority), Egress.DIRECT, PATIENCE)) {
                spore.fetch(GatewayLogSource.of(gateway));
                return;
            } catch (ExportException | CliException | RefusedException | UnreachableException e) {
                failed.add(seed + ": " + e.getMessage());
            }
        }
        throw CliException.ours(
                "SPORE_INCOMPLETE",
                "no node supplied all data listed in the spore (" + String.join("; ", failed) + ")",
                "name another node with --seed, or make a spore with --whole");
    }
}
