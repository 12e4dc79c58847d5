package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.coordinator.CoordinatorEvent;
import computer.autonet.protocol.coordinator.CoordinatorRules;
import computer.autonet.protocol.coordinator.CoordinatorState;

/**
 * Hosts a coordinator's seats, bonds and service record.
 *
 * <p>{@link CoordinatorRules} decides each {@link CoordinatorCommand} against the {@link CoordinatorState}.
 * The specification is docs/spec/coordinator.md.
 */
public final class CoordinatorActor extends ProcessActor<CoordinatorState, CoordinatorCommand, CoordinatorEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.COORDINATOR, CoordinatorActor::new);

    private CoordinatorActor(ProcessPlacement placement) {
        super(placement);
    }
}
