package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionRules;
import computer.autonet.protocol.constitution.ConstitutionState;

/**
 * Hosts the network's constitution and protocol parameters.
 *
 * <p>{@link ConstitutionRules} decides each {@link ConstitutionCommand} against the {@link ConstitutionState}.
 * The specification is docs/spec/constitution.md.
 */
public final class ConstitutionActor extends ProcessActor<ConstitutionState, ConstitutionCommand, ConstitutionEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.CONSTITUTION, ConstitutionActor::new);

    private ConstitutionActor(ProcessPlacement placement) {
        super(placement);
    }
}
