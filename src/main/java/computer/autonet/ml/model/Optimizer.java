package computer.autonet.ml.model;

import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;

/** An update rule for parameters. All of its state is in the {@link TrainingPoint}, so that replay can start at any point. */
interface Optimizer {
    /** Selects the optimiser of a plan. The choice for an existing plan must never change, because its steps are replayed. */
    static Optimizer of(TrainingPlan plan) {
        int relative = plan.relativeEpsilonMicros();
        return new ClippedAdam(plan, relative == 0 ? new ClippedAdam.Standard() : new RelativeEpsilon(relative));
    }

    /** Takes the step after {@code point}, whose arrays it updates and reuses. May overwrite {@code gradient}. */
    TrainingPoint step(TrainingPoint point, float[] gradient);
}
