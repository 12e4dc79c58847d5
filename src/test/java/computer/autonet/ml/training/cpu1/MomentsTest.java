package computer.autonet.ml.training.cpu1;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.TrainingPoint;
import org.junit.jupiter.api.Test;

/** TRAIN-12: why a committee that repeats samples looks at the optimiser's moments. */
class MomentsTest {
    private static TrainingPoint point(float first, float second) {
        return new TrainingPoint(32, new float[] {1}, new float[] {first}, new float[] {second});
    }

    private static boolean needsItsGradient(TrainingPoint from) {
        var one = new Adam(from, 3_000);
        var other = new Adam(from, 3_000);
        for (int step = 0; step < 32; step++) {
            one.step(new float[] {0.1f});
            other.step(new float[] {-0.1f});
        }
        return !one.point().root().equals(other.point().root());
    }

    @Test
    void train12PointsThatMakeTheGradientNeedlessAreNotOrdinary() {
        for (TrainingPoint forged : new TrainingPoint[] {point(1e38f, Float.POSITIVE_INFINITY), point(1e14f, 3e38f)}) {
            assertThat(needsItsGradient(forged)).isFalse();
            assertThat(forged.hasOrdinaryMoments()).isFalse();
        }
        TrainingPoint largest = point(1e4f, 1e8f);
        assertThat(largest.hasOrdinaryMoments()).isTrue();
        assertThat(needsItsGradient(largest)).isTrue();
        assertThat(point(Float.NaN, 1).hasOrdinaryMoments()).isFalse();
        assertThat(point(0, -1).hasOrdinaryMoments()).isFalse();
    }
}
