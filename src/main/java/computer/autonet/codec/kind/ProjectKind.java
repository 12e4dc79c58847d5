package computer.autonet.codec.kind;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectRules;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import java.util.List;

/** Projects: an AI model with its roster, rounds and budget, founded by an account. */
public final class ProjectKind implements KindDefinition<ProjectState, ProjectCommand, ProjectEvent> {
    @Override
    public Kind kind() {
        return Kind.PROJECT;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<ProjectState, ProjectCommand, ProjectEvent>> rules() {
        return ByVersion.of(new ProjectRules());
    }

    @Override
    public StateForm<ProjectState> states() {
        return StateForm.ofRecords(ProjectState.class, computer.autonet.v1.ProjectState.getDefaultInstance());
    }

    @Override
    public Vocabulary<ProjectCommand> commands() {
        return Vocabulary.ofRecords(ProjectCommand.class, computer.autonet.v1.ProjectCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<ProjectEvent> events() {
        return Vocabulary.ofRecords(ProjectEvent.class, computer.autonet.v1.ProjectEvent.getDefaultInstance());
    }

    @Override
    public List<BlobId> blobs(ProjectEvent event) {
        if (event instanceof ProjectEvent.Founded founded) {
            return RoundPolicies.data(founded.terms()).blobs();
        }
        return event instanceof ProjectEvent.Proposed proposed
                ? List.of(proposed.bid().truth().ciphertext())
                : List.of();
    }
}
