package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.task.VoidReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TroubleshootingGuideTest {
    @ParameterizedTest
    @EnumSource(VoidReason.class)
    void everyReasonForAVoidAttemptHasACauseAndARemedy(VoidReason reason) throws IOException {
        assertThat(Files.readAllLines(Path.of("docs", "trouble.md")))
                .as("add a row for %s under \"Void attempts\" in docs/trouble.md", reason)
                .anyMatch(line -> line.matches("\\| `" + reason + "` \\| [^|]+ \\| [^|]+ \\|"));
    }
}
