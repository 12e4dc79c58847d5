package computer.autonet.terminal;

import static computer.autonet.support.OperatingSystem.MACOS;
import static computer.autonet.support.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellWordTest {
    @Test
    void hintsAreQuotedForTheSystemsShell() {
        assertThat(Program.word("C:\\data\\model", WINDOWS)).isEqualTo("C:\\data\\model");
        assertThat(Program.word("Ann's R&D\\a\\", WINDOWS)).isEqualTo("\"Ann's R&D\\a\\\\\"");
        assertThat(Program.word("a\"&b", WINDOWS)).isEqualTo("\"a\"\"&b\"");
        assertThat(Program.word("Ann's", MACOS)).isEqualTo("'Ann'\\''s'");
    }
}
