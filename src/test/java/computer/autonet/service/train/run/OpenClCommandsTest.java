package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.OpenClDriver;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on real drivers. They start through the launcher, which must protect the JVM by itself. */
@Tag("devices")
class OpenClCommandsTest {
    private static final long SECONDS = 600;
    private static final int NARROW = 48;
    private static final int WIDE = 16_384;
    /** Leaves out the plain exception class, which the JVM loads to verify a catch clause. */
    private static final Pattern OPENCL_CODE =
            Pattern.compile("ml[.]device[.](?!DeviceException)\\w+|libOpenCL|libcuda[.]so|libjsig");

    @TempDir
    Path folder;

    private Forked start(Map<String, String> driver, Object... words) throws IOException {
        var builder = new ProcessBuilder(TrainRuns.words("./autonet", List.of(words)));
        builder.environment().putAll(driver);
        builder.environment().remove("LD_PRELOAD");
        return Forked.of(builder, Files.createTempFile(folder, "output", ".txt"));
    }

    private String run(int status, Map<String, String> driver, Object... words) throws Exception {
        try (Forked command = start(driver, words)) {
            assertThat(command.status(SECONDS)).as(command.text()).isEqualTo(status);
            return command.text();
        }
    }

    private static JsonNode json(String output) throws IOException {
        return JsonMappers.JSON.readTree(output.substring(output.indexOf("{\"")));
    }

    private Map<String, String> noDriver() throws IOException {
        return Map.of(
                "OCL_ICD_VENDORS",
                Files.createDirectories(folder.resolve("no-vendors")).toString());
    }

    private List<Object> job(int width) throws IOException {
        return List.of(
                DeviceProject.corpus(folder),
                "--model",
                TinyLlama.write(folder.resolve("base-" + width), 32, width),
                "--rounds=2",
                "--steps=4",
                "--batch=1",
                "--max-tokens=16");
    }

    @Test
    void deviceCheckGivesAVerdictForEachDriver() throws Exception {
        JsonNode device = json(run(0, OpenClDriver.POCL.environment(), "device", "check", "--json"))
                .at("/devices/0");

        assertThat(device.get("verdict").asText()).isEqualTo("exact");
        assertThat(device.get("driver").asText()).isNotBlank();
        assertThat(device.findValuesAsText("differences")).containsOnly("0");
        assertThat(device.get("deviceGflops").asDouble()).isPositive();
        assertThat(device.get("cpuCoreGflops").asDouble()).isPositive();
        assertThat(List.of("rowsPerSecond", "tokensPerSecond", "hourlyPay"))
                .allMatch(figure -> device.get(figure).asDouble() > 0);
        assertThat(run(1, OpenClDriver.RUSTICL.environment(), "device", "check"))
                .contains("inexact", "differs in");
        assertThat(run(2, noDriver(), "device", "check")).contains("ENGINE_UNAVAILABLE", "driver");
    }

    /** DEVICE-01 */
    @Test
    void onlyACommandThatAsksForADeviceLoadsOpenClClassesOrLibraries() throws Exception {
        assertThat(loadedOfOpenCl(2, "device", "check")).contains("ml.device.OpenClApi", "libOpenCL");
        assertThat(loadedOfOpenCl(0, List.of(new TrainRuns(folder).command("cpu", job(NARROW)))))
                .isEmpty();
        try (Forked node = node()) {
            List<Object> worker = new ArrayList<>(worker(node, fund(node, NARROW)));
            worker.remove("--engine=opencl");
            assertThat(loadedOfOpenCl(0, worker)).isEmpty();
        }
    }

    /** Runs a command, and searches the logs of the JVM's class loader and of the dynamic linker. */
    private List<String> loadedOfOpenCl(int status, Object... words) throws Exception {
        Path logs = Files.createTempDirectory(folder, "loaded");
        Map<String, String> logging = new HashMap<>(noDriver());
        logging.put("_JAVA_OPTIONS", "-Xlog:class+load:file=" + logs.resolve("classes-%p"));
        logging.put("LD_DEBUG", "files");
        logging.put("LD_DEBUG_OUTPUT", logs.resolve("libraries").toString());
        run(status, logging, words);
        List<String> loaded = new ArrayList<>();
        try (var files = Files.newDirectoryStream(logs)) {
            for (Path log : files) {
                OPENCL_CODE.matcher(Files.readString(log)).results().forEach(match -> loaded.add(match.group()));
            }
        }
        return loaded;
    }

    @Test
    void trainWritesTheSameModelOnBothEngines() throws Exception {
        var runs = new TrainRuns(folder);
        String output = run(
                0, OpenClDriver.POCL.environment(), List.of(runs.command("device", job(NARROW), "--engine", "gpu")));
        runs.train("cpu", job(NARROW));

        assertThat(output).contains("experimental", "run on the CPU").doesNotContain("disabled", "this llama model");
        assertThat(ModelFolder.read(folder.resolve("device")).id())
                .isEqualTo(ModelFolder.read(folder.resolve("cpu")).id());
    }

