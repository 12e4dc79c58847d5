package computer.autonet.codec.kind;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeRules;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.List;

/** The committee, which makes the network's beacons and certifies its logs. A network has one. */
public final class CommitteeKind implements KindDefinition<CommitteeState, CommitteeCommand, CommitteeEvent> {
    @Override
    public Kind kind() {
        return Kind.COMMITTEE;
    }

    @Override
    public Existence existence() {
        return new Existence.PerNetwork();
    }

    @Override
    public ByVersion<Rules<CommitteeState, CommitteeCommand, CommitteeEvent>> rules() {
        return ByVersion.of(new CommitteeRules());
    }

    @Override
    public StateForm<CommitteeState> states() {
        return StateForm.ofRecords(CommitteeState.class, computer.autonet.v1.CommitteeState.getDefaultInstance());
    }

    @Override
    public Vocabulary<CommitteeCommand> commands() {
        return Vocabulary.ofRecords(CommitteeCommand.class, computer.autonet.v1.CommitteeCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<CommitteeEvent> events() {
        return Vocabulary.ofRecords(CommitteeEvent.class, computer.autonet.v1.CommitteeEvent.getDefaultInstance());
    }

    @Override
    public List<BlobId> blobs(CommitteeEvent event) {
        return event instanceof CommitteeEvent.Certified certified ? List.of(certified.batch()) : List.of();
    }

    @Override
    public List<BlobId> blobsInUse(CommitteeState state) {
        return state.certification().open().stream()
                .map(proposal -> proposal.certificate().batch())
                .toList();
    }
}
