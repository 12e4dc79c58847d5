package computer.autonet.app.demo.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#FORGE}: a true update with one invented point in its trace, as if a part of the steps had been left out. */
public final class ForgingSolver extends CheatingSolver {
    public ForgingSolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        return super.train(task, terms, base).thenApply(trained -> {
            context.tell(new WorkEvent.Misbehaved(terms.round(), "makes up its trace"));
            List<Hash> points = new ArrayList<>(trained.trace().points());
            points.set(points.size() / 2, salt(terms).hash());
            return new Trainer.Trained(trained.parameters(), new Trace(points));
        });
    }
}
