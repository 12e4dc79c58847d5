package computer.autonet.adapter.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Tables;
import computer.autonet.cli.cloud.WorkloadFolder;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestWorkloads;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workloads in real sandboxes. */
class WorkloadSupervisorTest {
    @TempDir
    Path folder;

    private final Map<BlobId, byte[]> blobs = new ConcurrentHashMap<>();
    private SegmentCache cache;
    private @Nullable WorkloadManifest manifest;

    @BeforeEach
    void openCache() {
        cache = new SegmentCache(folder.resolve("cache"), (id, max) -> Tables.at(blobs, id));
    }

    private WorkloadManifest manifest() {
        return Objects.requireNonNull(manifest);
    }

    private WorkloadSupervisor start(String script, String settings) throws Exception {
        Sandbox sandbox = TestWorkloads.sandbox();
        Path app = TestWorkloads.write(folder.resolve("app"), script, settings);
        manifest =
                WorkloadPacker.pack(app, WorkloadFolder.open(app).settings(), blob -> blobs.put(BlobId.of(blob), blob));

        return new WorkloadSupervisor(
                        sandbox,
                        cache,
                        manifest().id(),
                        folder,
                        Optional.of(Files.createDirectory(folder.resolve("data"))))
                .start();
    }

    private static String eval(WorkloadSupervisor workload, String expression) throws Exception {
        Patience.await(
                "the start", 20, () -> workload.isReady() || workload.failure().isPresent());
        assertThat(workload.failure()).as("%s", workload.log()).isEmpty();
        return new String(
                workload.request("POST", "/", Map.of(), expression.getBytes(StandardCharsets.UTF_8))
                        .body()
                        .toArray(),
                StandardCharsets.UTF_8);
    }

    private static String failure(WorkloadSupervisor workload) {
        Patience.await("the failure", 20, () -> workload.failure().isPresent());
        assertThat(workload.isReady()).isFalse();
        return workload.failure().orElseThrow();
    }

    @Test
    @Tag("integration")
    void cloud10AWorkloadReachesNoListenerNoHostFileAndWritesOnlyToTmp() throws Exception {
        Path secret = Files.writeString(folder.resolve("beside-the-keystore"), "secret");
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var workload = start(TestWorkloads.EVALUATOR, "")) {
            new Socket(listener.getInetAddress(), listener.getLocalPort()).close();
            assertThat(eval(workload, "socket.create_connection(('127.0.0.1', " + listener.getLocalPort() + "), 5)"))
                    .contains("Connection refused");
            assertThat(eval(workload, "open('" + secret + "').read()")).contains("No such file");
            for (String file : List.of("server.py", "new", "/data/new", "/run/autonet/new")) {
                assertThat(eval(workload, "open('" + file + "', 'w')")).contains("Read-only");
            }
            assertThat(eval(workload, "open('/tmp/scratch', 'w').write('abc')")).isEqualTo("3");
            assertThat(eval(workload, "' '.join(sorted(os.environ))")).isEqualTo("\"HOME LANG PATH PWD\"");
            assertThatThrownBy(() -> eval(workload, "'x' * (5 << 20)")).hasMessageContaining("larger than 4 MiB");
        }
    }

    @Test
    @Tag("integration")
    void cloud11ALazyFileIsFetchedOnlyWhereItIsReadAndNeverDamaged() throws Exception {
        try (var model = new RandomAccessFile(
                Files.createDirectory(folder.resolve("app")).resolve("model").toFile(), "rw")) {
            model.setLength(256 << 20);
            for (int segment = 1; segment <= 12; segment++) {
                model.seek((long) segment << 20);
                model.write(segment);
            }
        }
        try (var workload = start(TestWorkloads.EVALUATOR, ", 'lazy': ['model']")) {
            String read = "sum(read_lazy('model', (5 << 20) + 9, 1 << 20))";
            assertThat(eval(workload, read)).isEqualTo("6");
            assertThat(cache.fetchedBytes()).isBetween(2L << 20, 3L << 20);
            List<String> segments = Tables.at(manifest().lazy(), "model").segments();
            Files.write(folder.resolve("cache").resolve(segments.get(6)), new byte[1 << 20]);
            assertThat(eval(workload, read)).contains("TAMPERED: segment 6 of model in the cache");
            assertThat(eval(workload, read)).isEqualTo("6");
            Tables.at(blobs, BlobId.ofHex(segments.get(9)))[99] ^= 1;
            assertThat(eval(workload, "sum(read_lazy('model', 9 << 20, 1))"))
                    .contains("TAMPERED: segment 9 of model from the network");
            assertThat(eval(workload, "len(read_lazy('model', (256 << 20) - 2, 10))"))
                    .isEqualTo("2");
            assertThat(eval(workload, "read_lazy('server.py', 0, 1)")).contains("path of a lazy file");
        }
    }

    @Test
    @Tag("faults")
    void cloud14AWorkloadThatWaitsForTheNetworkIsNotHung() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("app")).resolve("model"), "7");
        cache = new SegmentCache(folder.resolve("cache"), (id, max) -> {
            byte[] blob = Tables.at(blobs, id);
            return new CompletableFuture<byte[]>()
                    .completeOnTimeout(blob, blob.length == 1 ? 12 : 0, TimeUnit.SECONDS)
                    .join();
        });
        try (var workload = start(
                "import workload\nmodel = workload.read_lazy('model', 0, 1)\n" + TestWorkloads.EVALUATOR,
                ", 'lazy': ['model'], 'timeoutSeconds': 10")) {
            assertThat(eval(workload, "int(model)")).isEqualTo("7");
        }
    }

    @Test
    @Tag("integration")
    void aRestartVerifiesTheArchiveAgain() throws Exception {
        try (var workload = start(TestWorkloads.EVALUATOR, "")) {
            assertThat(eval(workload, "1")).isEqualTo("1");
            Files.writeString(
                    folder.resolve("cache")
                            .resolve(manifest().archive().segments().get(0)),
                    "other code");
            assertThatThrownBy(() -> eval(workload, "os._exit(1)")).isInstanceOf(IOException.class);
            assertThat(failure(workload)).startsWith("TAMPERED: segment 0 of the archive");
        }
    }

    @ParameterizedTest
    @Tag("integration")
    @CsvSource(
            delimiter = '|',
            value = {
                "exit(7)|60|CRASH_LOOP",
                "pass|1|HUNG",
                "held = b'x' * (40 << 20)|60|MEMORY_LIMIT",
                "for _ in range(20): print('x' * (1 << 20))|60|LOG_LIMIT"
            })
    void cloud12AMisbehavingWorkloadIsStopped(String script, int timeout, String code) throws Exception {
        try (var workload =
                start(script + "\nimport time\ntime.sleep(100)", ", 'memoryMiB': 32, 'timeoutSeconds': " + timeout)) {
            assertThat(failure(workload)).startsWith(code);
            assertThat(workload.log().length()).isLessThanOrEqualTo(WorkloadSupervisor.LOG_BYTES);
            Patience.await(
                    "the sandbox's end",
                    5,
                    () -> ProcessHandle.current()
                            .descendants()
                            .noneMatch(process ->
                                    process.info().commandLine().orElse("").contains(folder.toString())));
        }
    }
}
