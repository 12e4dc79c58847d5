package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** deploy/monitoring: when it wakes somebody, and whether the guide says what to do. MembersTest asks a node for its series. */
class MonitoringTest {
    private static final Path FOLDER = Path.of("deploy", "monitoring");

    private static List<String> found(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theGuideExplainsEveryAlertAndNoOther() throws IOException {
        assertThat(found("- alert: (\\w+)", FOLDER.resolve("alerts.yaml")))
                .isNotEmpty()
                .isEqualTo(found("(?m)^\\| (Autonet\\w+) \\|", Path.of("docs", "operate", "monitoring.md")));
    }

    @Test
    void alertsComeWhenTheyShall() throws Exception {
        boolean there = Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));
        assumeTrue(there, "no promtool, a part of Prometheus: the alerts are not tested");
        Process promtool = new ProcessBuilder(
                        "promtool",
                        "test",
                        "rules",
                        FOLDER.resolve("alerts-test.yaml").toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(said).isZero();
    }
}
