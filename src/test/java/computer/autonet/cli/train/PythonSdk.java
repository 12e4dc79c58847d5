package computer.autonet.cli.train;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.app.Main;
import computer.autonet.terminal.Program;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Runs the tests in sdk/python/tests with the package that src/test/install-sdks has installed. */
final class PythonSdk {
    private static final Path INSTALLED = Path.of(
            System.getenv().getOrDefault("AUTONET_SDKS", System.getProperty("user.home") + "/.cache/autonet/sdks"));

    private PythonSdk() {}

    /** Skips the test if the SDKs were never installed, and otherwise brings them up to date. */
    static void require() throws IOException, InterruptedException {
        assumeTrue(Files.isDirectory(INSTALLED), "left out: the SDKs are not installed; run src/test/install-sdks");
        Subprocess.output(List.of("src/test/install-sdks"));
    }

    /** A launcher of this build's classes. */
    static Path launcher(Path folder) throws IOException {
        Path launcher = Files.writeString(folder.resolve("autonet"), """
                #!/bin/sh
                exec %s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback.xml -cp %s %s "$@"
                """.formatted(
                        Program.word(System.getProperty("java.home") + "/bin/java"),
                        Program.word(System.getProperty("java.class.path")),
                        Main.class.getName()));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return launcher;
    }

    /** @param variables of the environment, as NAME=VALUE */
    static void test(String testClass, Path program, String... variables) throws IOException, InterruptedException {
        testFile("test_training.py", testClass, program, variables);
    }

    static void testFile(String name, String testClass, Path program, String... variables)
            throws IOException, InterruptedException {
        Subprocess.output(Stream.of(
                        List.of("env", "-u", "PYTHONPATH", "AUTONET_PROGRAM=" + program, "PYTHONDONTWRITEBYTECODE=1"),
                        List.of(variables),
                        List.of(INSTALLED + "/python/bin/python", "sdk/python/tests/" + name, testClass))
                .flatMap(List::stream)
                .toList());
    }
}
