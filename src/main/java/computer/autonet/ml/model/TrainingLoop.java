package computer.autonet.ml.model;

import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.ProgressMeter;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Mini-batch gradient descent, shared by all families (KERNEL-05).
 *
 * @param afterStep may change the parameters in place after each step of the optimiser
 */
public record TrainingLoop(BatchLoss batchLoss, Consumer<float[]> afterStep) {
    /** A solver reports the end of each segment, which is enough for faster ones. */
    private static final Duration SLOW_SEGMENT = Duration.ofSeconds(5);

    /** A model's differentiable loss. */
    @FunctionalInterface
    public interface BatchLoss {
        /**
         * Returns a batch's mean loss at {@code point}, and adds its gradient to {@code gradient}, which starts at zero.
         *
         * @param batch indices of examples
         */
        double addGradient(TrainingPoint point, int[] batch, float[] gradient);
    }

    /** A loop in which only the optimiser changes parameters. */
    public TrainingLoop(BatchLoss batchLoss) {
        this(batchLoss, parameters -> {});
    }

    /** Trains a copy of {@code from} up to the plan's next point. */
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, int exampleCount) {
        Optimizer optimizer = Optimizer.of(plan);
        var sampler = new BatchSampler(plan.seed(), exampleCount);
        float[] losses = new float[plan.nextPoint(from.step()) - from.step()];
        TrainingPoint point = from.copy();
        try (var meter = ProgressMeter.start("training", plan.steps(), "steps").quietFor(SLOW_SEGMENT)) {
            meter.skip(from.step());
            for (int i = 0; i < losses.length; i++) {
                float[] gradient = new float[point.parameters().length];
                TrainingPoint at = point;
                int[] batch = sampler.batch(at.step(), plan.batch());
                losses[i] = canonical(meter.part(1, () -> batchLoss.addGradient(at, batch, gradient)));
                point = optimizer.step(point, gradient);
                afterStep.accept(point.parameters());
            }
        }
        return new TrainedSegment(point, losses);
    }

    /** Rounds a loss to a float with one representation of NaN, because processors differ in the bits of a computed NaN. */
    static float canonical(double loss) {
        return Double.isNaN(loss) ? Float.NaN : (float) loss;
    }
}
