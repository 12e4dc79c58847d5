package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.mlp.MlpFamily;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class StepScalingTest {
    @Test
    void theSearchReportsOnlyALengthThatReachedTheLoss() {
        assertThat(StepScaling.shortest(200, length -> length >= 1_000)).isEqualTo(1_056);
        assertThat(StepScaling.shortest(3_000, length -> length >= 1_000)).isEqualTo(1_056);
        assertThat(StepScaling.shortest(3_000, length -> false)).isEqualTo(StepScaling.NOT_REACHED);
    }

    @Test
    void theMeasuredOptimiserIsTheDefaultOfTrain() {
        CharacterWorkload workload = CharacterWorkload.load();
        for (int solvers : new int[] {4, 8, 16}) {
            var measured = new StepScaling(workload).recipe(solvers, 1_536);
            var defaults = new MlpFamily()
                    .scaledDefaults(
                            workload.design().manifest(),
                            workload.rounds().training().count(),
                            solvers);

            assertThat(measured.optimization()).isEqualTo(defaults.optimization());
            assertThat(measured.learningRateMicros()).isEqualTo(defaults.learningRateMicros());
        }
    }

    @Test
    @Tag("models")
    @Timeout(1_200)
    void moreSolversNeedFewerSerialSteps() {
        var scaling = new StepScaling(CharacterWorkload.load());
        Map<String, Object> ratios = scaling.measure();
        for (long seed = 1; seed <= 3; seed++) {
            System.out.printf(
                    "seed %d: loss %.4f after %d steps of 8 solvers, or %d of 16%n",
                    seed,
                    scaling.baselineLoss(seed),
                    scaling.stepsToBaseline(8, seed),
                    scaling.stepsToBaseline(16, seed));
        }
        assertThat((Double) ratios.get("stepRatio8")).isLessThanOrEqualTo(0.5);
        assertThat((Double) ratios.get("stepRatio16")).isLessThanOrEqualTo(0.3);
    }
}
