package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The trees that a bounty starts from, and the settings by which holders grow more (FIT-07). */
public final class BountyTrees {
    public static final int RATE_MICROS = 300_000;

    /** The owner's own training measures its loss after this many boosting steps each. */
    public static final int OWNER_STEPS = 25;

    private static final int MAX_OWNER_STEPS = 600;
    private static final int STEPS = 50;
    private static final int LEAVES = 8;
    private static final int BINS = 64;

    /** A large penalty makes a holder's trees weaker if it divides its rows among identities. */
    private static final int PENALTY_MILLIS = 40_000;

    /** One class among many has a small Hessian, which the large penalty would outweigh. */
    private static final int CLASS_PENALTY_MILLIS = 3_000;

    private BountyTrees() {}

    /** A model for the same data as {@code created}, whose only step predicts the best constant. */
    public static SavedModel start(SavedModel created, EncodedExamples rows) {
        ModelManifest old = created.manifest();
        int leaves = Math.min(LEAVES, TreeSettings.maxLeaves(old.schema(), BINS));
        int penalty = BoostingLoss.outputs(old.schema()) == 1 ? PENALTY_MILLIS : CLASS_PENALTY_MILLIS;
        return constant(created, rows, new TreeSettings(leaves, 10, BINS, penalty, 100, 70, 25, 0, false));
    }

    private static SavedModel constant(SavedModel created, EncodedExamples rows, TreeSettings settings) {
        ModelManifest old = created.manifest();
        var request = new ModelFamily.Request(old.preprocessing(), rows, rows.count(), Optional.empty(), 0);
        ModelManifest manifest = ClassWeights.of(old)
                .applyTo(TreesFamily.design(request, settings, 1).manifest());
        List<Tree> trees = new ArrayList<>();
        for (float score : constantScores(manifest, rows)) {
            trees.add(new Tree.Builder(1).build(score));
        }
        float[] parameters = new TreeEnsemble(TreesFamily.shape(manifest), trees).toArray();
        return new SavedModel(manifest, created.frozen(), created.preprocessing(), Parameters.of(parameters));
    }

    /**
     * The start of the owner's own training (FIT-12), with room for it. A model that only predicts a constant gives way to a new one
     * with the usual settings for these rows.
     */
    public static SavedModel forOwner(SavedModel initial, EncodedExamples rows) {
        SavedModel start = TreesFamily.usedSteps(initial) > 1
                ? initial
                : constant(initial, rows, new TreeDefaults(rows.schema(), rows.count()).settings());
        int capacity = TreesFamily.usedSteps(start) + MAX_OWNER_STEPS;
        return TreesFamily.withCapacity(start, Math.min(capacity, TreesFamily.maxCapacity(start.manifest())));
    }

    /** The boosting steps that the model has room for. */
    public static int freeSteps(SavedModel model) {
        return TreesFamily.shape(model.manifest()).capacity() - TreesFamily.usedSteps(model);
    }

    /** The best constant outputs for these rows. Two classes have one score, the second's log odds. */
    public static float[] constantScores(ModelManifest manifest, EncodedExamples rows) {
        if (rows.schema().target() instanceof ExampleSchema.Regression
                && !rows.schema().hasLogLink()) {
            double sum = 0;
            double weight = Double.MIN_NORMAL;
            for (int row = 0; row < rows.count(); row++) {
                sum += (double) rows.weight(row) * rows.target(row);
                weight += rows.weight(row);
            }
            return new float[] {(float) (sum / weight)};
        }
        return new BoostingLoss(rows, ClassWeights.of(manifest)).priors();
    }

    /** The boosting steps of each of that many updates: fewer than usual if the model would have no room for them. */
    public static int steps(SavedModel model, int updates) {
        int free = TreesFamily.maxCapacity(model.manifest()) - TreesFamily.usedSteps(model);
        return Math.max(1, Math.min(STEPS, free / updates));
    }
}
