package computer.autonet.cli.cloud;

import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.adapter.workload.WorkloadPacker;
import computer.autonet.adapter.workload.WorkloadSettings;
import computer.autonet.base.Identity;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.SegmentUploads;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A user's folder with its {@code cloud.json}. */
public record WorkloadFolder(Path path, WorkloadSettings settings) {
    private static final int MAX_SETTINGS_BYTES = 64 << 10;

    public static WorkloadFolder open(Path path) throws IOException {
        Path file = path.resolve(WorkloadSettings.FILE);
        if (!Files.isRegularFile(file)) {
            throw CliException.users(
                    "SETTINGS_MISSING",
                    path + " is not a folder with a " + WorkloadSettings.FILE,
                    "name one, or start from examples/cloud");
        }
        return new WorkloadFolder(
                path, WorkloadSettings.parse(TextFile.readJson(file, MAX_SETTINGS_BYTES, "a workload's settings")));
    }

    WorkloadManifest pack() throws IOException {
        try (var meter = ProgressMeter.start("packing", ProgressMeter.UNKNOWN, ProgressMeter.BYTES)) {
            return WorkloadPacker.pack(path, settings, blob -> meter.advance(blob.length));
        }
    }

    public WorkloadManifest upload(CloudClient cloud, SigningKey key) throws IOException {
        return upload(cloud, key, ProgressMeter.UNKNOWN);
    }

    /** Skips blobs that the network has, so an interrupted upload resumes and an update sends only what changed. */
    WorkloadManifest upload(CloudClient cloud, SigningKey key, long expectedBytes) throws IOException {
        NetworkClient network = cloud.network();
        var counted = new AtomicLong();
        try (var meter = ProgressMeter.start("uploading", expectedBytes, ProgressMeter.BYTES)) {
            // RETAIN-04: no log names a segment, so where blobs are pruned, only its own upload protects it.
            var uploads = new SegmentUploads(
                    blob -> network.blobRetention()
                            .thenCompose(time ->
                                    time.isPresent() ? network.putBlob(key, blob) : network.ensureBlob(key, blob)),
                    stored -> meter.advance(stored - counted.getAndSet(stored)));
            WorkloadManifest manifest = WorkloadPacker.pack(path, settings, uploads::add);
            uploads.finish();
            return manifest;
        }
    }

    List<Identity> providers() {
        return settings.providers().stream().distinct().map(Identity::ofHex).toList();
    }
}
