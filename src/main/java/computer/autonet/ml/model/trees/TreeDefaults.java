package computer.autonet.ml.model.trees;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.List;

/** The settings and schedule of a new model, from the size of its table. docs/spec/trees.md says how they were chosen. */
record TreeDefaults(ExampleSchema schema, long rows) {
    /** A new model has room for the default schedule of this many solvers. */
    static final int USUAL_SOLVERS = 3;

    private static final int STEPS = 25;
    private static final int MIN_ROUNDS = 8;
    private static final int WIDE_INPUTS = 200;
    private static final int RATE_MICROS = 200_000;
    private static final int WARM_UP_STEPS = 3 * USUAL_SOLVERS * STEPS;
    private static final int MAX_ROUNDS = 24;
    private static final int TINY_ROWS = 500;
    private static final int LARGE_ROWS = 100_000;

    /** Rows times rounds of a lone solver, which bounds the time of tables up to a million rows. */
    private static final long MAX_ROW_ROUNDS = 10_000_000;

    private static final int MIN_LARGE_ROUNDS = 10;

    /** A lone solver's tree chooses its splits on at most about this many rows; more hardly improve them. */
    private static final long MAX_SAMPLED_ROWS = 300_000;

    /** A file of 100,000 rows keeps more than this for training. */
    private static final int ADAPTIVE_ROWS = 75_000;

    /** The rows of an adaptive tree's sample, at most. */
    private static final long ADAPTIVE_SAMPLE = 100_000;

    /** With more, each leaf takes longer to search and finds more splits by chance, so adaptive trees are half as large. */
    private static final int MANY_INPUTS = 50;

    private static final int ADAPTIVE_STEPS = 1_000;
    private static final int ADAPTIVE_RATE_MICROS = 240_000;

    private static final int FULL_PENALTY_ROWS_PER_CLASS = 80;

    /** The largest model that a gateway serves. */
    private static final int SERVED_PARAMETERS = 4 << 20;

    TreeSettings settings() {
        // Among many inputs few may matter, and a split must have a good chance to find them.
        return TreeSettings.inputs(schema) > WIDE_INPUTS
                ? settings(leaves(), 1, 1_000, 75, 35)
                : settings(leaves(), 1, 1_000, 50, 50);
    }

    /** Shallower, deeper, smoother, greedier and more strongly penalized trees. */
    List<TreeSettings> variants() {
        return List.of(
                settings(Math.max(3, leaves() / 4), 1, 3_000, 50, 50),
                settings(2 * leaves(), 1, 300, 50, 50),
                settings(leaves(), 1, 1_000, 70, 100),
                settings(leaves(), 1, 300, 100, 0),
                settings(leaves(), 3, 10_000, 25, 50));
    }

    private int leaves() {
        int max = rows < 50_000 ? 31 : rows < 300_000 ? 63 : 127;
        return (int) Math.max(6, Math.min(max, rows / 20 / BoostingLoss.outputs(schema)));
    }

    private TreeSettings settings(
            int wantedLeaves, int minRowsFactor, int penaltyMillis, int columnPercent, int randomPercent) {
        int inputs = TreeSettings.inputs(schema);
        int bins = rows < 2_000 || inputs > WIDE_INPUTS ? 64 : BinnedColumn.MAX_BINS;
        int maxTreeSize = SERVED_PARAMETERS / (USUAL_SOLVERS * MIN_ROUNDS * STEPS * BoostingLoss.outputs(schema));
        int leaves = Math.min(wantedLeaves, TreeSettings.maxLeaves(schema, bins));
        while (Tree.size(leaves) > maxTreeSize) {
            leaves--;
        }
        int minRows = rows < 200 ? 2 : rows < 50_000 ? 5 : 20;
        return new TreeSettings(
                leaves,
                minRowsFactor * minRows,
                bins,
                scaledPenalty(penaltyMillis),
                70,
                columnPercent,
                randomPercent,
                WARM_UP_STEPS,
                false);
    }

    /** A class of few rows has a small Hessian. The full penalty would outweigh it, and the last round would end underfitted. */
    private int scaledPenalty(int millis) {
        int outputs = BoostingLoss.outputs(schema);
        long rowsPerClass = Math.max(1, Math.min(FULL_PENALTY_ROWS_PER_CLASS, rows / outputs));
        return outputs == 1 ? millis : (int) (millis * rowsPerClass / FULL_PENALTY_ROWS_PER_CLASS);
    }

