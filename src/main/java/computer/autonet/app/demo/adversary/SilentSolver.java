package computer.autonet.app.demo.adversary;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.task.TaskState;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A solver that commits and never reveals ({@link Behaviour#SILENT}). */
public final class SilentSolver extends CheatingSolver {
    public SilentSolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Void> reveal(ProcessId task, TaskState.Evidence evidence) {
        context.tell(new WorkEvent.Misbehaved(evidence.terms().round(), "does not reveal"));
        return NOTHING;
    }
}
