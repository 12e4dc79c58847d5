package computer.autonet.engine.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#LAZY}: trains the first segment only, and commits to a trace in which all others change nothing. */
final class LazySolver extends CheatingSolver {
    LazySolver(ParticipantContext context, Examples data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        TrainingPlan plan = plan(terms);
        TrainingPoint start = TrainingPoint.start(base.toArray());
        return advance(plan, start).thenCompose(first -> follow(plan, new ArrayList<>(List.of(start.root())), first));
    }

    private CompletionStage<Trainer.Trained> follow(TrainingPlan plan, List<Hash> roots, TrainingPoint at) {
        roots.add(at.root());
        return at.step() == plan.steps()
                ? CompletableFuture.completedFuture(new Trainer.Trained(at.parameters(), new Trace(roots)))
                : advance(plan, at).thenCompose(next -> follow(plan, roots, next));
    }

    @Override
    protected CompletionStage<TrainingPoint> advance(TrainingPlan plan, TrainingPoint from) {
        return from.step() == 0
                ? super.advance(plan, from)
                : CompletableFuture.completedFuture(new TrainingPoint(
                        Math.min(plan.steps(), from.step() + plan.segmentSteps()),
                        from.parameters(),
                        from.first(),
                        from.second()));
    }
}
