package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.GuidePage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/guides/validate.md. */
@Tag("faults")
@Tag("alone")
@Timeout(900)
class ValidatorGuideTest {
    @Test
    void aStrangerGoesFromAnInvitationToItsFirstPay(@TempDir Path home) throws Exception {
        var page = new GuidePage(Files.readString(Path.of("docs/guides/validate.md")));
        try (var terminal = new GuideTerminal(home, List.of(), List.of())) {
            terminal.copyExamples();
            terminal.type(page.commands());
            terminal.type(page.commands());
            assertThat(terminal.type(page.commands())).containsPattern("staked +500");
            terminal.type(page.commands());

            String show = page.commands();
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(GuideTerminal.SECONDS);
            String account = terminal.type(show);
            while (!account.contains("Validator") && System.nanoTime() < end) {
                account = terminal.type(show);
            }
            page.assertShows(account);
            assertThat(Double.parseDouble(
                            GuidesTest.found("(?m)^total +([\\d.]+)", account).get(0)))
                    .isGreaterThan(600);

            assertThat(terminal.stopService()).doesNotContainPattern("(?m)^charged ");
            terminal.type(page.commands());
            terminal.stopService();
            page.assertFinished();
        }
    }
}
