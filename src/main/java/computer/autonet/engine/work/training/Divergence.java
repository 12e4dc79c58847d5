package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The agreed outcome of a training on owner-supplied data that overflows: the unchanged base and a fixed trace (OWNED-10). */
public final class Divergence {
    static final Trace TRACE = new Trace(List.of(Hash.digest("autonet/diverged/1")));

    private Divergence() {}

    public static Trainer.Trained from(Parameters base) {
        return new Trainer.Trained(base.toArray(), TRACE);
    }

    /** Turns a divergence into that outcome. On solver-supplied data it remains a failure. */
    static CompletionStage<Trainer.Trained> recover(
            TaskTerms terms, Parameters base, CompletionStage<Trainer.Trained> training) {
        return terms.hasOwnerData()
                ? TrainingReplay.outcome(training).thenApply(trained -> trained.orElseGet(() -> from(base)))
                : training;
    }
}
