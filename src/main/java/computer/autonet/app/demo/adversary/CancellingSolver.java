package computer.autonet.app.demo.adversary;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@link Behaviour#PAIR} and {@link Behaviour#TRIO}: no training, but a random step that all partners know. Each makes a multiple of
 * it, and without any one of them the average would be spoilt, so each looks indispensable.
 */
final class CancellingSolver extends CheatingSolver {
    /** Of each parameter; about as far as training moves one in a round. */
    private static final double LENGTH = 0.05;

    private final double multiple;

    CancellingSolver(ParticipantContext context, Optional<Examples> data, double multiple) {
        super(context, data);
        this.multiple = multiple;
    }

    /** The multiples of partners. */
    static double[] steps(int partners) {
        return partners == 2 ? new double[] {1, -1} : new double[] {-2, 1.5, 1.5};
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        context.tell(new WorkEvent.Misbehaved(terms.round(), "makes a step that its partners undo"));
        var random = new SplittableRandom(ByteBuffer.wrap(task.hash().toArray()).getLong());
        float[] values = base.toArray();
        for (int i = 0; i < values.length; i++) {
            values[i] += (float) (multiple * random.nextDouble(-LENGTH, LENGTH));
        }
        return CompletableFuture.completedFuture(
                new Trainer.Trained(values, new Trace(List.of(salt(terms).hash()))));
    }
}
