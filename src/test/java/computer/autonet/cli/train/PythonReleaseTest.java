package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import computer.autonet.port.keys.Keys;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Trains from Python outside the checkout, with the program of the release archive. */
@Tag("models")
@Tag("alone")
@Timeout(1_200)
class PythonReleaseTest {
    private static final Path CHECKOUT = Path.of("").toAbsolutePath();

    @TempDir
    static Path release;

    @TempDir
    Path folder;

    @BeforeAll
    static void unpackTheRelease() throws Exception {
        PythonSdk.require();
        Path archive = Path.of(Subprocess.output(List.of("deploy/release")).strip());
        try {
            Subprocess.output(List.of("tar", "-xzf", archive + "", "-C", release + "", "--strip-components=1"));
        } finally {
            Files.delete(archive);
            Files.delete(Path.of(archive + ".sha256"));
        }
    }

    /** Runs a command in the test's folder, with the release on PATH. */
    private String run(Object... command) throws IOException, InterruptedException {
        String path = "PATH=" + release + ":" + System.getenv("PATH");
        return Subprocess.output(List.of(TrainRuns.words(
                        "env", "-C", folder, "-u", "PYTHONPATH", "-u", "AUTONET_PROGRAM", path, List.of(command))))
                .strip();
    }

    /** Installs into a new environment, and returns the hash of the model that it trains. */
    private String trainWith(String environment, String requirement, String... arguments) throws Exception {
        run("python3", "-m", "venv", environment);
        run(environment + "/bin/pip", "install", "-q", "--no-compile", requirement);
        Path work = Files.createDirectory(folder.resolve(environment + "-work"));
        Files.copy(Path.of(TrainRuns.PENGUINS), work.resolve("penguins.csv"));
        Files.copy(Path.of("sdk/python/tests/check_install.py"), work.resolve("check.py"));
        Path python = folder.resolve(environment + "/bin/python");
        return run("env", "-C", work, python, "check.py", "penguins.csv", List.of(arguments));
    }

    /** The git URL installs the last commit. */
    @Test
    void theWheelWithAFrameAndTheGitUrlWithItsCsvTrainTheSameModel() throws Exception {
        run("python3", "-m", "pip", "wheel", "-q", "--no-deps", "-w", "wheels", CHECKOUT.resolve("sdk/python"));
        Path wheel;
        try (Stream<Path> wheels = Files.list(folder.resolve("wheels"))) {
            wheel = wheels.findFirst().orElseThrow();
        }

        assertThat(trainWith("wheel", wheel + "[pandas]", "frame"))
                .matches("\\p{XDigit}{64}")
                .isEqualTo(trainWith("git", "git+file://" + CHECKOUT + "#subdirectory=sdk/python"));
    }

    /** Two classes run at a time, because a small training uses little more than one core. */
    @Test
    void pythonTrainsLocally() throws InterruptedException {
        List<Callable<String>> classes = Stream.of(
                        "Conformance", "Estimators", "Local", "Interruption", "Lifetime", "Notebook")
                .<Callable<String>>map(name -> () -> {
                    PythonSdk.test(name, release.resolve("autonet"));
                    return name;
                })
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            assertAll(threads.invokeAll(classes).stream().<Executable>map(result -> result::get));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void pythonTrainsOnImagesAndChats() throws Exception {
        PythonSdk.test(
                "OtherModels", release.resolve("autonet"), "LANGUAGE_MODEL=" + TinyLlama.write(folder.resolve("base")));
    }

    @Test
    void pythonTrainsOnANetworkAndInAFederation() throws Exception {
        Path network = folder.resolve("net");
        Printed.by(TrainRuns.words("network", "create", "--out", network, "--nodes", "a,b"));
        Keys members = NodeKeystore.existing(network.resolve("b.p12"), network.resolve("b.password"));
        String[] start = TrainRuns.words(
                "node", "--config", network.resolve("a.node.conf"), "--gateway-port=0", "--operator-port=-1", "--auto");
        try (Forked node = Forked.start(folder.resolve("node.txt"), List.of(), start)) {
            node.await("joined", 90);
            String gateway = node.await("gateway", 1);
            String profiles = "AUTONET_PROFILES=" + folder.resolve("profiles");
            run(
                    profiles,
                    List.of("autonet", "network", "profile", "save", "owner", "--gateway", gateway),
                    TrainRuns.identity(network, "owner", "owner"));

            PythonSdk.test(
                    "Network",
                    release.resolve("autonet"),
                    profiles,
                    "NETWORK=" + network,
                    "GATEWAY=" + gateway,
                    "MEMBERS="
                            + Stream.of("solver-1", "solver-2")
                                    .map(name -> members.signer(name).identity())
                                    .toList());
        }
    }
}
