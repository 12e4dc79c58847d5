package computer.autonet.port.training;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Measures this machine's training speed, from which deadlines are derived. */
public interface StepTimer {
    /** The CPU time of one step with its share of the trace, or on a device the elapsed time: the shortest of a few. */
    CompletionStage<Duration> stepTime(TrainingPlan recipe);

    /**
     * The time to validate one example that has the model's declared cost and is not cached. A trainer that does not measure it
     * assumes a third of the example's share of a step.
     */
    default CompletionStage<Duration> exampleTime(TrainingPlan recipe) {
        return stepTime(recipe).thenApply(step -> step.dividedBy(3L * recipe.batch()));
    }
}
