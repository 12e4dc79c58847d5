package computer.autonet.ml.report;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.testkit.GivenPredictions;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultWarningTest {
    /** Of 1,000 examples, the first {@code frauds} are fraud. */
    private static List<ResultWarning> warnings(int frauds, boolean balanced, IntToDoubleFunction probability) {
        var metrics = GivenPredictions.ofClasses(2, 1_000, i -> i < frauds ? 0 : 1, i -> {
            float fraud = (float) probability.applyAsDouble(i);
            return new float[] {fraud, 1 - fraud};
        });
        return ResultWarning.about(GivenPredictions.evaluation(
                metrics, new Preprocessing.ClassTarget("y", List.of("fraud", "paid")), balanced, List.of()));
    }

    private static String codes(List<ResultWarning> warnings) {
        return warnings.stream().map(warning -> warning.code().name()).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "50, false, 0, 0, BASELINE_NOT_BEATEN CLASS_NEVER_PREDICTED",
        "50, false, 0, 2, BASELINE_WITHIN_INTERVAL CLASS_RARELY_FOUND",
        "5, false, 5, 6, BASELINE_NOT_BEATEN CLASS_RARELY_FOUND",
        "50, false, 0, 45, ''",
        "50, false, 5, 200, BASELINE_NOT_BEATEN",
        "50, true, 5, 200, ''",
        "50, true, 25, 525, BASELINE_NOT_BEATEN",
        "0, false, 0, 0, LABELS_ALL_EQUAL"
    })
    void aClassifierIsJudgedByTheMetricThatItWasTrainedFor(
            int frauds, boolean balanced, int flaggedFrom, int flaggedTo, String expected) {
        assertThat(codes(warnings(frauds, balanced, i -> i >= flaggedFrom && i < flaggedTo ? 1 : 0)))
                .isEqualTo(expected);
    }

    @Test
    void theRemedyFitsTheCause() {
        assertThat(warnings(50, false, i -> i < 100 ? 0.4 : 0.1).toString())
                .contains("threshold", "never predicts 'fraud'", "--class-weight balanced");
        assertThat(warnings(500, false, i -> 0.4).toString())
                .contains("say little about the label")
                .doesNotContain("--");
    }

    @ParameterizedTest
    @CsvSource({"1.1, BASELINE_NOT_BEATEN", "0.95, BASELINE_WITHIN_INTERVAL", "0.5, ''"})
    void aRegressionIsComparedWithTheMean(double error, String expected) {
        var metrics = GivenPredictions.ofNumbers(100, i -> i % 2 * 2, i -> i % 2 * 2 + error);
        var target = new Preprocessing.NumberTarget("y", 100, 20, null);
        assertThat(codes(ResultWarning.about(GivenPredictions.evaluation(metrics, target, false, List.of()))))
                .isEqualTo(expected);
    }
}
