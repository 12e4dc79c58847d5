package computer.autonet.cli.train;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs sdk/python/tests/test_training.py with the package that src/test/install-sdks has installed. */
final class PythonSdk {
    private static final Path INSTALLED = Path.of(
            System.getenv().getOrDefault("AUTONET_SDKS", System.getProperty("user.home") + "/.cache/autonet/sdks"));

    private PythonSdk() {}

    /** Skips the test if the SDKs were never installed, and otherwise brings them up to date. */
    static void require() throws IOException, InterruptedException {
        assumeTrue(Files.isDirectory(INSTALLED), "left out: the SDKs are not installed; run src/test/install-sdks");
        Subprocess.output(List.of("src/test/install-sdks"));
    }

    /** @param variables of the environment, as NAME=VALUE */
    static void test(String testClass, Path program, String... variables) throws IOException, InterruptedException {
        Subprocess.output(Stream.of(
                        List.of("env", "-u", "PYTHONPATH", "AUTONET_PROGRAM=" + program, "PYTHONDONTWRITEBYTECODE=1"),
                        List.of(variables),
                        List.of(INSTALLED + "/python/bin/python", "sdk/python/tests/test_training.py", testClass))
                .flatMap(List::stream)
                .toList());
    }
}
