package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Optimization;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** KERNEL-10. */
class RelativeEpsilonTest {
    private static final Optimization RELATIVE = new Optimization(0, 3_000_000, false);

    private static TrainingPlan plan(int segmentSteps) {
        return new TrainingPlan(
                SampleModel.TABLE.design().manifest(), 1, 4, 8, 100_000, segmentSteps, RELATIVE, List.of());
    }

    @Test
    void stepsFollowTheFormula() {
        Optimizer optimizer = Optimizer.of(plan(4).withSeed(2).withSteps(2));
        // The root mean square of both gradients is 0.5, so epsilon is 1.5.
        float[] moved = {-0.1f * 0.1f / 1.6f, 0.1f * 0.7f / 2.2f};

        TrainingPoint point = optimizer.step(TrainingPoint.start(new float[2]), new float[] {0.1f, -0.7f});
        assertThat(point.parameters()).containsExactly(moved, within(1e-6f));

        // After the opposite gradient, the corrected first moment is (0.25 - 0.5) / 0.75 of the first gradient.
        assertThat(optimizer.step(point, new float[] {-0.1f, 0.7f}).parameters())
                .containsExactly(new float[] {moved[0] * 2 / 3, moved[1] * 2 / 3}, within(1e-6f));
    }

    @Test
    void aZeroGradientMovesNothing() {
        assertThat(Optimizer.of(plan(4))
                        .step(TrainingPoint.start(new float[] {1, 2}), new float[2])
                        .parameters())
                .containsExactly(1, 2);
    }

    @Test
    void replayFromAStoredPointGivesTheSameBits() {
        CpuModel model = SampleModel.TABLE.open();
        EncodedExamples examples = SampleModel.TABLE.examples(20);
        TrainingPoint start = TrainingPoint.start(model.initial(1));
        byte[] stored = model.advance(plan(2), start, examples).end().toBytes();
        TrainingPoint middle = TrainingPoint.read(ByteBuffer.wrap(stored), start.parameters().length);

        assertThat(model.advance(plan(2), middle, examples).end().root())
                .isEqualTo(model.advance(plan(4), start, examples).end().root());
    }

    @Test
    void aPlanRefusesWhatItsTrainerCannotDo() {
        TrainingPlan builtIn = TrainingPlan.standard(new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10), 1);

        assertThatThrownBy(() -> builtIn.withOptimization(RELATIVE)).hasMessageStartingWith("RECIPE_INVALID");
        assertThatThrownBy(() -> plan(4).withOptimization(new Optimization(1_000_000, 0, true)))
                .hasMessageStartingWith("RECIPE_INVALID");
        assertThatThrownBy(() -> plan(4).withOptimization(new Optimization(0, -1, true)))
                .hasMessageStartingWith("RECIPE_INVALID");
    }
}
