package computer.autonet.app.demo.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@link Behaviour#LAZY}: gives everybody the full score, with invented evidence. All of them invent the same, so that several are a
 * {@link Behaviour#CARTEL}, and right wherever they have more than half of the seats.
 */
public final class LazyCoordinator extends CoordinatorDuty {
    public LazyCoordinator(ParticipantContext context) {
        super(context);
    }

    @Override
    protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
        context.tell(new WorkEvent.Misbehaved(evidence.terms().round(), "votes without measuring"));
        var scores = new TreeMap<Identity, Long>();
        evidence.solutions().keySet().forEach(solver -> scores.put(solver, Law.WHOLE));
        Hash madeUp = Hash.digest("lazy " + evidence.terms().reference());
        var vote = StampingCoordinator.stamped(
                new Vote(
                        List.of(),
                        List.of(),
                        scores,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Tables.empty(),
                        madeUp,
                        Optional.empty(),
                        Tables.empty()),
                evidence,
                context.me());
        return CompletableFuture.completedFuture(
                evidence.terms().hasOwnerData() ? vote.with(RoundReport.of("accuracy", 1, 0, List.of())) : vote);
    }
}
