package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The exact Shapley values of boosted trees, where an absent input follows both sides of a split in proportion to their covers
 * (path-dependent TreeSHAP). Threads can share it.
 *
 * <p>For a leaf of value v, let o(j) be 1 if the row passes all tests of input j on the leaf's path, z(j) the share of rows that do,
 * and f(j) = (1 - t) z(j) + t o(j). Shapley's weights are Beta integrals, so input i gets the integral over t in [0, 1] of
 * v (o(i) - z(i)) / f(i) times the product of all f(j). That is a polynomial, which a few quadrature points integrate exactly. For
 * each point, one pass down the tree forms the products and one pass up sums them. Both run on a block of rows without branches, so
 * that the JIT compiler vectorizes them.
 */
public final class TreeShap {
    private static final int BLOCK_ROWS = 256;
    private static final int COST_PER_LEAF = 20;

    private final TreeEnsemble.Shape shape;
    private final List<ShapTree> trees;
    private final List<List<GaussLegendre>> rules;
    private final int[] columnOfInput;
    private final int columns;

    /**
     * Prepares the trees.
     *
     * @param covers a positive weight for each leaf of each tree
     * @param columnOfInput the column that gets each input's value
     */
    public TreeShap(TreeEnsemble ensemble, List<int[]> covers, int[] columnOfInput) {
        shape = ensemble.shape();
        trees = IntStream.range(0, covers.size())
                .mapToObj(i -> new ShapTree(ensemble.trees().get(i), covers.get(i)))
                .toList();
        rules = IntStream.rangeClosed(
                        0, trees.stream().mapToInt(TreeShap::points).max().orElse(0))
                .mapToObj(GaussLegendre::rule)
                .toList();
        this.columnOfInput = columnOfInput.clone();
        columns = Arrays.stream(columnOfInput).max().orElseThrow() + 1;
    }

    /** How many of the rows reach each leaf of each tree. */
    public static List<int[]> leafCounts(TreeEnsemble ensemble, EncodedExamples rows) {
        return TreeScorer.leafCounts(ensemble.trees(), rows);
    }

    private static int points(ShapTree tree) {
        return (tree.depth + 1) / 2;
    }

    /** Each output's score if no input is known. */
    public double[] bases() {
        double[] bases = new double[shape.outputs()];
        for (int i = 0; i < trees.size(); i++) {
            bases[i % bases.length] += trees.get(i).mean;
        }
        return bases;
    }

    /** The contributions by row, output and column. With the output's base they add up to its score. */
    public double[][][] contributions(EncodedExamples rows, ParallelLoop loop) {
        double[][][] result = new double[rows.count()][shape.outputs()][columns];
        loop.runEach(
                (rows.count() + BLOCK_ROWS - 1) / BLOCK_ROWS,
                (long) COST_PER_LEAF * shape.leaves() * trees.size() * rows.count(),
                block -> new Block(rows, block * BLOCK_ROWS).explain(result));
        return result;
    }

    /** The working arrays of some rows. The last index of each is the row. */
    private final class Block {
        private final int firstRow;
        private final int size;
        private final int numeric;
        private final float[][] inputs;

        /** By node: 1 if the row follows its edge and the earlier edges of the same input, else 0. */
        private final double[][] passes;

        /** By node: the product along its path, and after the pass up the sum over its leaves. */
        private final double[][] products;

        Block(EncodedExamples rows, int firstRow) {
            this.firstRow = firstRow;
            size = Math.min(BLOCK_ROWS, rows.count() - firstRow);
            numeric = ((ExampleSchema.Features) rows.schema().input()).numeric();
            inputs = new float[shape.inputs()][size];
            for (int input = 0; input < inputs.length; input++) {
                TreeScorer.readColumn(rows, input, firstRow, inputs[input]);
            }
            passes = new double[2 * shape.leaves() - 1][size];
            products = new double[passes.length][size];
            Arrays.fill(passes[0], 1);
            Arrays.fill(products[0], 1);
        }

