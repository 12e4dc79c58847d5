package computer.autonet.ml.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.testkit.GivenPredictions;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The expected values are those of scikit-learn 1.9.1 for the same predictions, and SciPy's for Wilson's interval. */
class HeldOutMetricsTest {
    /** Has ties, probabilities of zero, and with seven classes one without examples. */
    private static ClassificationMetrics classifier(int classes) {
        IntUnaryOperator label = i -> i * i % 11 % classes;
        return GivenPredictions.ofClasses(classes, 5_000, label, i -> {
            int[] odds = IntStream.range(0, classes)
                    .map(c -> (i * (c + 3) + c) % 13 + (c == label.applyAsInt(i) && i % 3 > 0 ? 4 : 0))
                    .toArray();
            float[] probabilities = new float[classes];
            for (int c = 0; c < classes; c++) {
                probabilities[c] = (float) odds[c] / Arrays.stream(odds).sum();
            }
            return probabilities;
        });
    }

    private static void assertMetrics(ClassificationMetrics metrics, double... expected) {
        double[] actual = {
            metrics.score().value(),
            metrics.score().low(),
            metrics.score().high(),
            metrics.baseline(),
            metrics.logLoss(),
            metrics.baselineLogLoss(),
            metrics.macroF1(),
            metrics.balancedAccuracy().value(),
            metrics.classes().get(1).recall().value(),
            metrics.classes().get(1).precision().orElseThrow()
        };
        assertThat(actual).containsExactly(expected, within(1e-6));
    }

    @Test
    void twoClassesMatchScikitLearn() {
        ClassificationMetrics metrics = classifier(2);
        assertMetrics(
                metrics, 0.6364, 0.6229666, 0.649624, 0.7272, 0.9529256, 0.5860239, 0.6102988, 0.6537968, 0.6155116,
                0.8419865);
        assertThat(metrics.auc().orElseThrow()).isCloseTo(0.7294843, within(1e-6));
    }

    @Test
    void sevenClassesMatchScikitLearn() {
        ClassificationMetrics metrics = classifier(7);
        assertMetrics(
                metrics, 0.3606, 0.3474022, 0.3740119, 0.1818, 2.090075, 1.7678244, 0.3213506, 0.3624161, 0.3322332,
                0.4894652);
        assertThat(metrics.auc()).isEmpty();
    }

    @Test
    void numbersMatchScikitLearn() {
        IntToDoubleFunction actual = i -> 100 + 20 * (i % 17 - 6);
        RegressionMetrics metrics =
                GivenPredictions.ofNumbers(5_000, actual, i -> actual.applyAsDouble(i) + i * i % 29 - 10);
        assertThat(new double[] {
                    metrics.score().value(),
                    metrics.baseline(),
                    metrics.meanAbsoluteError(),
                    metrics.rSquared().orElseThrow()
                })
                .containsExactly(new double[] {9.8957668, 98.0061039, 8.5482, 0.9898049}, within(1e-6));
    }

    @Test
    void intervalsCoverTheTrueValueAboutNineteenTimesInTwenty() {
        var random = new SplittableRandom(1);
        Supplier<ConfidenceInterval> normal = () -> GivenPredictions.ofNumbers(60, i -> 0, i -> random.nextGaussian())
                .score();
        Supplier<ConfidenceInterval> skewed =
                () -> GivenPredictions.ofNumbers(300, i -> 0, i -> random.nextExponential())
                        .score();
        Supplier<ConfidenceInterval> guessed = () -> GivenPredictions.ofClasses(
                        2,
                        100,
                        i -> i < 10 ? 1 : 0,
                        i -> random.nextInt(4) == 0 ? new float[] {0, 1} : new float[] {1, 0})
                .balancedAccuracy();

        assertThat(List.of(coverage(normal, 1), coverage(skewed, Math.sqrt(2)), coverage(guessed, 0.5)))
                .allMatch(share -> share > 0.91 && share < 0.985);
    }

    private static double coverage(Supplier<ConfidenceInterval> trial, double truth) {
        return Stream.generate(trial)
                        .limit(500)
                        .filter(interval -> interval.low() <= truth && truth <= interval.high())
                        .count()
                / 500.0;
    }

    @Test
    void calibrationFollowsTheRarerClassAndKeepsEqualProbabilitiesTogether() {
        List<CalibrationBin> bins = GivenPredictions.ofClasses(
                        2,
                        200,
                        i -> i < 10 ? 0 : 1,
                        i -> i < 40 ? new float[] {0.5f, 0.5f} : new float[] {0.125f, 0.875f})
                .calibration();

        assertThat(bins).extracting(CalibrationBin::predicted).containsExactly(0.125, 0.5);
        assertThat(bins).extracting(bin -> bin.observed().value()).containsExactly(0.0, 0.25);
    }

    @Test
    void aLargeSortedSetIsSampledEvenly() {
        List<PredictedValue> sample =
                GivenPredictions.ofNumbers(60_000, i -> i, i -> i).sample(Integer.MAX_VALUE);

        assertThat(sample).hasSize(CalibrationBin.MAX_SAMPLE);
        assertThat(sample.stream()
                        .limit(1_000)
                        .filter(each -> each.actual() < 30_000)
                        .count())
                .isBetween(450L, 550L);
    }
}
