package computer.autonet.codec.kind;

import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeEvent;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;

/** Bridges to EVM chains. */
public final class BridgeKind implements KindDefinition<BridgeState, BridgeCommand, BridgeEvent> {
    @Override
    public Kind kind() {
        return BridgeRules.KIND;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<BridgeState, BridgeCommand, BridgeEvent>> rules() {
        return ByVersion.of(new BridgeRules());
    }

    @Override
    public StateForm<BridgeState> states() {
        return StateForm.ofRecords(BridgeState.class, computer.autonet.v1.BridgeState.getDefaultInstance());
    }

    @Override
    public Vocabulary<BridgeCommand> commands() {
        return Vocabulary.ofRecords(BridgeCommand.class, computer.autonet.v1.BridgeCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<BridgeEvent> events() {
        return Vocabulary.ofRecords(BridgeEvent.class, computer.autonet.v1.BridgeEvent.getDefaultInstance());
    }
}
