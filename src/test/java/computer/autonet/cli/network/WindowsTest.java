package computer.autonet.cli.network;

import static computer.autonet.cli.network.ServedNetwork.ok;
import static computer.autonet.cli.network.ServedNetwork.words;
import static computer.autonet.testkit.Wine.SECONDS;
import static computer.autonet.testkit.Wine.finish;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.PortabilityProbe;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.Wine;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Installs the Windows wheels under Wine, and uses them alone and with a Linux network. */
@Tag("windows")
@Timeout(1800)
class WindowsTest {
    private static Wine wine;
    private static Path environment;

    private Path onWindows;
    private Path onLinux;
    private int started;

    @BeforeAll
    @Timeout(1800)
    static void installTheWheels(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        wine = new Wine(folder.resolve("wine"));
        environment = folder.resolve("my environment");
        Path wheels = folder.resolve("wheels");
        Subprocess.output(
                List.of(words("deploy/release", "--wheels", wheels, "--jdk", Wine.TOOLS.resolve("Library/lib/jvm"))));
        finish(
                wine.start(
                        folder,
                        Map.of(),
                        Wine.path(Wine.TOOLS.resolve("python.exe")),
                        "-m",
                        "venv",
                        "--without-pip",
                        "--system-site-packages",
                        Wine.path(environment)),
                0);
        finish(
                wine.start(
                        wheels,
                        Map.of(),
                        words(
                                installed("Scripts/python.exe"),
                                "-m",
                                "pip",
                                "install",
                                "--no-index",
                                "--no-deps",
                                names(wheels))),
                0);
    }

    @AfterAll
    static void stopWine() throws Exception {
        if (wine != null) {
            wine.close();
        }
    }

    @BeforeEach
    void copyTheData(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        onWindows = folder.resolve("on windows");
        onLinux = folder.resolve("linux");
        for (Path each : List.of(onWindows, onLinux)) {
            Files.copy(
                    Path.of("examples/penguins.csv"),
                    Files.createDirectory(each).resolve("penguins.csv"));
        }
    }

