package computer.autonet.app.demo.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#COPYCAT}: copies another solver's commitment, which it cannot open. */
public final class CopycatSolver extends CheatingSolver {
    public CopycatSolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Void> commit(ProcessId task, TaskState.Committing state) {
        Optional<Hash> anothers = state.commitments().values().stream().findFirst();
        if (anothers.isEmpty()) {
            return NOTHING;
        }
        context.tell(new WorkEvent.Misbehaved(state.terms().round(), "repeats another's commitment"));
        return Duty.done(context.submit(task, new TaskCommand.Commit(anothers.get())));
    }

    @Override
    protected CompletionStage<Void> reveal(ProcessId task, TaskState.Evidence evidence) {
        return NOTHING;
    }
}