    /** The rounds are a ceiling for early stopping. Where the vector is too small for them, rounds are cut before steps. */
    ModelFamily.Hyperparameters schedule(TreeEnsemble.Shape shape, int solvers) {
        return schedule(shape, solvers, rows < TINY_ROWS ? MIN_ROUNDS : rows < 50_000 ? 16 : MAX_ROUNDS);
    }

    /**
     * The schedule of a lone solver, which grows the trees of three at a third of their rate. A tiny table's time goes into the rounds
     * themselves, so it gets few. A large table is as well fitted by fewer trees at a higher rate.
     */
    ModelFamily.Hyperparameters localSchedule(TreeEnsemble.Shape shape, boolean adaptive) {
        if (adaptive && rows >= ADAPTIVE_ROWS) {
            // Each round copies and hashes the room for all trees, so rounds are long, and several outputs get less
            // room.
            ModelFamily.Hyperparameters lone =
                    schedule(shape, 1, shape.outputs() == 1 ? ADAPTIVE_STEPS / STEPS : MAX_ROUNDS);
            return schedule(lone.rounds() / 2, 2 * lone.steps(), ADAPTIVE_RATE_MICROS);
        }
        ModelFamily.Hyperparameters usual = schedule(shape, USUAL_SOLVERS, MAX_ROUNDS);
        int steps = USUAL_SOLVERS * usual.steps();
        if (rows < TINY_ROWS) {
            return schedule(3, Math.min(steps, 64), 100_000);
        }
        if (rows < LARGE_ROWS) {
            return schedule(usual.rounds(), steps, 67_000);
        }
        long affordable = Math.max(MIN_LARGE_ROUNDS, MAX_ROW_ROUNDS / rows);
        return schedule((int) Math.min(usual.rounds(), affordable), Math.min(steps, 50), 150_000);
    }

    /** The settings for {@link #localSchedule}. Without {@code adaptive} they are those of release 0.6, whose runs may continue. */
    TreeSettings local(TreeSettings usual, boolean adaptive) {
        if (adaptive && rows >= ADAPTIVE_ROWS) {
            return adaptive(usual);
        }
        if (rows < LARGE_ROWS) {
            return usual;
        }
        long shardRows = Math.min(rows, EncodedExamples.MAX_COUNT);
        return new TreeSettings(
                usual.leaves(),
                usual.minRows(),
                usual.bins(),
                10 * usual.penaltyMillis(),
                (int) Math.min(usual.rowPercent(), 100 * MAX_SAMPLED_ROWS / shardRows),
                usual.columnPercent(),
                usual.randomPercent(),
                25,
                false);
    }

    private TreeSettings adaptive(TreeSettings usual) {
        long fitting = EncodedExamples.MAX_LOCAL_BYTES
                / (Integer.BYTES + schema.input().maxBytes());
        long shardRows = Math.min(Math.min(rows, EncodedExamples.MAX_COUNT), fitting);
        return new TreeSettings(
                TreeSettings.inputs(schema) > MANY_INPUTS ? Math.max(2, usual.leaves() / 2) : usual.leaves(),
                usual.minRows(),
                usual.bins(),
                30 * usual.penaltyMillis(),
                (int) Math.min(50, 100 * ADAPTIVE_SAMPLE / shardRows),
                (100 + usual.columnPercent()) / 2,
                usual.randomPercent() * 3 / 5,
                0,
                true);
    }

    private ModelFamily.Hyperparameters schedule(TreeEnsemble.Shape shape, int solvers, int wanted) {
        int served = Math.min(Tree.MAX_VALUE, (SERVED_PARAMETERS - TreeEnsemble.HEADER_SIZE) / shape.stepSize());
        int rounds = Math.max(MIN_ROUNDS, Math.min(wanted, served / (solvers * STEPS)));
        int steps = Math.max(1, Math.min(STEPS, TreesFamily.maxCapacity(shape) / (solvers * rounds)));
        return schedule(rounds, steps, RATE_MICROS);
    }

    private static ModelFamily.Hyperparameters schedule(int rounds, int steps, int rateMicros) {
        return new ModelFamily.Hyperparameters(rounds, steps, TrainingPlan.MAX_BATCH, rateMicros, steps);
    }
}
