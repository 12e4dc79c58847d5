package computer.autonet.engine.work.training;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.task.TaskState;
import java.util.Optional;

/**
 * A participant's current view of its project.
 *
 * @param task the round's task, while one is under way
 * @param job what is being averaged now
 */
public record ProjectView(
        ProcessId id, ProjectState.Founded project, Optional<Running> task, Optional<AggregatorState.Job> job) {
    /** A task and where it stands. */
    public record Running(ProcessId id, TaskState state) {}
}
