package computer.autonet.protocol.scoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** FIT-02, FIT-03 and FIT-04, on labels that are twice one column plus another, which is orthogonal to it. */
class FittedWeightsTest {
    private static final int ROWS = 200;
    private static final float[][] BASE = outputs(0, 0);
    private static final OutputLoss LOSS = OutputLoss.squared(
            Arrays.stream(outputs(2, 1)).mapToDouble(row -> row[0]).toArray());

    private static float[][] outputs(double first, double second) {
        return outputs(row -> (row % 2 == 0 ? first : -first) + (row % 4 < 2 ? second : -second));
    }

    private static float[][] outputs(IntToDoubleFunction value) {
        return IntStream.range(0, ROWS)
                .mapToObj(row -> new float[] {(float) value.applyAsDouble(row)})
                .toArray(float[][]::new);
    }

    private static FittedWeights fit(float[][]... updates) {
        return FittedWeights.fit(LOSS, BASE, List.of(updates), 2);
    }

    @Test
    void independentUpdatesEarnTheLossThatEachRemovesWhateverTheirLength() {
        FittedWeights fitted = fit(outputs(1, 0), outputs(0, 8));

        assertThat(fitted.weights()).containsExactly(2_000_000L, 125_000L);
        assertThat(fitted.shares().get(0)).isCloseTo(800_000L, within(1L));
        assertThat(fitted.shares().get(1)).isCloseTo(200_000L, within(1L));
    }

    @Test
    void duplicatesShareOneWeightEvenly() {
        assertThat(fit(outputs(1, 0), outputs(0, 1), outputs(1, 0)).weights()).containsOnly(1_000_000L);
        assertThat(FittedWeights.fit(LOSS, BASE, Collections.nCopies(64, outputs(1, 0)), 2)
                        .weights())
                .containsOnly(31_250L);
    }

    @Test
    void zeroReversedTinyHugeAndNonFiniteUpdatesGetNothingAndDisturbNobody() {
        for (double scale : new double[] {0, -1, 1e-6, 1e-44, 1e5, 1e38, Double.POSITIVE_INFINITY, Double.NaN}) {
            FittedWeights fitted = fit(outputs(2 * scale, scale), outputs(1, 0));

            assertThat(fitted.weights()).as("scale " + scale).containsExactly(0L, 2_000_000L);
            assertThat(fitted.shares()).containsExactly(0L, 1_000_000L);
        }
        assertThat(fit().weights()).isEmpty();
        assertThat(FittedWeights.fit(LOSS, outputs(Double.NaN, 0), List.of(BASE, BASE), 2)
                        .shares())
                .containsOnly(0L);
    }

    @Test
    void aGainOnOneRowIsNotAdmittedAndARedundantUpdateHasNoWeight() {
        FittedWeights fitted = fit(outputs(row -> row == 0 ? 3 : 0), outputs(1, -1), outputs(1, 0));

        assertThat(fitted.admitted()).containsExactly(false, true, true);
        assertThat(fitted.weights()).containsExactly(0L, 0L, 2_000_000L);
    }

    @Test
    void oneWeightGainsTwiceTheNoisesVarianceByChance() {
        assertThat(fit(outputs(1, 0)).optimism()).isCloseTo(2.0 / ROWS, within(1e-6));
        assertThat(fit(outputs(1, 0)).removedMicros(5, 1)).isCloseTo(792_000, within(1L));
        assertThat(fit(outputs(1, 0)).removedMicros(1.03, 1)).isZero();
    }

    @Test
    void theQuadraticsMinimumMeetsTheOptimalityConditions() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            double[][] factors = Stream.generate(
                            () -> random.doubles(9, -0.5, 1).toArray())
                    .limit(7)
                    .toArray(double[][]::new);
            double[][] a = Arrays.stream(factors)
                    .map(left -> Arrays.stream(factors)
                            .mapToDouble(right -> NonNegativeQuadratic.dot(left, right))
                            .toArray())
                    .toArray(double[][]::new);
            double[] b = random.doubles(a.length).toArray();

            double[] x = NonNegativeQuadratic.minimize(a, b);

            for (int i = 0; i < x.length; i++) {
                assertThat(Math.min(x[i], NonNegativeQuadratic.dot(a[i], x) - b[i]))
                        .as("seed " + seed)
                        .isCloseTo(0, within(1e-9));
            }
        }
    }
}
