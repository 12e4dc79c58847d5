package computer.autonet.app.demo.adversary;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.ProposerDuty;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.task.TaskState;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A proposer that never reveals its truth ({@link Behaviour#WITHHOLD}). */
public final class WithholdingProposer extends ProposerDuty {
    public WithholdingProposer(ParticipantContext context, HoldoutSource supply) {
        super(context, supply);
    }

    @Override
    protected CompletionStage<Void> reveal(
            ProjectView.Running task, TaskState.AwaitingTruth waiting, List<BlobId> revealed) {
        context.tell(new WorkEvent.Misbehaved(waiting.terms().round(), "withholds the truth"));
        return NOTHING;
    }
}
