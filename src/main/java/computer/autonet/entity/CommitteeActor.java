package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeRules;
import computer.autonet.protocol.committee.CommitteeState;

/**
 * Hosts the network's validator set. Each validator submits a proof of its verifiable random function (VRF), and the hash of their
 * outputs is the next beacon. The validators also sign checkpoints of all logs. This is not a round's committee of coordinators,
 * which the project draws from a beacon ({@code protocol.project.Draws}).
 *
 * <p>{@link CommitteeRules} decides each {@link CommitteeCommand} against the {@link CommitteeState}.
 * The specification is docs/spec/committee.md.
 */
public final class CommitteeActor extends ProcessActor<CommitteeState, CommitteeCommand, CommitteeEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.COMMITTEE, CommitteeActor::new);

    private CommitteeActor(ProcessPlacement placement) {
        super(placement);
    }
}
