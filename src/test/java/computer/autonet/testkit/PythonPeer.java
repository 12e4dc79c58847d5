package computer.autonet.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs scripts in a Python that has the packages of src/test/python/requirements.txt. */
public final class PythonPeer {
    private PythonPeer() {}

    /** The interpreter; skips the test if there is none. */
    public static Path interpreter() {
        String configured = System.getenv("AUTONET_PYTHON");
        if (configured != null) {
            return Path.of(configured);
        }
        Path python = Path.of(System.getProperty("user.home"), ".cache/autonet/models-python/bin/python");
        assumeTrue(Files.isExecutable(python), "no Python peer: set it up as src/test/python/requirements.txt says");
        return python;
    }

    /** Returns the script's standard output, and fails the test if the script fails. */
    public static String run(Path script, String... arguments) throws IOException, InterruptedException {
        return Subprocess.output(
                Stream.concat(Stream.of(interpreter().toString(), script.toString()), Stream.of(arguments))
                        .toList());
    }
}
