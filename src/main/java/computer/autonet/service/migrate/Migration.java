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
import computer.autonet.terminal.TextFile;
import computer.autonet.v1.ExportManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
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

    /**
     * @param nowMillis decides which mandates have ended
     * @param json gives the content of migration.json
     */
    public MigrationResult run(long nowMillis, Function<MigrationResult, String> json) throws IOException {
        ExportManifest manifest = new LegacyHistory(source).manifest();
        progress.accept("writing " + out);
        Path parent = Files.createDirectories(out.toAbsolutePath().resolveSibling(""));
        Path staging = Files.createTempDirectory(parent, out.getFileName() + ".unfinished-");
        try {
            MigrationResult result = write(staging, manifest, nowMillis);
            Files.writeString(staging.resolve("migration.json"), json.apply(result) + "\n");
            sync(staging);
            Renames.move(staging, out);
            WholeFile.sync(parent);
            return result;
        } catch (IOException | RuntimeException e) {
            if (Files.exists(staging)) {
                Folders.delete(staging);
            }
            throw e;
        }
    }

    private MigrationResult write(Path staging, ExportManifest manifest, long nowMillis) throws IOException {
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
        return new MigrationResult(
                history.summary(),
                genesis.networkId(),
                out.resolve(LegacyExport.GENESIS),
                out.resolve("archive"),
                out.resolve("node.conf"),
                keys.keystores(),
                history.mandatesToSign(nowMillis, keys::signer),
                history.projectsToSign(keys::signer));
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
