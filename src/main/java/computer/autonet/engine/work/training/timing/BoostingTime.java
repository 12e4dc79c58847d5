package computer.autonet.engine.work.training.timing;

import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.learning.TreeEnsemble;

/**
 * Estimates a slow core's time to train trees. It grows with the shard, which a step timed on one batch does not show (WORK-25).
 *
 * <p>The constants are fitted to CPU times on a busy 2.0 GHz Xeon, for 2,000 to 300,000 rows of 2 to 1,000 inputs. A tree took 0.5 to
 * 1.3 times its estimate there.
 */
public final class BoostingTime {
    private static final double BINNING_NANOS_PER_CELL = 160;
    private static final double SCORING_NANOS_PER_ROW = 45;
    private static final double GRADIENT_NANOS_PER_ROW = 100;
    private static final double HISTOGRAM_NANOS_PER_CELL = 7;
    private static final double SPLIT_NANOS_PER_HISTOGRAM = 2_500;
    private static final double NANOS_PER_MILLI = 1e6;

    private BoostingTime() {}

    /** The time to bin the rows, score them with a full ensemble and boost; 0 for a model without trees. */
    public static long millis(ModelDefinition model, long rows, int steps) {
        return BoostedFamily.shapeOf(model)
                .map(shape -> (long) (nanos(shape, rows, steps) / NANOS_PER_MILLI))
                .orElse(0L);
    }

    /** The time to score rows with a full ensemble, which a timed model does not have yet; 0 for a model without trees. */
    static double scoringMillis(ModelDefinition model, double rows) {
        return BoostedFamily.shapeOf(model)
                .map(shape -> SCORING_NANOS_PER_ROW * rows * shape.outputs() * shape.capacity() / NANOS_PER_MILLI)
                .orElse(0.0);
    }

    private static double nanos(TreeEnsemble.Shape shape, long rows, int steps) {
        long cells = rows * shape.inputs();
        double tree = GRADIENT_NANOS_PER_ROW * rows
                + HISTOGRAM_NANOS_PER_CELL * cells
                + SPLIT_NANOS_PER_HISTOGRAM * shape.leaves() * shape.inputs();
        return BINNING_NANOS_PER_CELL * cells
                + shape.outputs() * (SCORING_NANOS_PER_ROW * rows * shape.capacity() + steps * tree);
    }
}
