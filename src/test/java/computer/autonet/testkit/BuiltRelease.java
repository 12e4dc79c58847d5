package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The programs of an earlier release, as {@code src/test/build-release} has built them. Each runs in a process of its own. */
public final class BuiltRelease {
    private static final long SECONDS = 90;

    private final Path home;

    private BuiltRelease(Path home) {
        this.home = home;
    }

    /** Skips the test unless the release is built. The commit has eight digits. */
    public static BuiltRelease assume(String commit) {
        Path home = Path.of(System.getProperty("user.home"), ".cache", "autonet", "releases", commit);
        assumeTrue(
                Files.exists(home.resolve("built")),
                "release " + commit + " is not built; run src/test/build-release " + commit);
        return new BuiltRelease(home);
    }

    /** Starts a command through the release's launcher, with the compiler and heap of {@link Forked}. */
    public Forked start(Path output, String... arguments) throws IOException {
        ProcessBuilder builder = command(home.resolve("autonet"), arguments);
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"), "AUTONET_TIER", "1", "AUTONET_HEAP", "512m"));
        return Forked.of(builder, output);
    }

    /** Runs a command to its end, which must be a success. */
    public void run(Path output, String... arguments) throws IOException, InterruptedException {
        try (Forked command = start(output, arguments)) {
            assertThat(command.status(SECONDS)).as(command.text()).isZero();
        }
    }

    /** Starts a Python script that imports the release's SDK. */
    public Forked python(Path output, String... arguments) throws IOException {
        ProcessBuilder builder = command(home.resolve("python/bin/python"), arguments);
        builder.environment().remove("PYTHONPATH");
        return Forked.of(builder, output);
    }

    private static ProcessBuilder command(Path program, String... arguments) {
        return new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
    }
}
