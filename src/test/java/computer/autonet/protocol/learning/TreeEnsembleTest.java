package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreeEnsembleTest {
    private static final TreeEnsemble ENSEMBLE = new TreeEnsemble(
            new TreeEnsemble.Shape(1, 4, 5, 2),
            List.of(new Tree.Builder(4)
                    .split(0, 4, 0.5f, true)
                    .split(1, 0, -2, false)
                    .build(7, 8, 9)));

    /** TREE-01 */
    @Test
    void theVectorHoldsAHeaderThenSplitsLeavesAndPadding() {
        float[] expected =
                Arrays.copyOf(new float[] {1, 4, 5, 1, -5, 0.5f, -1, 1, 1, -2, -2, -3, 0, 0, 0, 0, 7, 8, 9}, 36);
        assertThat(ENSEMBLE.toArray()).isEqualTo(expected);
        assertThat(TreeEnsemble.parse(expected)).isEqualTo(ENSEMBLE);
    }

    /** TREE-02 */
    @ParameterizedTest
    @CsvSource({
        "0, 0, header",
        "1, 5, header",
        "2, 1e9, header",
        "3, 3, step count",
        "3, -0.0, step count",
        "3, 0, no tree node",
        "4, 6, input index",
        "4, 1.5, input index",
        "5, NaN, number out of range",
        "7, 2, child index",
        "6, -4, child index",
        "10, 0, cycle",
        "10, 1, cycle",
        "6, 1, two parents",
        "7, -2, two parents",
        "13, 1, no tree node",
        "16, 10001, number out of range",
        "19, 1, no tree node",
        "35, -0.0, no tree node"
    })
    void aDefectIsRefusedByName(int index, float value, String problem) {
        float[] vector = ENSEMBLE.toArray();
        vector[index] = value;
        assertThatThrownBy(() -> TreeEnsemble.parse(vector))
                .isInstanceOf(MalformedParameters.class)
                .hasMessageContaining(problem);
    }

    @Test
    void aDamagedVectorIsRefusedOrEncodesToTheSameBits() {
        for (int seed = 0; seed < 3_000; seed++) {
            var random = new SplittableRandom(seed);
            float[] vector = ENSEMBLE.toArray();
            random.ints(1 + seed % 3, 0, 20).forEach(index -> vector[index] = -(float) random.nextInt(-4, 5));
            float[] damaged = seed % 10 == 0 ? Arrays.copyOf(vector, random.nextInt(60)) : vector;
            try {
                assertThat(TreeEnsemble.parse(damaged).toArray())
                        .as("seed %d", seed)
                        .isEqualTo(damaged);
            } catch (MalformedParameters e) {
                assertThat(e.reason()).isEqualTo(MalformedParameters.Reason.NOT_CANONICAL);
            }
        }
    }
}
