package computer.autonet.codec.kind;

import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentEvent;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;

/** Deployments of the safe cloud. */
public final class DeploymentKind implements KindDefinition<DeploymentState, DeploymentCommand, DeploymentEvent> {
    @Override
    public Kind kind() {
        return DeploymentRules.KIND;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<DeploymentState, DeploymentCommand, DeploymentEvent>> rules() {
        return ByVersion.of(new DeploymentRules());
    }

    @Override
    public StateForm<DeploymentState> states() {
        return StateForm.ofRecords(DeploymentState.class, computer.autonet.v1.DeploymentState.getDefaultInstance());
    }

    @Override
    public Vocabulary<DeploymentCommand> commands() {
        return Vocabulary.ofRecords(
                DeploymentCommand.class, computer.autonet.v1.DeploymentCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<DeploymentEvent> events() {
        return Vocabulary.ofRecords(DeploymentEvent.class, computer.autonet.v1.DeploymentEvent.getDefaultInstance());
    }
}
