package computer.autonet.terminal.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RewordedValueTest {
    @Test
    void jsonKeepsTheValueThatTextRewords() {
        Report report = new Report().with("until", Report.reworded("released", "no expiry"));

        assertThat(report.json()).isEqualTo("{\"until\":\"released\"}");
        assertThat(report.text()).isEqualTo("until  no expiry\n");
    }
}
