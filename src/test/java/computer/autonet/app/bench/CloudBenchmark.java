package computer.autonet.app.bench;

import computer.autonet.adapter.sandbox.Bubblewrap;
import computer.autonet.adapter.workload.SegmentCache;
import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.adapter.workload.WorkloadSettings;
import computer.autonet.adapter.workload.WorkloadSupervisor;
import computer.autonet.app.demo.LocalCloud;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.cloud.WorkloadFolder;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.port.file.Folders;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GrpcConnector;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Compares a cold start that reads 1% of a lazy file with a fetch of the whole file, both over gRPC on loopback. Then measures the
 * live heap while a provider passes requests to the sandbox.
 */
final class CloudBenchmark implements Benchmark {
    private static final int MAX_FILE_MIB = 1_024;
    private static final int MIB_PER_SECOND = 128;
    private static final int REQUESTS_PER_SECOND = 10_000;
    private static final double MIB = 1 << 20;
    private static final String SERVER = """
    import socket
    from workload import read_lazy

    complete = len(read_lazy("model", 0, %1$d)) == %1$d
    while True:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect("/run/autonet/requests.sock")
            connection.recv(4096)
            connection.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n" + str(complete).encode())
    """;

    @Override
    public String name() {
        return "cloud";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Sandbox sandbox = Bubblewrap.detect();
        var figures = new TreeMap<String, Object>();
        int fileMiB = Math.min(MAX_FILE_MIB, seconds * MIB_PER_SECOND);
        figures.put("fileMiB", fileMiB);
        var screen = new Screen(System.err, false, () -> {});
        try (var cloud = new LocalCloud(scratch, sandbox, 1, screen);
                RemoteGateway gateway = GrpcConnector.open(GatewayAddress.of(cloud.gateway()), Duration.ofMinutes(1))) {
            var client = new CloudClient(new NetworkClient(gateway));
            WorkloadFolder app = workload(scratch.resolve("app"), fileMiB);
            System.err.println("    uploading " + fileMiB + " MiB");
            long start = System.nanoTime();
            WorkloadManifest manifest = app.upload(client, LocalCloud.key("alice"));
            figures.put("uploadMillis", (System.nanoTime() - start) / 1e6);
            System.err.println("    fetching all of it, then 1%");
            Folders.delete(scratch.resolve("app"));
            SegmentCache.Fetcher remote = client::fetch;
            firstAnswerMillis(sandbox, new SegmentCache(scratch.resolve("warm-up"), remote), manifest, scratch);
            double full = fullFetchMillis(new SegmentCache(scratch.resolve("full"), remote), manifest);
            Folders.delete(scratch.resolve("full"));
            var cold = new SegmentCache(scratch.resolve("cold"), remote);
            double first = firstAnswerMillis(sandbox, cold, manifest, scratch);
            figures.putAll(Map.of(
                    "fullFetchMillis",
                    full,
                    "firstAnswerMillis",
                    first,
                    "firstAnswerRatio",
                    first / full,
                    "fetchedMiB",
                    cold.fetchedBytes() / MIB));
            load(cloud, manifest, seconds * REQUESTS_PER_SECOND, figures);
        }
        return figures;
    }

    private static WorkloadFolder workload(Path app, int fileMiB) throws IOException {
        LocalCloud.copyExample(app);
        Files.writeString(app.resolve("server.py"), SERVER.formatted(((long) fileMiB << 20) / 100));
        Files.writeString(
                app.resolve(WorkloadSettings.FILE),
                "{\"command\": [\"python3\", \"server.py\"], \"lazy\": [\"model\"]}");
        var random = new SplittableRandom(1);
        byte[] mebibyte = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(app.resolve("model"))) {
            for (int i = 0; i < fileMiB; i++) {
                random.nextBytes(mebibyte);
                out.write(mebibyte);
            }
        }
        return WorkloadFolder.open(app);
    }

    private static double fullFetchMillis(SegmentCache cache, WorkloadManifest manifest) throws IOException {
        WorkloadManifest.Content model = Tables.at(manifest.lazy(), "model");
        long start = System.nanoTime();
        for (int index = 0; index < model.segments().size(); index++) {
            cache.segment("model", model, index);
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static double firstAnswerMillis(
            Sandbox sandbox, SegmentCache cache, WorkloadManifest manifest, Path scratch)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (var workload = new WorkloadSupervisor(sandbox, cache, manifest.id(), scratch, Optional.empty()).start()) {
            while (!workload.isReady()) {
                workload.failure().ifPresent(failure -> {
                    throw CliException.ours("START_FAILED", failure, "its output: " + workload.log());
                });
                Thread.sleep(2);
            }
            check(new String(
                    workload.request("GET", "/", Map.of(), new byte[0]).body().toArray(), StandardCharsets.UTF_8));
            return (System.nanoTime() - start) / 1e6;
        }
    }

    /** The heap also holds the node and the caller. */
    private static void load(LocalCloud cloud, WorkloadManifest manifest, int requests, Map<String, Object> figures)
            throws IOException, InterruptedException {
        ProcessId id = cloud.create();
        cloud.approve("alice", cloud.propose(id, manifest.id(), 1, Duration.ofMinutes(1), Amount.ofTokens(50)));
        cloud.startProvider("farm1");
        String url = cloud.awaitReplica(id, "farm1");
        double before = heapAfter(cloud, url, 1_000);
        long start = System.nanoTime();
        figures.put("heapBeforeMiB", before);
        figures.put("heapHalfwayMiB", heapAfter(cloud, url, requests / 2));
        double after = heapAfter(cloud, url, requests / 2);
        figures.put("heapAfterMiB", after);
        figures.put("heapRatio", after / before);
        figures.put("requestsPerSecond", requests * 1e9 / (System.nanoTime() - start));
        figures.put("requests", requests);
    }

    private static double heapAfter(LocalCloud cloud, String url, int requests)
            throws IOException, InterruptedException {
        System.err.println("    sending " + requests + " requests");
        for (int i = 0; i < requests; i++) {
            check(cloud.post(url, ""));
        }
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MIB;
    }

    private static void check(String answer) {
        if (!answer.equals("True")) {
            throw new IllegalStateException("the workload answered " + answer);
        }
    }
}
