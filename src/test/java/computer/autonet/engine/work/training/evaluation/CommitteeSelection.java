package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Identity;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lets measurements in other packages select updates with the engines' own {@link AverageSelector}. */
public final class CommitteeSelection {
    private CommitteeSelection() {}

    /** The solvers whose updates a committee averages under the first law. */
    public static List<Identity> of(
            List<Identity> slots, int groups, Function<List<Identity>, Trainer.Measured> validate) {
        return new AverageSelector(Law.FIRST, validate.andThen(CompletableFuture::completedFuture))
                .select(slots, groups)
                .toCompletableFuture()
                .join()
                .averaged();
    }
}
