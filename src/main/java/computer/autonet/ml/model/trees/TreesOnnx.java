package computer.autonet.ml.model.trees;

import computer.autonet.ml.weights.OnnxTreeWriter;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;

/** Exports trees with the input and output of every table model: numbers and one-hot categories in, logits or one value out. */
final class TreesOnnx {
    private final OnnxTreeWriter writer = new OnnxTreeWriter();
    private final ExampleSchema.Features features;

    /** Where each categorical column starts in the input; the last entry is the input's width. */
    private final int[] offsets;

    private TreesOnnx(ExampleSchema.Features features) {
        this.features = features;
        offsets = new int[features.categories().size() + 1];
        offsets[0] = features.numeric();
        for (int column = 0; column < features.categories().size(); column++) {
            offsets[column + 1] = offsets[column] + features.categories().get(column);
        }
    }

    /** With two classes, {@code outputs} is 2 and the trees give the second logit. */
    static byte[] write(TreeEnsemble ensemble, ExampleSchema.Features features, int outputs) {
        var export = new TreesOnnx(features);
        int scores = ensemble.shape().outputs();
        for (int i = 0; i < ensemble.trees().size(); i++) {
            export.add(ensemble.trees().get(i), outputs - scores + i % scores);
        }
        return export.writer.finish(export.offsets[features.categories().size()], outputs);
    }

    private void add(Tree tree, int output) {
        for (int split = 0; split < tree.splits(); split++) {
            int left = node(tree, tree.left(split));
            int right = node(tree, tree.right(split));
            int column = tree.input(split) - features.numeric();
            float threshold = tree.threshold(split);
            if (column < 0) {
                writer.split(tree.input(split), threshold, tree.missingLeft(split), left, right);
            } else if (threshold > -1 && threshold < features.categories().get(column)) {
                // The category's 1 goes left; its 0 counts as missing, and goes right.
                writer.split(offsets[column] + (int) threshold, 1, false, left, right);
            } else {
                // No row has this code, so all go right.
                writer.split(offsets[column], 0, false, left, right);
            }
        }
        for (int leaf = 0; leaf <= tree.splits(); leaf++) {
            writer.leaf(output, tree.value(leaf));
        }
        writer.endTree();
    }

    private static int node(Tree tree, int child) {
        return child >= 0 ? child : tree.splits() + ~child;
    }
}
