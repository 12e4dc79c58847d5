package computer.autonet.engine.work.training.timing;

import computer.autonet.engine.work.training.TaskScreening;
import computer.autonet.port.environment.Environment;
import computer.autonet.protocol.project.TaskProposers;
import java.time.Duration;

/**
 * The time to allow for hidden tasks, whatever the environment and the proposers do (PROPOSE-10).
 *
 * @param step the worst case for a training step (GRPO-08)
 * @param batch the tasks of that step
 */
public record HiddenTaskTime(TaskProposers terms, Duration step, int batch) {
    /** A proposer makes each candidate, checks it and samples a group. */
    public long proposerMillis() {
        return (long) TaskScreening.CANDIDATES_PER_TASK * terms.tasks() * (2 * taskMillis() + groupMillis());
    }

    /** A seat checks each task, samples a group, and lets the new model answer, which costs at most half a group. */
    public long seatMillis() {
        return (long) terms.proposers() * terms.tasks() * (taskMillis() + 3 * groupMillis() / 2);
    }

    private static long taskMillis() {
        return Environment.slowestCall(Environment.TASK_GAS).toMillis();
    }

    /** A prompt can be four times as long as a timed one, and the gradient is at least half of a step. */
    private long groupMillis() {
        return 2 * step.toMillis() / batch;
    }
}
