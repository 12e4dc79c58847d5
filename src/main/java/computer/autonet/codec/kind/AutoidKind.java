package computer.autonet.codec.kind;

import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidEvent;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;

/** Trees of Auto IDs. */
public final class AutoidKind implements KindDefinition<AutoidState, AutoidCommand, AutoidEvent> {
    @Override
    public Kind kind() {
        return AutoidRules.KIND;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<AutoidState, AutoidCommand, AutoidEvent>> rules() {
        return ByVersion.of(new AutoidRules());
    }

    @Override
    public StateForm<AutoidState> states() {
        return StateForm.ofRecords(AutoidState.class, computer.autonet.v1.AutoidState.getDefaultInstance());
    }

    @Override
    public Vocabulary<AutoidCommand> commands() {
        return Vocabulary.ofRecords(AutoidCommand.class, computer.autonet.v1.AutoidCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<AutoidEvent> events() {
        return Vocabulary.ofRecords(AutoidEvent.class, computer.autonet.v1.AutoidEvent.getDefaultInstance());
    }
}
