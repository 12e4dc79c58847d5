package computer.autonet.codec.kind;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.Optional;

/** Organisations: members, treasury, and what they have decided. */
public final class DaoKind implements KindDefinition<DaoState, DaoCommand, DaoEvent> {
    @Override
    public Kind kind() {
        return DaoRules.KIND;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<DaoState, DaoCommand, DaoEvent>> rules() {
        return ByVersion.of(new DaoRules());
    }

    @Override
    public StateForm<DaoState> states() {
        return StateForm.ofRecords(DaoState.class, computer.autonet.v1.DaoState.getDefaultInstance());
    }

    @Override
    public Vocabulary<DaoCommand> commands() {
        return Vocabulary.ofRecords(DaoCommand.class, computer.autonet.v1.DaoCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<DaoEvent> events() {
        return Vocabulary.ofRecords(DaoEvent.class, computer.autonet.v1.DaoEvent.getDefaultInstance());
    }

    @Override
    public Optional<Hash> votedDigest(DaoState state, DaoCommand command) {
        return state instanceof DaoState.Founded dao && command instanceof DaoCommand.Approve approve
                ? Optional.of(VoteDigests.ofApproved(approve.numbers().stream()
                        .filter(number -> number != 0)
                        .map(number -> Tables.at(dao.proposals(), number))
                        .toList()))
                : Optional.empty();
    }
}
