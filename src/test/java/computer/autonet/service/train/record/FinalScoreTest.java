package computer.autonet.service.train.record;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.GivenPredictions;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FinalScoreTest {
    @Test
    void theCommitteesFigureIsKeptOnlyIfTheLocalMeasurementConfirmsIt() {
        var local = GivenPredictions.ofNumbers(2, i -> 80 + 40 * i, i -> 81 + 40 * i);

        assertThat(FinalScores.finalScore(local, Optional.of(1.000001))).isEqualTo(1.000001);
        assertThat(FinalScores.finalScore(local, Optional.of(0.0))).isEqualTo(1);
        assertThat(FinalScores.finalScore(local, Optional.empty())).isEqualTo(1);
    }

    @Test
    void roundingDoesNotLiftAConstantPredictionAboveTheBaseline() {
        var local = GivenPredictions.ofClasses(2, 3, i -> i / 2, i -> new float[] {1, 0});

        assertThat(FinalScores.finalScore(local, Optional.of(0.666667))).isEqualTo(local.baseline());
    }
}
