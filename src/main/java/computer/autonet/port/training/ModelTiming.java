package computer.autonet.port.training;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * A machine's times for one model, as a {@link StepTimer} reports them.
 *
 * @param step of training
 * @param example of validation
 */
public record ModelTiming(Duration step, Duration example) {
    public static CompletionStage<ModelTiming> measure(StepTimer timer, TrainingPlan plan) {
        return timer.stepTime(plan)
                .thenCompose(step -> timer.exampleTime(plan).thenApply(example -> new ModelTiming(step, example)));
    }
}
