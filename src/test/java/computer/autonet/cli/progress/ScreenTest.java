package computer.autonet.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.api.Progress;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a demo draws on a terminal. */
class ScreenTest {
    private static final int COLUMNS = 60;

    @Test
    void aStatusIsCutToOneRowOfTheTerminalAndLeavesNothingBehind() {
        var drawn = new ByteArrayOutputStream();
        var screen = new Screen(new PrintStream(drawn, true, StandardCharsets.UTF_8), true, () -> {}, COLUMNS);
        screen.status("round 3: %s", "three solvers train on their own data, ".repeat(3));
        screen.line("a line that stays");
        screen.status("short");
        screen.endStatus();
        String[] rows = drawn.toString(StandardCharsets.UTF_8)
                .replaceAll("\u001b\\[[02]m", "")
                .split("\r\u001b\\[2K|\n", -1);
        assertThat(rows).hasSize(5);
        assertThat(rows[0]).startsWith("  0 s  round 3: three solvers").hasSize(COLUMNS - 1);
        assertThat(rows[1]).isEqualTo("a line that stays");
        assertThat(rows[2]).isEqualTo(rows[0]);
        assertThat(rows[3]).isEqualTo("  0 s  short");
        assertThat(rows[4]).isEmpty();
    }

    @Test
    void withoutATerminalALongWaitIsExplainedEveryTenSeconds() {
        var log = new ByteArrayOutputStream();
        var piped =
                new Screen(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8), false, () -> {});
        piped.status("waiting for %d solvers", 2);
        for (int second = 0; second < 25; second++) {
            piped.tick(new PrintStream(log, true, StandardCharsets.UTF_8));
        }
        assertThat(log.toString(StandardCharsets.UTF_8).lines())
                .containsExactly("... waiting for 2 solvers", "... waiting for 2 solvers");
    }

    @Test
    void cli09ValuesCannotControlTheTerminal() {
        var drawn = new ByteArrayOutputStream();
        var screen = new Screen(new PrintStream(drawn, true, StandardCharsets.UTF_8), true, () -> {}, COLUMNS);
        screen.line("%s", "a\033[2J\nforged");
        screen.detail("%s", "b\033[2J");
        screen.status("%s", "c\033[2J");
        assertThat(drawn.toString(StandardCharsets.UTF_8))
                .contains("[2J\\nforged")
                .doesNotContain("\033[2J");
    }

    @Test
    void cli20AProgramGetsLinesWarningsAndTheActivityAsJson() {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var unread = new AtomicInteger();
        Screen screen = Screen.json(out, unread::incrementAndGet);
        screen.note("label      \"warning: no\"");
        screen.show(new Progress.Warning("training diverged", "warning    training diverged"));
        screen.show(new Progress.Warning("a column leaks", "warning: a column leaks"));
        screen.status("round %d", 2);
        screen.tick(out);
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "{\"type\":\"line\",\"text\":\"label      \\\"warning: no\\\"\"}",
                        "{\"type\":\"warning\",\"text\":\"training diverged\"}",
                        "{\"type\":\"warning\",\"text\":\"a column leaks\"}",
                        "{\"type\":\"status\",\"text\":\"round 2\"}");
        assertThat(unread).hasValue(0);

        out.close();
        screen.endStatus();
        screen.tick(out);
        screen.tick(out);
        assertThat(unread).hasValue(1);
    }
}
