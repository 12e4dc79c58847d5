package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnosticsTest {
    private static final ClassTarget BINARY = new ClassTarget("y", List.of("no", "yes"));
    private static final NumberTarget NUMBER = new NumberTarget("y", 100, 10, null);

    private static BudgetedSums sums(Optional<PrivacyBudget> budget) {
        return new BudgetedSums(new SingleMemberSums(), budget, new SeededNoise(1));
    }

    private static JointFindings find(TargetEncoding target, boolean noisy, List<RowScore> rows)
            throws InterruptedException {
        return Diagnostics.of(target, noisy)
                .orElseThrow()
                .sum(
                        sums(Optional.of(new PrivacyBudget(3, 1e-6)).filter(budget -> noisy)),
                        Stage.DIAGNOSTICS,
                        new int[rows.size()],
                        rows)
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(floats = {0.505f, 0.6f})
    void aWarningNeedsLossesThatPrintDifferently(float probability) throws InterruptedException {
        float[] outputs = {1 - probability, probability};
        JointFindings found = find(
                BINARY,
                false,
                Stream.iterate(0, label -> 1 - label)
                        .limit(200)
                        .map(label -> RowScore.ofClass(outputs, label))
                        .toList());

        assertThat(found.loss()).isGreaterThan(found.baselineLoss());
        assertThat(found.warning(false).isPresent()).isEqualTo(probability == 0.6f);
    }

    /** Calibrated, uniform probabilities have an AUC of 5/6, a log loss of 1/2 and recalls of 3/4. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fedl15AClassifiersFiguresMatchTheirKnownValues(boolean noisy) throws InterruptedException {
        var random = new Random(1);
        JointFindings found = find(
                BINARY,
                noisy,
                Stream.generate(random::nextFloat)
                        .limit(20_000)
                        .map(p -> RowScore.ofClass(new float[] {1 - p, p}, random.nextFloat() < p ? 1 : 0))
                        .toList());
        assertThat(found.auc().orElseThrow()).isCloseTo(5.0 / 6, within(0.015));
        assertThat(found.loss()).isCloseTo(0.5, within(0.015));
        assertThat(found.baselineLoss()).isCloseTo(Math.log(2), within(0.005));
        assertThat(found.recalls()).hasSize(2).allMatch(recall -> Math.abs(recall.share() - 0.75) < 0.015);
        assertThat(found.calibration())
                .hasSizeGreaterThan(4)
                .allMatch(bin -> Math.abs(bin.predicted() - bin.observed().value()) < 0.05);
        assertThat(found.warning(noisy)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fedl15ARegressionThatIsWorseThanTheMeanGetsAWarning(boolean noisy) throws InterruptedException {
        JointFindings found =
                find(NUMBER, noisy, Collections.nCopies(20_000, new RowScore(2.25, 1, new float[] {-0.5f})));
        assertThat(found.loss()).isCloseTo(15, within(0.1));
        assertThat(found.baseline()).isCloseTo(10, within(0.1));
        assertThat(found.calibration().get(0).observed().value()).isCloseTo(110, within(0.1));
        assertThat(found.warning(noisy).orElseThrow()).contains("worse than a constant");
    }

    @ParameterizedTest
    @ValueSource(floats = {0, 1, -3, 1e30f, Float.NaN, Float.NEGATIVE_INFINITY})
    void noOutputOfAModelExceedsTheSensitivity(float output) {
        for (TargetEncoding target : List.of(BINARY, NUMBER)) {
            Diagnostics diagnostics = Diagnostics.of(target, true).orElseThrow();
            double[] vector = new double[diagnostics.length()];
            diagnostics.add(
                    RowScore.ofClass(new float[] {output, output}, 1), (index, value) -> vector[index] += value);
            assertThat(Math.sqrt(
                            Arrays.stream(vector).map(value -> value * value).sum()))
                    .isBetween(1.0, diagnostics.sensitivity());
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 5000, 2", "true, 5000, 2", "false, 3, 4", "true, 3, 4"})
    void fedl14TheBestRoundIsKeptIfEnoughRowsShowIt(boolean noisy, int rows, int expected) throws InterruptedException {
        var heldOut = new RoundSums.HeldOut(
                new int[rows],
                parameters -> DoubleStream.generate(() -> 0.1 * Math.abs(parameters[0] - 2))
                        .limit(rows)
                        .toArray());
        var rounds =
                new BestRoundSums(sums(Optional.of(new PrivacyBudget(3, 1e-6)).filter(budget -> noisy)), 4, 1, heldOut);
        for (int round = 1; round <= 4; round++) {
            assertThat(rounds.sum(round, new float[] {round - 1}, 1, () -> new long[1]))
                    .hasSize(1);
        }
        assertThat(rounds.finish(new float[] {4}, "").parameters()).containsExactly(expected);
    }
}
