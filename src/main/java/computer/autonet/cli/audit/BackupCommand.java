package computer.autonet.cli.audit;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Finding;
import computer.autonet.audit.Verifier;
import computer.autonet.port.file.Folders;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Reports;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code autonet backup}: exports the whole network, and gives the folder its final name only after verification
 * (AUDIT-11).
 */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = {
            "Write a backup of the whole network to a new folder, while the network runs, and verify it.",
            "It has every message that was acknowledged before the command began; autonet restore reads it.",
            "It also has the files of blob put, with their owners and expiry."
        },
        footer = {
            "Example: autonet backup --out backups/monday",
            "         autonet backup --out backups/monday --keystore network/a.p12"
        })
public final class BackupCommand implements Callable<Integer> {
    private final CliContext equipment;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "A new folder, created once the backup is complete and verified.")
    Path out = Path.of("");

    @Option(
            names = "--keystore",
            paramLabel = "FILE",
            description = "Keep a copy of this keystore in the folder keys; repeatable. It stays encrypted: keep its "
                    + "password elsewhere.")
    List<Path> keystores = List.of();

    @Mixin
    LocalZone zone = new LocalZone();

    public BackupCommand(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() throws IOException {
        if (Files.exists(out)) {
            throw CliException.users("FOLDER_EXISTS", out + " already exists", "name a new folder");
        }
        requireKeystores();
        Path whole = out.toAbsolutePath();
        Path parent = Files.createDirectories(whole.resolveSibling(""));
        try (Session session = gateway.open(equipment.connector())) {
            Path unfinished = Files.createTempDirectory(parent, whole.getFileName() + ".unfinished-");
            var exported = exported(
                    unfinished, () -> new Exporter(new GatewayLogSource(session), output::progress).write(unfinished));
            requireHolds(output, unfinished);
            UserFiles files = addFiles(unfinished);
            keepKeys(unfinished.resolve("keys"));
            Files.move(unfinished, whole);
            output.print(Reports.exported(out, exported)
                    .with("files", files.included())
                    .with("absent files", files.absent())
                    .with("files of other zones", files.confined()));
        }
        return 0;
    }

    private UserFiles addFiles(Path unfinished) throws IOException {
        try {
            return UserFiles.addTo(unfinished, zone, gateway, equipment, output);
        } catch (IOException | RuntimeException e) {
            Folders.delete(unfinished);
            throw e;
        }
    }

    /** One that breaks off leaves nothing behind. */
    static Exporter.Exported exported(Path unfinished, Supplier<Exporter.Exported> export) throws IOException {
        try {
            return export.get();
        } catch (RuntimeException e) {
            Folders.delete(unfinished);
            throw e;
        }
    }

    /** An export that nobody could use is none. */
    static void requireHolds(OutputOptions output, Path export) {
        output.progress("replaying it");
        Optional<Finding> problem =
                new Verifier(new ExportFolder(export)).verify().problem();
        if (problem.isPresent()) {
            throw CliException.ours(
                    "DOES_NOT_HOLD", problem.get() + " (left in " + export + ")", "ask another node with --gateway");
        }
    }

    /** Before the export, which can take hours. */
    private void requireKeystores() {
        Set<Path> names = new HashSet<>();
        for (Path keystore : keystores) {
            try (InputStream in = Files.newInputStream(keystore)) {
                var unused = in.read();
            } catch (IOException e) {
                throw CliException.io("FILE_INACCESSIBLE", keystore, e);
            }
            if (!names.add(keystore.getFileName())) {
                throw CliException.users(
                        "FILE_EXISTS",
                        "two keystores are named " + keystore.getFileName(),
                        "copy one to another name first");
            }
        }
    }

    private void keepKeys(Path folder) throws IOException {
        if (!keystores.isEmpty()) {
            Files.createDirectory(folder);
        }
        for (Path keystore : keystores) {
            Files.copy(keystore, folder.resolve(keystore.getFileName()));
        }
    }
}
