package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;

/** The agreed outcome of a training on owner-supplied data that overflows: the unchanged base and a fixed trace (OWNED-10). */
public final class Divergence {
    public static final Trace TRACE = new Trace(List.of(Hash.digest("autonet/diverged/1")));

    private Divergence() {}

    public static Trainer.Trained from(Parameters base) {
        return new Trainer.Trained(base.toArray(), TRACE);
    }
}
