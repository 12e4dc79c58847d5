package computer.autonet.adapter.workload;

import computer.autonet.base.BlobId;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.port.workload.WorkloadException;
import computer.autonet.protocol.deployment.ReplicaUsage;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs one replica: verifies it before each start, restarts it after a crash, and stops it if it misbehaves (CLOUD-12). */
public final class WorkloadSupervisor implements AutoCloseable {
    public static final int LOG_BYTES = 64 << 10;

    private static final int MAX_CRASHES = 3;
    private static final Duration STABLE = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 500;
    private static final long STOP_MILLIS = 10_000;

    private final Sandbox sandbox;
    private final SegmentCache cache;
    private final BlobId manifestId;
    private final Path workDir;
    private final Optional<Path> data;
    private final WorkloadLog log = new WorkloadLog();
    private final AtomicLong cpuMillis = new AtomicLong();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final Thread thread = DaemonThreads.named("autonet-supervisor").newThread(this::supervise);
    private final AtomicReference<@Nullable RequestSocket> serving = new AtomicReference<>();
    private volatile long answeredNanos;
    private volatile Optional<String> failure = Optional.empty();

    /** @param data a local folder to mount at {@code /data} */
    public WorkloadSupervisor(
            Sandbox sandbox, SegmentCache cache, BlobId manifestId, Path workDir, Optional<Path> data) {
        this.sandbox = sandbox;
        this.cache = cache;
        this.manifestId = manifestId;
        this.workDir = workDir;
        this.data = data;
    }

    public WorkloadSupervisor start() {
        thread.start();
        return this;
    }

    public boolean isReady() {
        return serving.get() != null;
    }

    /** Why the replica was stopped for good. It holds none of the workload's output, so it may be published. */
    public Optional<String> failure() {
        return failure;
    }

    public String log() {
        return log.tail();
    }

    public ReplicaUsage usage() {
        return new ReplicaUsage(cpuMillis.get(), requests.get(), bytes.get());
    }

    /** Passes on a request whose method, target and headers have no control characters. */
    public WorkloadResponse request(String method, String target, Map<String, String> headers, byte[] body)
            throws IOException, InterruptedException {
        RequestSocket socket = serving.get();
        if (socket == null) {
            throw new IOException("the workload is not running");
        }
        WorkloadResponse response = socket.exchange(method, target, headers, body);
        if (response.status() < 500) {
            answeredNanos = System.nanoTime();
        }
        requests.incrementAndGet();
        bytes.addAndGet((long) body.length + response.body().size());
        return response;
    }

    private void supervise() {
        try {
            int crashes = 0;
            while (true) {
                long started = System.nanoTime();
                int status = verifyAndRun();
                crashes = System.nanoTime() - started > STABLE.toNanos() ? 1 : crashes + 1;
                if (crashes == MAX_CRASHES) {
                    throw new WorkloadException(
                            "CRASH_LOOP",
                            "the workload exited " + crashes + " times in a row, last with status " + status,
                            "see cloud logs");
                }
                Thread.sleep(crashes * POLL_MILLIS);
            }
        } catch (WorkloadException e) {
            failure = Optional.ofNullable(e.getMessage());
        } catch (IOException | RuntimeException e) {
            failure = Optional.of("START_FAILED: " + IoFailure.reason(e) + "; check the provider's disk and gateway");
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** The sockets are in the temporary folder, because their paths are limited to about 100 bytes. */
    private int verifyAndRun() throws IOException, InterruptedException {
        WorkloadManifest manifest = cache.manifest(manifestId);
        WorkloadSettings settings = manifest.settings();
        cache.retain(manifestId, manifest);
        try (var files = PrivateFolder.in(Files.createDirectories(workDir), "run-");
                var sockets = PrivateFolder.temporary();
                var socket = new RequestSocket(sockets.path().resolve("requests.sock"), settings.timeoutSeconds())) {
            Path app = files.path().resolve("app");
            cache.unpack(manifest, app);
            Map<String, Path> mounts = new TreeMap<>(Map.of(Sandbox.APP, app, "/run/autonet", sockets.path()));
            data.ifPresent(folder -> mounts.put("/data", folder));
            var lazy = new UnixListener(
                    sockets.path().resolve("files.sock"),
                    LazyFileServer.CONNECTIONS,
                    new LazyFileServer(manifest, cache));
            try (lazy) {
                return run(
                        sandbox.start(new Sandbox.Launch(
                                settings.command(),
                                mounts,
                                settings.memoryBytes(),
                                settings.processes(),
                                settings.cpus())),
                        socket,
                        settings);
            }
        }
    }

    private int run(Process process, RequestSocket socket, WorkloadSettings settings) throws InterruptedException {
        answeredNanos = System.nanoTime();
        Thread output = UnixListener.daemon(() -> log.drain(process.getInputStream()));
        Thread prober = UnixListener.daemon(() -> probe(socket));
        try {
            long earlierCpu = cpuMillis.get();
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                Sandbox.Consumption used = sandbox.measure(process);
                cpuMillis.accumulateAndGet(earlierCpu + used.cpuMillis(), Math::max);
                if (cache.isFetching()) {
                    // A workload that waits for a slow or unreachable network is not hung.
                    answeredNanos = System.nanoTime();
                }
                enforce(settings, used);
            }
            output.join(STOP_MILLIS);
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            synchronized (serving) {
                prober.interrupt();
                serving.set(null);
            }
        }
    }

    private void enforce(WorkloadSettings settings, Sandbox.Consumption used) {
        if (used.memoryBytes() > settings.memoryBytes()) {
            throw new WorkloadException(
                    "MEMORY_LIMIT", "the workload used more than " + settings.memoryMiB() + " MiB", "raise memoryMiB");
        }
        if (used.threads() > settings.processes()) {
            throw new WorkloadException(
                    "PROCESS_LIMIT",
                    "the workload had more than " + settings.processes() + " threads",
                    "raise processes");
        }
        if (log.isFlooded()) {
            throw new WorkloadException("LOG_LIMIT", "the workload logged more than 16 MiB in a minute", "log less");
        }
        if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - answeredNanos)
                > settings.timeoutSeconds() * 1_000L + POLL_MILLIS) {
            throw new WorkloadException(
                    "HUNG",
                    "the workload gave no healthy answer for " + settings.timeoutSeconds() + " s",
                    "answer GET /health with 200, or raise timeoutSeconds");
        }
    }

    private void probe(RequestSocket socket) {
        try {
            while (true) {
                if (isHealthy(socket)) {
                    answeredNanos = System.nanoTime();
                    synchronized (serving) {
                        if (!Thread.currentThread().isInterrupted()) {
                            serving.set(socket);
                        }
                    }
                }
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isHealthy(RequestSocket socket) throws InterruptedException {
        try {
            return socket.exchange("GET", "/health", Map.of(), new byte[0]).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
