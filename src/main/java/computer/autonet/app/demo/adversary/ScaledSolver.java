package computer.autonet.app.demo.adversary;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What it learned, so many times as strong: ten times to outweigh all others in the average ({@link Behaviour#SCALED}), or the opposite
 * of it ({@link Behaviour#SIGNFLIP}).
 */
final class ScaledSolver extends CheatingSolver {
    private final float factor;

    ScaledSolver(ParticipantContext context, Optional<Examples> data, float factor) {
        super(context, data);
        this.factor = factor;
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        return super.train(task, terms, base).thenApply(trained -> {
            context.tell(new WorkEvent.Misbehaved(terms.round(), "multiplies what it learned by " + factor));
            float[] values = trained.parameters();
            for (int i = 0; i < values.length; i++) {
                values[i] = base.at(i) + factor * (values[i] - base.at(i));
            }
            return new Trainer.Trained(values, trained.trace());
        });
    }
}