    /** Python's program outlives a call, so the launcher must know the engine when it starts. */
    @Test
    void pythonTrainsGeneratesAndPredictsAsOnTheCpu() throws Exception {
        String script = """
                import sys
                import autonet

                corpus, base, prompts, out = sys.argv[1:]

                def results(engine):
                    model = autonet.train(corpus, model=base, rounds=1, steps=2, batch=1, max_tokens=16, out=out + engine, engine=engine)
                    options = {"chat": False, "max_tokens": 4, "engine": engine}
                    rows = autonet.predict(prompts, model=base, no_cache=True, **options)["predictions"]
                    return model.hash, model.generate("Once", **options), rows

                expected = results("cpu")
                assert results("gpu") == expected
                print("equal")
                """;
        var python = new ProcessBuilder(TrainRuns.words(
                "python3",
                "-B",
                "-c",
                script,
                DeviceProject.corpus(folder),
                TinyLlama.write(folder.resolve("base"), 32, NARROW),
                Files.writeString(folder.resolve("prompts.txt"), "Once upon a time\nHi\n"),
                folder.resolve("model-")));
        python.environment().putAll(OpenClDriver.POCL.environment());
        python.environment().putAll(Map.of("PYTHONPATH", "sdk/python/src", "AUTONET_PROGRAM", "./autonet"));
        python.environment().remove("LD_PRELOAD");
        try (Forked child = Forked.of(python, folder.resolve("output"))) {
            assertThat(child.status(SECONDS)).as(child.text()).isZero();
            assertThat(child.text()).contains("is exact", "equal").doesNotContain("disabled");
        }
    }

    @Test
    void aWorkerStakesOnlyWithAnExactDeviceAndThenEarnsBesideJavaSolvers() throws Exception {
        Map<String, String> inexact = OpenClDriver.RUSTICL.environment();
        try (Forked node = node()) {
            String project = fund(node, NARROW);
            List<Object> worker = worker(node, project);

            assertThat(run(2, noDriver(), worker))
                    .contains("ENGINE_UNAVAILABLE")
                    .doesNotContain("stake");
            assertThat(run(2, inexact, worker)).contains("NOT_REPRODUCIBLE").doesNotContain("stake");
            assertThat(run(0, OpenClDriver.POCL.environment(), worker))
                    .contains("stake", "worked in 2 rounds", "charged 0 ATN")
                    .doesNotContain("disabled");
            assertThat(new TrainRuns(folder)
                            .train("model", "--resume", project, gateway(node))
                            .get("rounds")
                            .findValuesAsText("accepted"))
                    .containsExactly("4", "4");
        }
    }

    @Test
    void aModelThatExceedsTheDeviceIsRefusedBeforeTheStake() throws Exception {
        Map<String, String> small = new HashMap<>(OpenClDriver.INTEL.environment());
        small.put("CL_CONFIG_CPU_FORCE_GLOBAL_MEM_SIZE", "64MB");
        try (Forked node = node();
                Forked worker = start(small, worker(node, fund(node, WIDE)))) {
            worker.awaitWords("MiB of device memory", SECONDS);

            assertThat(worker.text())
                    .contains("ENGINE_UNAVAILABLE: the model needs")
                    .doesNotContain("locks", "staked");
        }
    }

    private Path network() {
        return folder.resolve("net");
    }

    private Forked node() throws IOException {
        Printed.by(TrainRuns.words("network", "create", "--out", network(), "--nodes", "a,b"));
        return Forked.start(
                folder.resolve("node.txt"),
                List.of(),
                TrainRuns.words(
                        "node",
                        "--auto",
                        "--config",
                        network().resolve("a.node.conf"),
                        "--gateway-port=0",
                        "--operator-port=-1"));
    }

    private static String gateway(Forked node) throws Exception {
        node.await("joined", SECONDS);
        return "--gateway=" + node.await("gateway", 1);
    }

    private List<Object> worker(Forked node, String project) throws Exception {
        return List.of(
                "worker",
                "--engine=opencl",
                "--project=" + project,
                gateway(node),
                "--work-dir=" + folder.resolve("work"),
                TrainRuns.identity(network(), "b", "solver-1"));
    }

    /** The node has three solvers, so the project waits for the worker. */
    private String fund(Forked node, int width) throws Exception {
        return new TrainRuns(folder)
                .train(
                        "model",
                        job(width),
                        gateway(node),
                        TrainRuns.identity(network(), "owner", "owner"),
                        "--solvers=4",
                        "--budget=100",
                        "--phase-seconds=600",
                        "--publish-data",
                        "--publish-model",
                        "--detach",
                        "--wait-for-workers")
                .get("project")
                .asText();
    }
}
