package computer.autonet.codec.kind;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalEvent;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.proposal.ProposalState;
import java.util.Optional;

/** What members of an organisation discuss and vote on. */
public final class ProposalKind implements KindDefinition<ProposalState, ProposalCommand, ProposalEvent> {
    @Override
    public Kind kind() {
        return ProposalRules.KIND;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(DaoRules.KIND);
    }

    @Override
    public ByVersion<Rules<ProposalState, ProposalCommand, ProposalEvent>> rules() {
        return ByVersion.of(new ProposalRules());
    }

    @Override
    public StateForm<ProposalState> states() {
        return StateForm.ofRecords(ProposalState.class, computer.autonet.v1.ProposalState.getDefaultInstance());
    }

    @Override
    public Vocabulary<ProposalCommand> commands() {
        return Vocabulary.ofRecords(ProposalCommand.class, computer.autonet.v1.ProposalCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<ProposalEvent> events() {
        return Vocabulary.ofRecords(ProposalEvent.class, computer.autonet.v1.ProposalEvent.getDefaultInstance());
    }

    @Override
    public Optional<Hash> votedDigest(ProposalState state, ProposalCommand command) {
        return state instanceof ProposalState.Put put ? Optional.of(VoteDigests.of(put.motion())) : Optional.empty();
    }
}
