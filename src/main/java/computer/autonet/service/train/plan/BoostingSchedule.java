package computer.autonet.service.train.plan;

import computer.autonet.engine.work.training.timing.BoostingTime;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.UserError;
import java.util.Locale;

/** Sizes a tree model for its project. The parameter vector has a fixed length, so it needs room for every solver's steps. */
public record BoostingSchedule(SavedModel model, int solvers, int steps) {
    /** Each segment hashes the whole vector, but a check yields to other work only between segments. */
    private static final long SEGMENT_MILLIS = 10_000;

    /** The most rounds whose trees fit beside those that the model already has. */
    public int maxRounds() {
        return freeSteps() / (solvers * steps);
    }

    /** The same trees, with room for exactly {@code rounds} more rounds. */
    public SavedModel withRoomFor(int rounds) {
        if (rounds > maxRounds()) {
            throw tooLarge(rounds);
        }
        return TreesFamily.withCapacity(model, TreesFamily.usedSteps(model) + rounds * solvers * steps);
    }

    int segmentSteps(long rows) {
        long growing =
                BoostingTime.millis(model.manifest(), rows, steps) - BoostingTime.millis(model.manifest(), rows, 0);
        return (int) ((steps - 1) / (1 + growing / SEGMENT_MILLIS) + 1);
    }

    private int freeSteps() {
        return TreesFamily.maxCapacity(model.manifest()) - TreesFamily.usedSteps(model);
    }

    private UserError tooLarge(int rounds) {
        String remedy = maxRounds() > 0 ? "use --rounds " + maxRounds() + ", or fewer" : "use fewer";
        return new UserError(
                "FLAG_INVALID",
                String.format(
                        Locale.ROOT,
                        "--rounds %d, --solvers %d and --steps %d make %,d boosting steps, and this model has room for %,d",
                        rounds,
                        solvers,
                        steps,
                        (long) rounds * solvers * steps,
                        freeSteps()),
                freeSteps() == 0 ? "train a new model, without --from" : remedy + " --steps or --solvers");
    }
}
