package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.protocol.learning.MalformedParameters.Reason;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LEARN-10, LEARN-11. */
class QuantizedDeltaTest {
    private static final Optimization EIGHT_BIT = new Optimization(0, 0, true);

    private static byte[] hex(String words) {
        return HexFormat.of().parseHex(words.replace(" ", ""));
    }

    private static Parameters sent(Parameters start, Parameters trained) {
        byte[] bytes = EIGHT_BIT.encodeUpdate(start, trained);
        assertThat(EIGHT_BIT.updateSize(start.count())).isEqualTo(bytes.length);
        assertThat(QuantizedDelta.decode(bytes).encode()).isEqualTo(bytes);
        return EIGHT_BIT.decodeUpdate(start, bytes);
    }

    @Test
    void theBytesAreAsSpecifiedAndTiesRoundToEven() {
        Parameters start = Parameters.of(1, 1, 1, 1, 1);
        Parameters trained = Parameters.of(-253, 2, 4, 6, -2);

        assertThat(EIGHT_BIT.encodeUpdate(start, trained))
                .isEqualTo(hex("41544e44 01000000 05000000 00000040 81000202fe"));
        assertThat(sent(start, trained)).isEqualTo(Parameters.of(-253, 1, 5, 5, -3));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 255, 256, 257, 1_000})
    void theErrorIsHalfALevelOfTheValuesOwnBlock(int count) {
        var random = new SplittableRandom(count);
        float[] trained = new float[count];
        for (int i = 0; i < count; i++) {
            trained[i] = random.nextFloat(-1, 1) * (i < 256 ? 1_000 : 1);
        }
        Parameters received = sent(Parameters.of(new float[count]), Parameters.of(trained));

        for (int i = 0; i < count; i++) {
            assertThat(received.at(i))
                    .as("seed %d", count)
                    .isCloseTo(trained[i], within((i < 256 ? 1_000 : 1) / 253.9f));
        }
    }

    @Test
    void changesOfEveryMagnitudeDecode() {
        for (float value = Float.MAX_VALUE; value > 0; value /= 2.1f) {
            assertThat(sent(Parameters.of(-value), Parameters.of(value)).at(0))
                    .isCloseTo(value, within(Math.max(value / 1e6f, 127 * Float.MIN_NORMAL)));
        }
        assertThat(sent(Parameters.of(3), Parameters.of(3))).isEqualTo(Parameters.of(3));
    }

    @Test
    void aHugeScaleGivesAModelThatIsNotTrainable() {
        assertThat(EIGHT_BIT
                        .decodeUpdate(Parameters.of(0), hex("41544e44 01000000 01000000 ffff7f7f 7f"))
                        .isTrainable())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "41544e44 01000000, LENGTH",
        "41544e50 01000000 01000000 0000803f, MAGIC",
        "41544e44 02000000 01000000 0000803f 7f, VERSION",
        "41544e44 01000000 ffffffff 0000803f 7f, TOO_MANY",
        "41544e44 01000000 00000004 0000803f 7f, LENGTH",
        "41544e44 01000000 01000000 0000803f 7f00, LENGTH",
        "41544e44 01000000 02000000 0000803f 7f00, LENGTH",
        "41544e44 01000000 01000000 0000c07f 7f, NOT_FINITE",
        "41544e44 01000000 01000000 0000807f 7f, NOT_FINITE",
        "41544e44 01000000 01000000 000080bf 7f, NOT_CANONICAL",
        "41544e44 01000000 01000000 01000000 7f, NOT_CANONICAL",
        "41544e44 01000000 01000000 00000000 7f, NOT_CANONICAL",
        "41544e44 01000000 01000000 00000080 00, NOT_CANONICAL",
        "41544e44 01000000 01000000 0000803f 00, NOT_CANONICAL",
        "41544e44 01000000 01000000 0000803f 7e, NOT_CANONICAL",
        "41544e44 01000000 01000000 0000803f 80, NOT_CANONICAL"
    })
    void aMalformedUpdateIsRefusedWithItsReason(String bytes, Reason reason) {
        assertThatThrownBy(() -> EIGHT_BIT.decodeUpdate(Parameters.of(0), hex(bytes)))
                .isInstanceOfSatisfying(
                        MalformedParameters.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void aPlainUpdateIsTheWholeModelOfTheSameSize() {
        Parameters trained = Parameters.of(0.1f, 7);
        byte[] bytes = Optimization.PLAIN.encodeUpdate(Parameters.of(1, 2), trained);

        assertThat(bytes).isEqualTo(trained.encode());
        assertThat(Optimization.PLAIN.decodeUpdate(Parameters.of(1, 2), bytes)).isEqualTo(trained);
        assertThatThrownBy(() -> Optimization.PLAIN.decodeUpdate(Parameters.of(1), bytes))
                .hasMessageStartingWith("LENGTH");
    }
}
