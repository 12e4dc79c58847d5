package computer.autonet.app.demo.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#LAZY}: trains the first segment only, and commits to a trace in which all others change nothing. */
final class LazySolver extends CheatingSolver {
    LazySolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {

        TrainingPoint start = TrainingPoint.start(base.toArray());
        return advance(terms, start).thenCompose(first -> follow(terms, new ArrayList<>(List.of(start.root())), first));
    }

    private CompletionStage<Trainer.Trained> follow(TaskTerms terms, List<Hash> roots, TrainingPoint at) {
        roots.add(at.root());
        return at.step() == terms.recipe().steps()
                ? CompletableFuture.completedFuture(new Trainer.Trained(at.parameters(), new Trace(roots)))
                : advance(terms, at).thenCompose(next -> follow(terms, roots, next));
    }

    @Override
    protected CompletionStage<TrainingPoint> advance(TaskTerms terms, TrainingPoint from) {
        return from.step() == 0
                ? super.advance(terms, from)
                : CompletableFuture.completedFuture(new TrainingPoint(
                        Math.min(
                                terms.recipe().steps(),
                                from.step() + terms.recipe().segmentSteps()),
                        from.parameters(),
                        from.first(),
                        from.second()));
    }
}
