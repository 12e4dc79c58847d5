package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.Activity;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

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
