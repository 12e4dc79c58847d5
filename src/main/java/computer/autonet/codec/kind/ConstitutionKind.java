package computer.autonet.codec.kind;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionRules;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.Optional;

/** The constitution: principles, amendments, opinions. A network has one. */
public final class ConstitutionKind
        implements KindDefinition<ConstitutionState, ConstitutionCommand, ConstitutionEvent> {
    @Override
    public Kind kind() {
        return Kind.CONSTITUTION;
    }

    @Override
    public Existence existence() {
        return new Existence.PerNetwork();
    }

    @Override
    public ByVersion<Rules<ConstitutionState, ConstitutionCommand, ConstitutionEvent>> rules() {
        return ByVersion.of(new ConstitutionRules());
    }

    @Override
    public StateForm<ConstitutionState> states() {
        return StateForm.ofRecords(ConstitutionState.class, computer.autonet.v1.ConstitutionState.getDefaultInstance());
    }

    @Override
    public Vocabulary<ConstitutionCommand> commands() {
        return Vocabulary.ofRecords(
                ConstitutionCommand.class, computer.autonet.v1.ConstitutionCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<ConstitutionEvent> events() {
        return Vocabulary.ofRecords(
                ConstitutionEvent.class, computer.autonet.v1.ConstitutionEvent.getDefaultInstance());
    }

    @Override
    public Optional<Hash> votedDigest(ConstitutionState state, ConstitutionCommand command) {
        return command instanceof ConstitutionCommand.GiveOpinion opinion
                ? Optional.of(VoteDigests.of(Tables.at(state.amendments(), opinion.amendment())))
                : Optional.empty();
    }
}
