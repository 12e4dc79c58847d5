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
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#RANDOM}: the same random parameters whenever it is asked, from its own salt. */
public final class RandomSolver extends CheatingSolver {
    public RandomSolver(ParticipantContext context, Optional<Examples> data) {
        super(context, data);
    }

    @Override
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        context.tell(new WorkEvent.Misbehaved(terms.round(), "sends random parameters"));
        Hash seed = salt(terms).hash();
        var random = new SplittableRandom(ByteBuffer.wrap(seed.toArray()).getLong());
        float[] values = new float[base.count()];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) random.nextDouble(-1, 1);
        }
        return CompletableFuture.completedFuture(new Trainer.Trained(values, new Trace(List.of(seed))));
    }
}
