package computer.autonet.app.demo.adversary;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.util.concurrent.CompletionStage;

/**
 * {@link Behaviour#STAMP}: copies the solvers' checks as its witnesses. The rest of its vote is an honest seat's, which is the best
 * that a seat without a replay can hope for.
 */
public class StampingCoordinator extends CoordinatorDuty {
    public StampingCoordinator(ParticipantContext context) {
        super(context);
    }

    /** The vote with this seat's checks in place of witnesses. */
    static Vote stamped(Vote vote, TaskState.Evidence evidence, Identity seat) {
        return vote.withWitnesses(
                solver -> evidence.checks(solver).map(checks -> checks.bySeat().get(seat)));
    }

    @Override
    protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
        context.tell(new WorkEvent.Misbehaved(evidence.terms().round(), "copies the solvers' checks"));
        return super.vote(task, evidence).thenApply(vote -> stamped(vote, evidence, context.me()));
    }
}
