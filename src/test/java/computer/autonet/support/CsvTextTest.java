package computer.autonet.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", " =A1", "\t=1", "+1+1", "-2*3", "-A1", "@SUM(1)", "-a|b!c", "=\n1"})
    void aFormulaStaysTextAsANameAndAsACopiedCell(String cell) {
        assertThat(List.of(CsvText.text(cell), CsvText.copied(cell))).containsOnly("'" + cell);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "+1", "-0,5", "-1.5E+3", "-5%", "-", "++", "=", "a=b", "<=50K"})
    void numbersAndPlainTextDoNotChange(String cell) {
        assertThat(List.of(CsvText.text(cell), CsvText.copied(cell))).containsOnly(cell);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1 (555) 0100", "+1-555-0100", "@bob", "-x7Qa_b"})
    void aCopiedKeyStillMatchesItsSource(String cell) {
        assertThat(CsvText.copied(cell)).isEqualTo(cell);
        assertThat(CsvText.text(cell)).isEqualTo("'" + cell);
    }
}
