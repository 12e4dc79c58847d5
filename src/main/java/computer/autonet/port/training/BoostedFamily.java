package computer.autonet.port.training;

import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Optional;

/** A family whose parameters are a {@link TreeEnsemble}. Its updates are appended instead of averaged (LEARN-12). */
public interface BoostedFamily extends ModelFamily {
    /** Bounds rows times outputs of one example set, whose scores are held in memory (TREE-08). */
    long MAX_SCORES = 1 << 26;

    /** The fewest rows in any leaf that is grown on private data (FIT-08). */
    int MIN_PRIVATE_LEAF_ROWS = 20;

    /** The setting whose presence turns that minimum on. It does not change the parameters' shape. */
    String PRIVATE_ROWS = "private-rows";

    /** The plan by which a holder of private data trains, whatever the project's manifest says. */
    static TrainingPlan forPrivateRows(TrainingPlan plan) {
        return plan.model() instanceof ModelManifest manifest
                        && shapeOf(manifest).isPresent()
                ? plan.withModel(manifest.withSetting(PRIVATE_ROWS, "1"))
                : plan;
    }

    /** Throws EXAMPLES_MISMATCH if even a tree without splits would rest on too few private rows. */
    static void requirePrivateRows(int rows) {
        if (rows < MIN_PRIVATE_LEAF_ROWS) {
            throw new TrainingException(
                    TrainingException.Reason.EXAMPLES_MISMATCH,
                    "each leaf of a published tree needs " + MIN_PRIVATE_LEAF_ROWS + " rows, and the data has " + rows,
                    "bring more rows");
        }
    }

    /** The shape of an untrusted manifest's ensemble; throws RECIPE_INVALID if it has none. */
    TreeEnsemble.Shape ensembleShape(ModelManifest manifest);

    /** Throws EXAMPLES_MISMATCH if an example set with this many rows exceeds {@link #MAX_SCORES}. */
    static void requireRows(TreeEnsemble.Shape shape, long rows) {
        if (rows * shape.outputs() > MAX_SCORES) {
            throw new TrainingException(
                    TrainingException.Reason.EXAMPLES_MISMATCH,
                    "trees for " + shape.outputs() + " classes take at most " + MAX_SCORES / shape.outputs()
                            + " rows at once, not " + rows,
                    "use fewer rows, or --model mlp");
        }
    }

    /** Empty unless the model's family is installed and boosted. */
    static Optional<TreeEnsemble.Shape> shapeOf(ModelDefinition model) {
        return model instanceof ModelManifest manifest
                ? ModelFamily.installed().stream()
                        .filter(family -> family.name().equals(manifest.family()))
                        .findFirst()
                        .filter(BoostedFamily.class::isInstance)
                        .map(family -> ((BoostedFamily) family).ensembleShape(manifest))
                : Optional.empty();
    }
}
