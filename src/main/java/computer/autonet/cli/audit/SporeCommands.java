package computer.autonet.cli.audit;

import computer.autonet.audit.Exporter;
import computer.autonet.audit.Spore;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.HostPort;
import computer.autonet.cli.program.RemoteProgram;
import computer.autonet.port.file.Folders;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.OverlayNode;
import computer.autonet.v1.SporeNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code autonet spore}: packs a network or one program into a single file (AUDIT-13). */
@Command(
        name = "spore",
        mixinStandardHelpOptions = true,
        description = "Save a network to one file (a spore), and restore it on another machine.")
public final class SporeCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public SporeCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: make or grow");
    }

    @Command(
            name = "make",
            mixinStandardHelpOptions = true,
            description = {
                "Write a spore: one file with the network's genesis, current log heads and blob hashes.",
                "spore grow fetches the logs and blobs from nodes, unless the file includes them."
            },
            footer = {
                "Example: autonet spore make --out network.spore",
                "         autonet spore make --out token.spore --program ID --whole"
            })
    int make(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "A new file.") Path out,
            @Option(
                            names = "--whole",
                            description = "Include all logs and blobs, so that restoring needs no running node.")
                    boolean whole,
            @Mixin LocalZone zone,
            @Option(
                            names = "--seed",
                            paramLabel = "HOST:PORT",
                            description =
                                    "Gateway from which to fetch data that is not in the file; repeatable. Gateways known"
                                            + " to the queried node are always listed.")
                    @Nullable
                    List<String> seeds,
            @Option(
                            names = "--program",
                            paramLabel = "ID",
                            description = "Only this program, with its memory and money.")
                    @Nullable
                    String program)
            throws IOException {
        if (Files.exists(out)) {
            throw CliException.users("FILE_EXISTS", out + " already exists", "name a new file");
        }
        Set<HostPort> known = new LinkedHashSet<>();
        if (seeds != null) {
            seeds.forEach(seed -> known.add(address(seed)));
        }
        Path parent = Files.createDirectories(out.toAbsolutePath().resolveSibling(""));
        try (Session session = gateway.open(equipment.connector())) {
            Path export = Files.createTempDirectory(parent, out.getFileName() + ".unfinished-");
            Exporter.Exported exported = BackupCommand.exported(
                    export,
                    () -> program == null
                            ? new Exporter(GatewayLogSource.forExport(session), output::progress).write(export)
                            : new RemoteProgram(session, session.program(program)).export(output, export));
            BackupCommand.requireHolds(output, export);
            known.addAll(gateways(session));
            var stored = new StoredBlobs(export);
            int absent = exported.absent();
            var note = SporeNote.newBuilder().setProgram(Program.hash());
            known.forEach(seed -> note.addSeeds(seed.toString()));
            if (whole && program == null) {
                UserFiles files = UserFiles.addTo(stored, zone, gateway, equipment, output);
                absent += files.absent();
                note.setConfinedFiles(files.confined());
            }
            Spore.write(export, out, note.build(), whole, bytes -> {});
            if (whole && absent > 0) {
                output.progress("the file lacks " + absent + " blobs that the network could not deliver");
            }
            output.print(new Report()
                    .with("file", out)
                    .with("bytes", Files.size(out))
                    .with("processes", exported.processes())
                    .with("entries", exported.entries())
                    .with("blobs", exported.blobs() + stored.ids().size())
                    .with("files of other zones", note.getConfinedFiles())
                    .with(
                            "seeds",
                            String.join(
                                    ", ", known.stream().map(HostPort::toString).toList())));
            Folders.delete(export);
        }
        return 0;
    }

    private static HostPort address(String seed) {
        try {
            return HostPort.parse(seed);
        } catch (IllegalArgumentException e) {
            throw CliException.users("GATEWAY_INVALID", "--seed: " + e.getMessage());
        }
    }

    /** Where the asked node and all that it knows can be reached. */
    private static List<HostPort> gateways(Session session) {
        GetOverlayResponse overlay =
                session.await(session.gateway().getOverlay(GetOverlayRequest.getDefaultInstance()));
        return Stream.concat(Stream.of(overlay.getSelf()), overlay.getNodesList().stream())
                .map(OverlayNode::getAddress)
                .map(HostPort::parse)
                .filter(address -> address.port() > 0)
                .toList();
    }
}
