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
 * Hosts the validator set, which produces beacons and checkpoints.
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
