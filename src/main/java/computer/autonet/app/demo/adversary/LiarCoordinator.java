package computer.autonet.app.demo.adversary;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#LIAR}: gives the true evidence, and scores that swap useful and useless updates. */
public final class LiarCoordinator extends CoordinatorDuty {
    public LiarCoordinator(ParticipantContext context) {
        super(context);
    }

    @Override
    protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
        return super.vote(task, evidence).thenApply(vote -> {
            context.tell(new WorkEvent.Misbehaved(evidence.terms().round(), "lies about the scores"));
            var scores = new TreeMap<Identity, Long>();
            vote.scores().forEach((solver, score) -> scores.put(solver, score > 0 ? 0 : Law.WHOLE));
            return vote.with(scores);
        });
    }
}
