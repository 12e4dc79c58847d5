package computer.autonet.ml.tensor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrozenRowsTest {
    /** The last two rows lie in different blocks, each of which has its own narrowest format. */
    @ParameterizedTest
    @CsvSource({
        "1, -2, 0, 803f00c0",
        "1, 0x1.004p0, 1, 003c013c",
        "0x1p100, 0x1.004p0, 2, 000080710020803f",
        "1, 0x1.000002p0, 2, 0000803f0100803f"
    })
    void aMatrixGetsTheNarrowestFormatThatHoldsAllItsBlocks(float first, float last, int format, String bytes) {
        var rows = new FrozenRows(
                new FrozenMatrix(33, 1, (row, target, offset) -> target[offset] = row < 32 ? first : last));

        assertThat(rows.format()).isEqualTo(format);
        assertThat(HexFormat.of().formatHex(rows.encode(31, 33))).isEqualTo(bytes);
    }
}
