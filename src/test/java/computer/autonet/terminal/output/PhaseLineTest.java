package computer.autonet.terminal.output;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.Activity;
import computer.autonet.testkit.Subprocess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhaseLineTest {
    private final StringWriter err = new StringWriter();
    private long seconds;

    @Test
    void cli23ALogGetsALineEveryTenSeconds() {
        var line = new PhaseLine(new PrintWriter(err), false, () -> seconds * 1_000_000_000);
        for (; seconds < 30; seconds++) {
            line.accept(Activity.of("at " + seconds));
        }
        line.accept(Activity.NONE);
        assertThat(err.toString().lines()).containsExactly("... at 10", "... at 20");
    }

    /** Prints a status as a command would after a long phase. */
    static final class LongCommand {
        private LongCommand() {}

        public static void main(String[] arguments) {
            var text = new StringWriter();
            var nanos = new AtomicLong();
            new PhaseLine(new PrintWriter(text), () -> nanos.addAndGet(10_000_000_000L)).accept(Activity.of("reading"));
            System.out.print(text);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', ... reading", "quiet, ''", "json, ''"})
    void cli23AScriptCanTurnTheLinesOff(String setting, String expected) throws Exception {
        assertThat(Subprocess.output(List.of(
                                "env",
                                "AUTONET_PROGRESS=" + setting,
                                System.getProperty("java.home") + "/bin/java",
                                "-cp",
                                System.getProperty("java.class.path"),
                                LongCommand.class.getName()))
                        .strip())
                .isEqualTo(expected);
    }

    @Test
    void cli23ATerminalGetsOneEscapedRowThatKeepsTheTimeLeftAndIsErased() {
        var line = new PhaseLine(new PrintWriter(err), true, () -> 0);
        line.accept(Activity.of("reading \033[2J" + "x".repeat(200) + ": 1 of 9 rows, about 8 s left"));
        line.accept(Activity.NONE);
        assertThat(err.toString())
                .startsWith(PhaseLine.CLEAR_ROW + "reading ")
                .doesNotContain("\033[2J")
                .endsWith("x... 1 of 9 rows, about 8 s left" + PhaseLine.CLEAR_ROW)
                .hasSize(PhaseLine.COLUMNS - 1 + 2 * PhaseLine.CLEAR_ROW.length());
    }
}