    private static String installed(String file) {
        return Wine.path(environment.resolve(file));
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private Forked windows(Object... arguments) throws IOException {
        var folders = Map.of(
                "XDG_CACHE_HOME",
                Wine.path(onWindows.resolve("cache")),
                "AUTONET_PROFILES",
                Wine.path(onWindows.resolve("profiles")));
        return wine.start(onWindows, folders, words(installed("Scripts/autonet.exe"), List.of(arguments)));
    }

    private Forked linux(Object... arguments) throws IOException {
        var builder = new ProcessBuilder(words(Path.of("autonet").toAbsolutePath(), List.of(arguments)));
        builder.environment().put("AUTONET_PROFILES", profiles().toString());
        return Forked.of(builder.directory(onLinux.toFile()), onLinux.resolve("output-" + started++ + ".txt"));
    }

    private Path profiles() {
        return onLinux.resolve("profiles");
    }

    private void assertSameFiles(String model, List<String> files) {
        assertThat(files).isNotEmpty().allSatisfy(file -> {
            Path windows = onWindows.resolve(model).resolve(file);
            Path linux = onLinux.resolve(model).resolve(file);
            if (file.equals("README.md") || file.equals("training.intoto.json")) {
                assertThat(withoutPay(windows)).isEqualTo(withoutPay(linux));
            } else {
                assertThat(windows).hasSameBinaryContentAs(linux);
            }
        });
    }

    /**
     * The order of messages, which a restart can change, decides which coordinator is drawn and paid for a check. The record also has two
     * digests of the card, which lists that pay.
     */
    private static String withoutPay(Path file) throws IOException {
        return Files.readString(file)
                .replaceAll("[0-9.]+ ATN", "PAY")
                .replaceAll("(?s)(\"README.md\"|\"cardBody\").*?[0-9a-f]{64}", "$1");
    }

    @Test
    void aKilledTrainingResumesToTheReadmesModelAndPredictsAsOnLinux() throws Exception {
        var train = List.of("train", "penguins.csv", "--label", "species", "--model", "auto", "--out", "model");
        try (Forked first = windows(train)) {
            first.await("    1 ", SECONDS);
            wine.crash();
        }
        assertThat(onWindows.resolve("model")).doesNotExist();

        assertThat(finish(windows(train), 0)).contains("resuming").containsPattern("saved +model dfbe7dc8");
        finish(linux(train), 0);
        var predict = List.of("predict", "model", "penguins.csv", "--out", "model/predictions.csv");
        Files.writeString(onWindows.resolve("model/predictions.csv"), "to be replaced");
        finish(windows(predict), 0);
        finish(linux(predict), 0);

        assertSameFiles("model", names(onLinux.resolve("model")));
    }

    @Test
    void pythonTrainsFromAFrameAndTheModelAnswersOverHttpAndMcp() throws Exception {
        String script = Wine.path(Path.of("src/test/windows/test_python.py"));
        Forked reference = linux("train", "penguins.csv", "--label=species", "--model=trees", "--rounds=1");
        finish(reference, 0);
        var hash = Map.of("HASH_ON_LINUX", reference.await("saved", 1).split(" ", -1)[1]);

        assertThat(finish(wine.start(onWindows, hash, installed("Scripts/python.exe"), script), 0))
                .contains("Ran 3 tests");
    }

    /** Windows sorts these classes and files differently. */
    @Test
    void anArchiveOfImagesGivesTheSameModelFolderAsOnLinux() throws Exception {
        try (var zip = new ZipOutputStream(Files.newOutputStream(onLinux.resolve("photos.zip")))) {
            for (int i = 0; i < 48; i++) {
                var image = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
                image.setRGB(i % 8, i / 8, 0xff8040);
                String label = List.of("cat", "cat2", "Dog", "żubr").get(i % 4);
                zip.putNextEntry(new ZipEntry(label + "/" + "aB_".charAt(i % 3) + i + ".png"));
                ImageIO.write(image, "png", zip);
            }
        }
        Files.copy(onLinux.resolve("photos.zip"), onWindows.resolve("photos.zip"));
        var train = List.of("train", "./photos.zip", "--rounds=1", "--steps=2", "--out=models/photos");

        finish(windows(train), 0);
        finish(linux(train), 0);

        assertSameFiles("models/photos", names(onLinux.resolve("models/photos")));
    }

    @Test
    void aNetworkThatWasCreatedOnWindowsStartsOnLinux() throws Exception {
        finish(windows("network", "create", "--host=localhost", "--nodes=a", "--out=net"), 0);
        Files.move(onWindows.resolve("net"), onLinux.resolve("net"));

        try (Forked node =
                linux("node", "--config=net/a.node.conf", "--gateway-port=0", "--operator-port=-1", "--http-port=0")) {
            node.await("joined", SECONDS);
        }
    }

    /** Without C2, only the native kernels have vectors. */
    @Test
    void theNativeKernelsGiveEveryFamilysRecordedHash() throws Exception {
        String home = installed("Lib/site-packages/autonet_runtime");
        String classes = Stream.of(System.getProperty("java.class.path").split(":", -1))
                .map(entry -> Wine.path(Path.of(entry)))
                .collect(Collectors.joining(";", home + "\\lib\\autonet.jar;", ""));
        var variables = Map.of("AUTONET_KERNELS", "native", "CLASSPATH", classes);

        Forked probe = wine.start(
                Path.of("."),
                variables,
                home + "\\jre\\bin\\java.exe",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                PortabilityProbe.class.getName());

        assertThat(finish(probe, 0)).endsWith("256 bits\n" + PortabilityProbe.HASHES.repeat(2));
    }

    @Test
    void commandsThatNeedLinuxSaySoBeforeTheyWriteAnything() throws Exception {
        for (String command : List.of(
                "demo",
                "demo --cloud",
                "chain",
                "cassandra",
                "node",
                "spore grow a.spore --out=grown",
                "provider run --config=a.conf --as=a")) {
            assertThat(finish(windows(List.of(command.split(" ", -1))), 2)).contains("LINUX_REQUIRED: ");
        }
        // A job that writes a class archive would have created the cache.
        assertThat(names(onWindows)).containsExactly("penguins.csv");
    }

    @Test
    void anInvitedUserSolvesARoundThatLinuxChecksAndJoinsAFederation() throws Exception {
        Path net = onLinux.resolve("net");
        String owner = ok(profiles(), "network", "create", "--out", net, "--nodes=a")
                .get("owner")
                .asText();
        // The node has no solver, so the two workers check each other.
        List<String> jobs = Stream.of("aggregator", "coordinator-1", "coordinator-2", "coordinator-3")
                .map(key -> "--work={ role = " + key.replaceAll("-.", "") + ", identity = " + key + " }")
                .toList();
        try (Forked node = linux(
                "node",
                "--config=net/a.node.conf",
                "--gateway-port=0",
                "--operator-port=-1",
                "--gateway-tls=net/a.tls",
                "--sponsors",
                owner,
                jobs)) {
            node.await("joined", SECONDS);
            ok(
                    profiles(),
                    List.of("network", "profile", "save", "owner", "--use", "--as=owner"),
                    List.of(
                            "--gateway",
                            node.await("gateway", 1).split(" ", -1)[0],
                            "--ca",
                            net.resolve("a.tls/ca.crt")),
                    List.of("--keystore", net.resolve("owner.p12"), "--password-file", net.resolve("owner.password")));
            ok(profiles(), "network", "invite", "--grant=600", "--out", onWindows.resolve("bob.invite"));
            ok(profiles(), "network", "invite", "--grant=600", "--out", onLinux.resolve("ann.invite"));
            String ann = ok(profiles(), "network", "join", onLinux.resolve("ann.invite"))
                    .get("address")
                    .asText();
            Forked join = windows("network", "join", "bob.invite");
            finish(join, 0);
            String bob = join.await("address", 1);

            String project = solveARound(bob);
            try (Forked server = windows("serve", "--project", project, "--port=0")) {
                server.await("listening", SECONDS);
            } finally {
                wine.crash();
            }
            federate(ann, bob);
        }
    }

    /** Returns the id of the project. */
    private String solveARound(String windowsAddress) throws Exception {
        try (Forked solver = windows("worker", "--auto");
                Forked checker = linux("worker", "--auto", "--profile=ann")) {
            solver.await("auto", SECONDS);
            checker.await("auto", SECONDS);
            Forked owner = linux(
                    List.of("train", "penguins.csv", "--label=species", "--rounds=1", "--steps=20", "--solvers=2"),
                    List.of("--profile=owner", "--publish-data", "--budget=10", "--phase-seconds=300"));
            finish(owner, 0);

            checker.awaitWords("checked the update of " + windowsAddress.substring(0, 8) + ": it replays", SECONDS);
            solver.await("earned", SECONDS);
            return owner.await("project ", 1);
        } finally {
            wine.crash();
        }
    }

    private void federate(String... members) throws Exception {
        String study = """
                name=penguins-5d41a8c09be2f7316c88
                members=%s
                label=species
                classes=[Adelie, Chinstrap, Gentoo]
                rounds=2
                epsilon=none
                partner-sees-update=true
                """.formatted(List.of(members));
        Files.writeString(onLinux.resolve("study.conf"), study);
        Files.writeString(onWindows.resolve("study.conf"), study.replace("\n", "\r\n"));
        var train = List.of("train", "penguins.csv", "--federation=study.conf", "--out=joint");
        try (Forked ann = linux(train, "--profile=ann")) {
            finish(windows(train, "--profile=bob"), 0);
            finish(ann, 0);
        }
        assertSameFiles("joint", List.of("config.json", "model.safetensors", "model.onnx"));
    }
}
