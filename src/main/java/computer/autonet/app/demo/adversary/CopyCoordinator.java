package computer.autonet.app.demo.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#COPY}: copies another coordinator's seal, which it cannot open. */
public final class CopyCoordinator extends CoordinatorDuty {
    public CopyCoordinator(ParticipantContext context) {
        super(context);
    }

    @Override
    protected CompletionStage<Void> seal(ProcessId task, TaskState.Sealing state) {
        Optional<Hash> anothers = state.seals().values().stream().findFirst();
        if (anothers.isEmpty()) {
            return NOTHING;
        }
        int round = state.seating().evidence().terms().round();
        context.tell(new WorkEvent.Misbehaved(round, "repeats another's seal"));
        return Duty.done(context.submit(task, new TaskCommand.SealVote(anothers.get())));
    }

    @Override
    protected CompletionStage<Void> open(ProcessId task, TaskState.Opening state) {
        return NOTHING;
    }
}
