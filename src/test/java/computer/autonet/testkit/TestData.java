package computer.autonet.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the data sets, reference vectors and recordings that are kept outside the repository (CONTRIBUTING.md). */
public final class TestData {
    private static final String SETTING = "AUTONET_TEST_DATA";

    private TestData() {}

    /** Returns a file such as {@code vectors/rfc6962.json}, or skips the calling test if it is missing. */
    public static Path require(String name) {
        String folder = System.getenv().getOrDefault(SETTING, "");
        Path file = Path.of(folder.isEmpty() ? "../shared" : folder, name);
        assumeTrue(Files.exists(file), file + " is missing; set " + SETTING + " (see CONTRIBUTING.md)");
        return file;
    }
}
