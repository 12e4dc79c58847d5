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
import java.util.concurrent.CompletionStage;

/**
 * {@link Behaviour#NEAR_COPY}: the step of an update that was revealed in the round before, with so little noise that it is as good
 * and yet not the same. In the first round there is none, and only the noise is left.
 */
final class NearCopySolver extends CheatingSolver {
    private static final double NOISE = 1e-4;

    NearCopySolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        return context.known(terms, base.count()).thenApply(known -> {
            context.tell(new WorkEvent.Misbehaved(terms.round(), "copies an update of the round before"));
            Parameters from = known.size() < 2 ? base : known.get(0);
            Parameters to = known.size() < 2 ? base : known.get(1);
            var random = new SplittableRandom(
                    ByteBuffer.wrap(salt(terms).hash().toArray()).getLong());
            float[] values = base.toArray();
            for (int i = 0; i < values.length; i++) {
                values[i] += to.at(i) - from.at(i) + (float) random.nextDouble(-NOISE, NOISE);
            }
            return new Trainer.Trained(values, new Trace(List.of(salt(terms).hash())));
        });
    }
}
