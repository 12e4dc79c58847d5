package computer.autonet.ml.model.trees;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.port.training.EncodedExamples;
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
    public static final int RATE_MICROS = 150_000;

    private static final int STEPS = 30;
    private static final int LEAVES = 12;
    private static final int BINS = 64;

    private BountyTrees() {}

    /** A model for the same data as {@code created}, whose only step predicts the best constant. */
    public static SavedModel start(SavedModel created, EncodedExamples rows) {
        ModelManifest old = created.manifest();
        int leaves = Math.min(LEAVES, TreeSettings.maxLeaves(old.schema(), BINS));
        var settings = new TreeSettings(leaves, 10, BINS, 5_000, 100, 50, 50, 0);
        var request = new ModelFamily.Request(old.preprocessing(), rows, rows.count(), Optional.empty(), 0);
        ModelManifest manifest = ClassWeights.of(old)
                .applyTo(TreesFamily.design(request, settings, 1).manifest())
                .withRowWeights(old.hasRowWeights());
        List<Tree> trees = new ArrayList<>();
        for (float score : constantScores(manifest, rows)) {
            trees.add(new Tree.Builder(1).build(score));
        }
        float[] parameters = new TreeEnsemble(TreesFamily.shape(manifest), trees).toArray();
        return new SavedModel(manifest, created.frozen(), created.preprocessing(), Parameters.of(parameters));
    }

    /** The best constant outputs for these rows. Two classes have one score, the second's log odds. */
    public static float[] constantScores(ModelManifest manifest, EncodedExamples rows) {
        if (rows.schema().target() instanceof ExampleSchema.Regression && !rows.schema().hasLogLink()) {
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
