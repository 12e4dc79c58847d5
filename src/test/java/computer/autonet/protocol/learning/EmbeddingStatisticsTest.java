package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** JEPA-05 */
class EmbeddingStatisticsTest {
    @Test
    void paddingWithZerosToAWideEmbeddingKeepsTheRankAndTheTotalVariance() {
        float[][] narrow = {{1, 2, 3}, {0, -1, 5}, {4, 4, 4}, {2, 0, 1}, {7, 1, 0}};
        var expected = EmbeddingStatistics.of(narrow);

        var wide = EmbeddingStatistics.of(
                Arrays.stream(narrow).map(row -> Arrays.copyOf(row, 300)).toArray(float[][]::new));

        assertThat(wide.effectiveRank()).isCloseTo(expected.effectiveRank(), within(1e-5));
        assertThat(10 * wide.spread()).isCloseTo(expected.spread(), within(1e-9));
    }

    /** Around (5, 5, 5), along the orthogonal directions 3 (1, 2, 2) and (2, 1, -2). */
    private static final EmbeddingStatistics PLANE =
            EmbeddingStatistics.of(new float[][] {{8, 11, 11}, {2, -1, -1}, {7, 6, 3}, {3, 4, 7}});

    @Test
    void spreadAndRankFollowFromTheSingularValues() {
        assertThat(PLANE.spread()).isCloseTo(Math.sqrt(15), within(1e-9));
        assertThat(PLANE.effectiveRank())
                .isCloseTo(Math.exp(-0.75 * Math.log(0.75) - 0.25 * Math.log(0.25)), within(1e-5));
    }

    @Test
    void equalOrOverflowingEmbeddingsHaveCollapsedUnlessTheDataIsUniform() {
        for (float value : new float[] {1, Float.NaN, Float.POSITIVE_INFINITY}) {
            var found = EmbeddingStatistics.of(new float[][] {{1, 2}, {value, 2}});
            assertThat(found.isCollapsed(PLANE)).isTrue();
            assertThat(found.isCollapsed(found)).isFalse();
        }
    }

    @Test
    void aWideSpreadAlongOneLineIsACollapseToo() {
        assertThat(EmbeddingStatistics.of(new float[][] {{0, 0}, {9, 9}, {20, 20}})
                        .isCollapsed(new EmbeddingStatistics(0.1, 3.8)))
                .isTrue();
        assertThat(new EmbeddingStatistics(1, 1).isCollapsed(new EmbeddingStatistics(1, 1.1)))
                .isFalse();
    }
}
