package computer.autonet.port.training;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Measures this machine's training speed, from which deadlines are derived. */
public interface StepTimer {
    /** The CPU time of one step, including its share of the trace: the shortest of a few. It varies between calls. */
    CompletionStage<Duration> stepTime(TrainingPlan recipe);
}
