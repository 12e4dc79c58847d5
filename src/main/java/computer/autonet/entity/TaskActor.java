package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskRules;
import computer.autonet.protocol.task.TaskState;

/**
 * Hosts one attempt at a training round: its commitments, reveals and votes.
 *
 * <p>{@link TaskRules} decides each {@link TaskCommand} against the {@link TaskState}.
 * The specification is docs/spec/task.md.
 */
public final class TaskActor extends ProcessActor<TaskState, TaskCommand, TaskEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.TASK, TaskActor::new);

    private TaskActor(ProcessPlacement placement) {
        super(placement);
    }
}
