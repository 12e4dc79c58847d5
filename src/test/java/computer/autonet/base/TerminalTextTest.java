package computer.autonet.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTextTest {
    @ParameterizedTest
    @ValueSource(
            ints = {0, 7, 8, 0x0b, 0x1b, 0x7f, 0x85, 0x9b, 0x61c, 0x200f, 0x2028, 0x2029, 0x202a, 0x202e, 0x2066, 0x2069
            })
    void cli09ControlsAreEscapedOnce(int control) {
        String escaped = TerminalText.escape("a" + (char) control + "\r\n");
        assertThat(escaped).isEqualTo("a\\u%04x\\r\\n", control);
        assertThat(TerminalText.escape(escaped)).isEqualTo(escaped);
    }

    @Test
    void ordinaryTextInAnyScriptIsUnchanged() {
        String text = "Zoë\t日本語 שלום C:\\data 👩" + (char) 0x200d + "🔬";
        assertThat(TerminalText.escape(text)).isEqualTo(text);
    }
}
