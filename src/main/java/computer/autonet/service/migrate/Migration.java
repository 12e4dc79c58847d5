package computer.autonet.service.migrate;

import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.settings.LocalPaths;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ExportManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the folder of the new network. It appears complete or not at all (MIGRATE-04). */
public final class Migration {
    private final LegacySource source;
    private final Path out;
    private final Consumer<String> progress;

    public Migration(LegacySource source, Path out, Consumer<String> progress) {
        this.source = source;
        this.out = out;
        this.progress = progress;
    }

    /** @param nowMillis decides which mandates have ended */
    public Report run(long nowMillis) throws IOException {
        ExportManifest manifest = new LegacyHistory(source).manifest();
        progress.accept("writing " + out);
        Path parent = Files.createDirectories(out.toAbsolutePath().resolveSibling(""));
        Path staging = Files.createTempDirectory(parent, out.getFileName() + ".unfinished-");
        try {
            Report report = write(staging, manifest, nowMillis);
            sync(staging);
            Renames.move(staging, out);
            WholeFile.sync(parent);
            return report;
        } catch (IOException | RuntimeException e) {
            if (Files.exists(staging)) {
                Folders.delete(staging);
            }
            throw e;
        }
    }

    private Report write(Path staging, ExportManifest manifest, long nowMillis) throws IOException {
        LegacyExport archive = LegacyExport.write(source, manifest, staging.resolve("archive"));
        // The balances come from the archive, so that it is known to be complete.
        var history = new LegacyHistory(archive);
        Genesis genesis = history.successor();
        Files.writeString(staging.resolve(LegacyExport.GENESIS), GenesisCodec.toJson(genesis));
        writeSettings(staging);
        var unused = TlsAuthority.create(
                staging.resolve("authority"), "autonet " + genesis.networkId().brief());
        Path data = Files.createDirectories(staging.resolve("data"));
        try (DiskBlobs blobs = DiskBlobs.open(data.resolve("blobs"), Long.MAX_VALUE, 1)) {
            try (var meter = ProgressMeter.start("copying", archive.blobs().size(), "blobs")) {
                for (Path blob : archive.blobs()) {
                    blobs.put(Files.newInputStream(blob)).toCompletableFuture().join();
                    meter.advance(1);
                }
            }
        }
        var keys = new MigratedKeys(staging, out, progress);
        keys.addDemoKeys(source.genesis().terms());
        keys.copy(source.folder(), data);
        if (source.networkFolder().isPresent()) {
            keys.copy(source.networkFolder().get(), staging);
        }
        Report report = history.summary()
                .with("network", genesis.networkId())
                .with("genesis", out.resolve(LegacyExport.GENESIS))
                .with("archive", out.resolve("archive"))
                .with(
                        "start",
                        Program.called() + " node --config "
                                + Program.word(out.resolve("node.conf").toString()))
                .with("keystores", keys.keystores())
                .with("mandates to sign", history.mandatesToSign(nowMillis, keys::signer))
                .with("projects to sign", history.projectsToSign(keys::signer));
        Files.writeString(staging.resolve("migration.json"), report.json() + "\n");
        return report;
    }

    private void writeSettings(Path staging) throws IOException {
        Files.writeString(
                staging.resolve("network.conf"),
                "# Settings that all nodes of this network share.\nautonet.genesis = "
                        + LocalPaths.quote(LegacyExport.GENESIS) + "\n" + sponsors());
        Files.writeString(
                staging.resolve("node.conf"),
                "# A single node that serves the migrated blobs.\ninclude required(\"network.conf\")\nautonet.data-dir = "
                        + LocalPaths.quote("data") + "\n");
    }

    /** The line that {@code network create} wrote. Addresses are the same on the new network. */
    private String sponsors() throws IOException {
        Optional<Path> settings = source.networkFolder()
                .map(folder -> folder.resolve("network.conf"))
                .filter(Files::exists);
        return settings.isEmpty()
                ? ""
                : TextFile.read(settings.get())
                        .lines()
                        .filter(line -> line.matches("autonet[.]sponsors *= *\\[.*] *"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
    }

    /** The user may delete the old folder as soon as the command has ended. */
    private static void sync(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                WholeFile.sync(file);
            }
        }
    }
}
