package computer.autonet.cli.audit;

import computer.autonet.audit.AuditReport;
import computer.autonet.audit.BackupSeries;
import computer.autonet.audit.Baseline;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Finding;
import computer.autonet.audit.HistoryDiffersException;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.audit.Verifier;
import computer.autonet.port.file.Folders;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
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
            "         autonet backup --out backups/daily --incremental",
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

    @Option(
            names = "--incremental",
            description =
                    "Add only what has changed since the last such backup in DIR. The first run copies everything.")
    boolean incremental;

    @Mixin
    LocalZone zone = new LocalZone();

    public BackupCommand(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() throws IOException {
        if (incremental) {
            return addPart();
        }
        if (Files.exists(out)) {
            throw CliException.users("FOLDER_EXISTS", out + " already exists", "name a new folder");
        }
        requireKeystores();
        Path whole = out.toAbsolutePath();
        Path parent = Files.createDirectories(whole.resolveSibling(""));
        try (Session session = gateway.open(equipment.connector())) {
            Path unfinished = Files.createTempDirectory(parent, whole.getFileName() + ".unfinished-");
            var exported = exported(
                    unfinished,
                    () -> new Exporter(GatewayLogSource.forExport(session), output::progress).write(unfinished));
            requireHolds(output, unfinished);
            UserFiles files = addFiles(unfinished);
            keepKeys(unfinished.resolve("keys"));
            Folders.publish(unfinished, whole);
            output.print(report(exported, files));
        }
        return 0;
    }

    private int addPart() throws IOException {
        requireKeystores();
        try (Session session = gateway.open(equipment.connector());
                BackupSeries series = BackupSeries.open(out)) {
            var files = new AtomicReference<UserFiles>();
            BackupSeries.Added added =
                    series.add(GatewayLogSource.forExport(session), output::progress, (part, stored) -> {
                        files.set(UserFiles.addTo(stored, zone, gateway, equipment, output));
                        keepKeys(part.resolve("keys"));
                    });
            warn(output, added.notCovered());
            UserFiles saved = Objects.requireNonNull(files.get());
            if (saved.earlier().kept() > 0) {
                output.progress(
                        "warning: the backup keeps "
                                + Plural.count(saved.earlier().kept(), "file")
                                + " that the network no longer lists for this zone; check --zone and the storage nodes before you delete this folder");
            }
            output.print(report(added.exported(), saved)
                    .with("unlisted files", saved.earlier().kept())
                    .with("dropped files", saved.earlier().dropped())
                    .with("part", added.number()));
            return 0;
        } catch (HistoryDiffersException e) {
            throw CliException.ours(
                    "HISTORY_DIFFERS",
                    String.valueOf(e.getMessage()),
                    "restore " + out + " if data was lost, or else back up to a new folder");
        }
    }

    private Report report(Exporter.Exported exported, UserFiles files) {
        if (exported.absent() > 0) {
            output.progress("warning: the backup lacks " + Plural.count(exported.absent(), "blob")
                    + " that the network has deleted or lost; manifest.json lists them");
        }
        return Reports.exported(out, exported)
                .with("files", files.included())
                .with("absent files", files.absent())
                .with("files of other zones", files.confined());
    }

    private static void warn(OutputOptions output, List<String> notCovered) {
        notCovered.forEach(gap -> output.progress("warning: not verified: " + gap));
    }

    private UserFiles addFiles(Path unfinished) throws IOException {
        try {
            return UserFiles.addTo(new StoredBlobs(unfinished), zone, gateway, equipment, output);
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
        AuditReport report =
                Verifier.ofBackup(new ExportFolder(export), Baseline.NONE).verify();
        warn(output, report.notCovered());
        Optional<Finding> problem = report.problem();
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
