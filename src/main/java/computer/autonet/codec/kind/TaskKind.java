package computer.autonet.codec.kind;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskRules;
import computer.autonet.protocol.task.TaskState;
import java.util.List;

/** Tasks: each is one attempt at a round of a project. */
public final class TaskKind implements KindDefinition<TaskState, TaskCommand, TaskEvent> {
    @Override
    public Kind kind() {
        return Kind.TASK;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.PROJECT);
    }

    @Override
    public ByVersion<Rules<TaskState, TaskCommand, TaskEvent>> rules() {
        return ByVersion.of(new TaskRules());
    }

    @Override
    public StateForm<TaskState> states() {
        return StateForm.ofRecords(TaskState.class, computer.autonet.v1.TaskState.getDefaultInstance());
    }

    @Override
    public Vocabulary<TaskCommand> commands() {
        return Vocabulary.ofRecords(TaskCommand.class, computer.autonet.v1.TaskCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<TaskEvent> events() {
        return Vocabulary.ofRecords(TaskEvent.class, computer.autonet.v1.TaskEvent.getDefaultInstance());
    }

    @Override
    public List<BlobId> blobs(TaskEvent event) {
        return event instanceof TaskEvent.SolutionRevealed revealed
                ? List.of(revealed.update().ciphertext())
                : List.of();
    }

    @Override
    public List<BlobId> blobsInUse(TaskState state) {
        return TaskState.evidenceOf(state)
                .filter(evidence -> !(state instanceof TaskState.Decided)
                        || RoundPolicies.settlement(evidence.terms()).keepsEvidence())
                .stream()
                .flatMap(evidence -> evidence.data().values().stream())
                .flatMap(share -> share.blobs().stream())
                .toList();
    }
}
