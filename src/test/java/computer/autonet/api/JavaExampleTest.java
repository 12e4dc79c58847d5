package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class JavaExampleTest {
    @Test
    void aPlainJvmWithoutEnvironmentTrainsTheReadmesModelSilentlyAndEnds(@TempDir Path folder) throws Exception {
        Path example = Path.of("examples/Penguins.java").toAbsolutePath();
        Path target = Path.of("target").toAbsolutePath();
        Files.copy(
                example.resolveSibling("penguins.csv"),
                Files.createDirectory(folder.resolve("examples")).resolve("penguins.csv"));
        Path output = folder.resolve("output");
        var command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        target + "/autonet.jar" + File.pathSeparator + target + "/lib/*",
                        example.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().clear();

        Process java = command.start();
        try {
            assertThat(java.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            java.destroyForcibly();
        }

        String printed = Files.readString(output);
        assertThat(printed).matches("\\p{XDigit}{64} predicts Adelie\\R");
        assertThat(java.exitValue()).isZero();
        assertThat(Files.readString(Path.of("README.md"))).contains("  " + printed.substring(0, 8) + "\n\nresult ");
        assertThat(Path.of("docs/guides/train.md"))
                .content()
                .contains("java -cp \"target/autonet.jar:target/lib/*\" examples/Penguins.java\n");
        assertThat(Files.readAllLines(example)).hasSizeLessThanOrEqualTo(10);
    }
}
