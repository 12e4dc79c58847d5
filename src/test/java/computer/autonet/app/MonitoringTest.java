package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Promtool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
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
        Promtool.assertPasses(FOLDER.resolve("alerts-test.yaml"));
    }
}
