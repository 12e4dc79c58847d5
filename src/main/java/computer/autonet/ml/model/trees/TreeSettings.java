package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Map;
import java.util.TreeMap;

/**
 * How trees are grown (TREE-06).
 *
 * @param leaves the maximum per tree
 * @param minRows the sampled rows that each side of a split needs, estimated from its share of the Hessian
 * @param bins the maximum per numeric input
 * @param penaltyMillis the L2 penalty on leaves, in thousandths
 * @param rowPercent the share of the rows that choose a tree's splits
 * @param columnPercent the share of the inputs that a split chooses from
 * @param randomPercent the share of trees that try one random threshold per numeric input, which smooths the model
 * @param warmUpSteps the model's size from which trees get the full learning rate
 * @param adaptive whether it grows trees by the rules for large tables (TREE-09 to TREE-11)
 */
public record TreeSettings(
        int leaves,
        int minRows,
        int bins,
        int penaltyMillis,
        int rowPercent,
        int columnPercent,
        int randomPercent,
        int warmUpSteps,
        boolean adaptive) {
    /** The histograms of all leaves together then take 256 MiB. */
    private static final int MAX_HISTOGRAM_BINS = 1 << 25;

    private static final double FIRST_RATE_SHARE = 0.2;

    /** A model of a large table may continue on a small one. */
    private static final int MIN_SAMPLE = 20_000;

    /** It is left out while it is off, as in the manifests of release 0.6. */
    private static final String ADAPTIVE = "adaptive";

    /** Reads a manifest's settings; throws RECIPE_INVALID if one is missing or out of range. */
    static TreeSettings read(ModelSettings settings) {
        return new TreeSettings(
                settings.integer("leaves", 2, TreeEnsemble.MAX_LEAVES),
                settings.integer("min-rows", 1, EncodedExamples.MAX_COUNT),
                settings.integer("bins", BinnedColumn.RESERVED_BINS + 2, BinnedColumn.MAX_BINS),
                settings.integer("l2-millis", 1, 1_000_000),
                settings.integer("row-percent", 1, 100),
                settings.integer("column-percent", 1, 100),
                settings.integer("random-percent", 0, 100),
                settings.integer("warm-up", 0, Tree.MAX_VALUE),
                settings.has(ADAPTIVE) && settings.integer(ADAPTIVE, 1, 1) == 1);
    }

    Map<String, String> toMap() {
        Map<String, String> map = new TreeMap<>(Map.of(
                "leaves",
                String.valueOf(leaves),
                "min-rows",
                String.valueOf(minRows),
                "bins",
                String.valueOf(bins),
                "l2-millis",
                String.valueOf(penaltyMillis),
                "row-percent",
                String.valueOf(rowPercent),
                "column-percent",
                String.valueOf(columnPercent),
                "random-percent",
                String.valueOf(randomPercent),
                "warm-up",
                String.valueOf(warmUpSteps)));
        if (adaptive) {
            map.put(ADAPTIVE, "1");
        }
        return map;
    }

    /** The rows that an adaptive tree samples (TREE-09). */
    int sampleSize(int rows) {
        return Math.max(Math.min(rows, MIN_SAMPLE), rows * rowPercent / 100);
    }

    double penalty() {
        return penaltyMillis / 1e3;
    }

    /** A noisy table is fitted early and needs small steps. One that is still improving later can take large ones. */
    double rateShare(int step) {
        return step >= warmUpSteps ? 1 : FIRST_RATE_SHARE + (1 - FIRST_RATE_SHARE) * step / warmUpSteps;
    }

    /** The most leaves whose histograms fit in memory. */
    static int maxLeaves(ExampleSchema schema, int bins) {
        var features = (ExampleSchema.Features) schema.input();
        return MAX_HISTOGRAM_BINS
                / (bins * features.numeric()
                        + BinnedColumn.MAX_BINS * features.categories().size());
    }

    /** The shape of a vector with no room for trees. */
    TreeEnsemble.Shape shape(ExampleSchema schema) {
        return new TreeEnsemble.Shape(BoostingLoss.outputs(schema), leaves, inputs(schema), 0);
    }

    static int inputs(ExampleSchema schema) {
        var features = (ExampleSchema.Features) schema.input();
        return features.numeric() + features.categories().size();
    }
}
