package computer.autonet.ml.prediction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The model here always predicts 0, so only the inputs can show where it errs. */
class IntervalCalibrationTest {
    private static final ExampleSchema SCHEMA =
            new ExampleSchema(new ExampleSchema.Features(2, List.of(3)), new ExampleSchema.Regression(0, 1));

    private final Random random = new Random(1);

    /** The noise grows by {@code factor} if the first number is positive, and again in category 1. */
    private EncodedExamples rows(int count, double factor) {
        var rows = EncodedExamples.builder(SCHEMA);
        for (int i = 0; i < count; i++) {
            float x = (float) random.nextGaussian();
            int code = random.nextInt(3);
            rows.addFeatures(new float[] {x, random.nextFloat()}, new int[] {code}, (float)
                    (random.nextGaussian() * (x > 0 ? factor : 1) * (code == 1 ? factor : 1)));
        }
        return rows.build();
    }

    private static IntervalCalibration fit(EncodedExamples rows) {
        return IntervalCalibration.fit(rows, part -> new float[part.count()][1], false);
    }

    private static double coverage(IntervalCalibration calibration, EncodedExamples rows, IntPredicate which) {
        IntervalCalibration.Margins margins = calibration.margins(90, SCHEMA);
        return IntStream.range(0, rows.count())
                .filter(which)
                .mapToDouble(row -> rows.target(row) / SpreadRule.spread(calibration.spread(), rows, row, 0))
                .map(score -> score >= -margins.below() && score <= margins.above() ? 1 : 0)
                .average()
                .orElseThrow();
    }

    @Test
    void quietAndNoisyRowsAreCoveredAlike() {
        IntervalCalibration calibration = fit(rows(5_000, 5));
        EncodedExamples test = rows(6_000, 5);
        assertThat(coverage(calibration, test, row -> true)).isBetween(0.88, 0.92);
        assertThat(coverage(calibration, test, row -> test.numeric(row, 0) > 0 && test.category(row, 0) == 1))
                .isBetween(0.85, 0.95);
        assertThat(coverage(calibration, test, row -> test.numeric(row, 0) < 0 && test.category(row, 0) != 1))
                .isBetween(0.85, 0.95);
    }

    @Test
    void fewRowsStillCoverOnAverageAndRefuseAHigherLevel() {
        assertThat(IntStream.range(0, 300)
                                .mapToDouble(trial -> coverage(fit(rows(39, 1)), rows(50, 1), row -> true))
                                .sum()
                        / 300)
                .isBetween(0.885, 0.915);
        assertThatThrownBy(() -> fit(rows(39, 1)).margins(96, SCHEMA))
                .hasMessageContainingAll("39 held-out rows", "--interval 95 or less");
    }

    @Test
    void evenNoiseGivesOneWidthFromAllRows() {
        IntervalCalibration calibration = fit(rows(2_000, 1));
        assertThat(calibration.rows()).isEqualTo(2_000);
        assertThat(calibration.margins(90, SCHEMA).above()).isCloseTo(1.645, within(0.15));
    }

    @Test
    void aRefitIsCoveredWhetherItKeepsOrLosesTheEarlierBias() {
        EncodedExamples test = rows(4_000, 1);
        for (float bias : new float[] {-10, 0, 10}) {
            IntervalCalibration calibration = IntervalCalibration.fit(
                    rows(2_000, 1),
                    part -> IntStream.range(0, part.count())
                            .mapToObj(row -> new float[] {bias})
                            .toArray(float[][]::new),
                    true);
            IntervalCalibration.Margins margins = calibration.margins(90, SCHEMA);
            assertThat(coverage(calibration, test, row -> true)).isBetween(0.88, bias == 0 ? 0.92 : 0.97);
            assertThat(margins.below()).isCloseTo(1.645 + Math.max(0, bias), within(0.25));
            assertThat(margins.above()).isCloseTo(1.645 + Math.max(0, -bias), within(0.25));
        }
    }

    @Test
    void aRuleAboutAnInputThatTheModelLacksIsRefused() {
        var forged = new IntervalCalibration(9, List.of(new SpreadRule(3, 0, 1, 1)), List.of());
        assertThatThrownBy(() -> forged.margins(90, SCHEMA)).hasMessageContaining("MODEL_MALFORMED");
    }
}
