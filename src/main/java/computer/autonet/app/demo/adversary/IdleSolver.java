package computer.autonet.app.demo.adversary;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#IDLE}: the base as its update, which harms nobody and cost nothing. */
public final class IdleSolver extends CheatingSolver {
    public IdleSolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        context.tell(new WorkEvent.Misbehaved(terms.round(), "returns the base unchanged"));
        float[] values = base.toArray();
        var trace = new Trace(List.of(TrainingPoint.start(values).root()));
        return CompletableFuture.completedFuture(new Trainer.Trained(values, trace));
    }
}
