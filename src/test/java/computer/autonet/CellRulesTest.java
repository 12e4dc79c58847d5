package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CellRulesTest {
    record ByMark(String cell) {
        double value() {
            return DecimalMark.POINT.parseDouble(cell);
        }
    }

    record ByConstructor(TableRow row) {
        BigDecimal value() {
            return new BigDecimal(row.cell(0));
        }
    }

    record ByReference(TableRow row) {
        List<LocalDate> values() {
            return row.cells().stream().map(LocalDate::parse).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ByMark.class, ByConstructor.class, ByReference.class})
    void aSecondInterpreterIsReported(Class<?> second) {
        assertThat(CellRules.ONE_INTERPRETER
                        .evaluate(new ClassFileImporter().importClasses(second))
                        .hasViolation())
                .isTrue();
    }
}
