package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.solver.SolverEvent;
import computer.autonet.protocol.solver.SolverRules;
import computer.autonet.protocol.solver.SolverState;

/**
 * Hosts a solver's capacity, assignments and service record.
 *
 * <p>{@link SolverRules} decides each {@link SolverCommand} against the {@link SolverState}.
 * The specification is docs/spec/solver.md.
 */
public final class SolverActor extends ProcessActor<SolverState, SolverCommand, SolverEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.SOLVER, SolverActor::new);

    private SolverActor(ProcessPlacement placement) {
        super(placement);
    }
}