        void explain(double[][][] result) {
            for (int output = 0; output < shape.outputs(); output++) {
                double[][] sums = new double[columns][size];
                for (int i = output; i < trees.size(); i += shape.outputs()) {
                    add(trees.get(i), sums);
                }
                for (int row = 0; row < size; row++) {
                    for (int column = 0; column < columns; column++) {
                        result[firstRow + row][output][column] = sums[column][row];
                    }
                }
            }
        }

        private void add(ShapTree tree, double[][] sums) {
            for (int split = 0; split < tree.tree.splits(); split++) {
                route(tree, split);
            }
            for (GaussLegendre point : rules.get(points(tree))) {
                passDown(tree, point.position());
                passUp(tree, point, sums);
            }
        }

        /** TREE-03. */
        private void route(ShapTree tree, int split) {
            float[] values = inputs[tree.tree.input(split)];
            boolean isNumber = tree.tree.input(split) < numeric;
            float threshold = tree.tree.threshold(split);
            float category = (float) (int) threshold;
            boolean missingLeft = tree.tree.missingLeft(split);
            double[] before = passes[tree.previous[tree.left(split)]];
            double[] left = passes[tree.left(split)];
            double[] right = passes[tree.right(split)];
            for (int row = 0; row < size; row++) {
                float value = values[row];
                boolean goesLeft = isNumber ? (value == 0 ? missingLeft : value <= threshold) : value == category;
                left[row] = goesLeft ? before[row] : 0;
                right[row] = before[row] - left[row];
            }
        }

        /** An edge replaces the factor f of the previous edge of its input. */
        private void passDown(ShapTree tree, double t) {
            int splits = tree.tree.splits();
            for (int node = 1; node < tree.parent.length; node++) {
                int previous = tree.previous[node];
                double value = node < splits ? 1 : tree.tree.value(node - splits);
                double replaced = value / ((1 - t) * tree.share[previous] + t);
                double failedEarlier = value * tree.share[node] / tree.share[previous];
                double failedHere = (1 - t) * tree.share[node] * replaced;
                multiply(
                        products[node],
                        products[tree.parent[node]],
                        failedEarlier,
                        failedHere - failedEarlier,
                        passes[previous],
                        t * replaced,
                        passes[node]);
            }
        }

        /** An edge likewise replaces the previous edge's (o - z) / f, for the leaves below it. */
        private void passUp(ShapTree tree, GaussLegendre point, double[][] sums) {
            for (int node = tree.parent.length - 1; node > 0; node--) {
                if (node < tree.tree.splits()) {
                    sum(products[node], products[tree.left(node)], products[tree.right(node)]);
                }
                int previous = tree.previous[node];
                accumulate(
                        sums[columnOfInput[tree.input(node)]],
                        products[node],
                        -gain(tree.share[previous], point),
                        passes[previous],
                        gain(tree.share[node], point),
                        passes[node]);
            }
        }
    }

    /** How much (o - z) / f is larger for o = 1 than for o = 0, where it does not depend on z; times the point's weight. */
    private static double gain(double share, GaussLegendre point) {
        double t = point.position();
        return point.weight() / ((1 - t) * ((1 - t) * share + t));
    }

    private static void multiply(
            double[] out, double[] in, double constant, double a, double[] x, double b, double[] y) {
        for (int i = 0; i < out.length; i++) {
            out[i] = in[i] * (constant + a * x[i] + b * y[i]);
        }
    }

    private static void accumulate(double[] out, double[] in, double a, double[] x, double b, double[] y) {
        for (int i = 0; i < out.length; i++) {
            out[i] += in[i] * (a * x[i] + b * y[i]);
        }
    }

    private static void sum(double[] out, double[] x, double[] y) {
        for (int i = 0; i < out.length; i++) {
            out[i] = x[i] + y[i];
        }
    }
}
