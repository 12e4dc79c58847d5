package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Adds the leaves of trees to the scores of a block of rows (TREE-03). Each split partitions its rows without a branch, which avoids
 * the mispredictions of walking one row at a time.
 */
final class TreeScorer {
    private static final int BLOCK_ROWS = 2_048;
    private static final int COST_PER_TREE = 20;

    /** Less work does not repay the preparation of a {@link BitsetScorer}. */
    private static final int MIN_BITSET_ROWS = 8_192;

    private static final int MIN_BITSET_TREES = 16;

    private final EncodedExamples examples;
    private final int numeric;
    private final int firstRow;
    /** The order keys of each input, read when a split first tests it. */
    private final int[][] columns;

    private final float[] cells;
    private final int[] rows;
    private final int[] rightRows;

    private TreeScorer(EncodedExamples examples, int firstRow) {
        var features = (ExampleSchema.Features) examples.schema().input();
        this.examples = examples;
        this.firstRow = firstRow;
        numeric = features.numeric();
        columns = new int[numeric + features.categories().size()][];
        rows = IntStream.range(0, Math.min(BLOCK_ROWS, examples.count() - firstRow))
                .toArray();
        rightRows = new int[rows.length];
        cells = new float[rows.length];
    }

    /** Adds whole boosting steps to {@code scores}, which has an array of rows for each output. */
    static void add(List<Tree> trees, EncodedExamples examples, float[][] scores, ParallelLoop loop) {
        if (examples.count() >= MIN_BITSET_ROWS && trees.size() >= MIN_BITSET_TREES) {
            BitsetScorer.add(trees, examples, scores, loop);
            return;
        }
        int blocks = (examples.count() + BLOCK_ROWS - 1) / BLOCK_ROWS;
        loop.run(blocks, (long) COST_PER_TREE * trees.size() * examples.count(), (from, to) -> {
            for (int block = from; block < to; block++) {
                var scorer = new TreeScorer(examples, block * BLOCK_ROWS);
                for (int i = 0; i < trees.size(); i++) {
                    Tree tree = trees.get(i);
                    scorer.descend(tree, tree.splits() == 0 ? ~0 : 0, 0, scorer.rows.length, scores[i % scores.length]);
                }
            }
        });
    }

    /** Fills {@code values} with an input's numbers or category codes, from {@code firstRow} on. */
    static void readColumn(EncodedExamples examples, int input, int firstRow, float[] values) {
        int numeric = ((ExampleSchema.Features) examples.schema().input()).numeric();
        for (int i = 0; i < values.length; i++) {
            values[i] = cell(examples, numeric, firstRow + i, input);
        }
    }

    /** A row's number or category code. The first {@code numeric} inputs are numbers. */
    static float cell(EncodedExamples examples, int numeric, int row, int input) {
        return input < numeric ? examples.numeric(row, input) : examples.category(row, input - numeric);
    }

    private void descend(Tree tree, int node, int from, int to, float[] scores) {
        if (node < 0) {
            float value = tree.value(~node);
            for (int i = from; i < to; i++) {
                scores[firstRow + rows[i]] += value;
            }
        } else if (from < to) {
            int middle = split(tree, node, from, to);
            descend(tree, tree.left(node), from, middle, scores);
            descend(tree, tree.right(node), middle, to, scores);
        }
    }

    /** The number of rows in each leaf of each tree. */
    static List<int[]> leafCounts(List<Tree> trees, EncodedExamples examples) {
        List<int[]> counts =
                trees.stream().map(tree -> new int[tree.splits() + 1]).toList();
        for (int first = 0; first < examples.count(); first += BLOCK_ROWS) {
            var scorer = new TreeScorer(examples, first);
            for (int i = 0; i < trees.size(); i++) {
                Tree tree = trees.get(i);
                scorer.count(tree, tree.splits() == 0 ? ~0 : 0, 0, scorer.rows.length, counts.get(i));
            }
        }
        return counts;
    }

    private void count(Tree tree, int node, int from, int to, int[] counts) {
        if (node < 0) {
            counts[~node] += to - from;
        } else if (from < to) {
            int middle = split(tree, node, from, to);
            count(tree, tree.left(node), from, middle, counts);
            count(tree, tree.right(node), middle, to, counts);
        }
    }

    /** Both kinds of split are a comparison with one exception: the missing value, or the category. */
    private int split(Tree tree, int node, int from, int to) {
        int[] keys = column(tree.input(node));
        float threshold = tree.threshold(node);
        return tree.input(node) < numeric
                ? partition(
                        keys,
                        from,
                        to,
                        BinnedColumn.orderKey(threshold),
                        tree.missingLeft(node) == (threshold >= 0) ? Integer.MAX_VALUE : 0)
                : partition(keys, from, to, -1, BinnedColumn.orderKey((float) (int) threshold));
    }

    /** Keys up to {@code limit} go left and others right, but {@code exception} changes sides. Returns where the right side starts. */
    private int partition(int[] keys, int from, int to, long limit, int exception) {
        int left = from;
        for (int i = from; i < to; i++) {
            int row = rows[i];
            int key = keys[row];
            rows[left] = row;
            rightRows[i - left] = row;
            left += (int) (((key - limit - 1) ^ (Integer.toUnsignedLong(key ^ exception) - 1)) >>> 63);
        }
        System.arraycopy(rightRows, 0, rows, left, to - left);
        return left;
    }

    private int[] column(int input) {
        if (columns[input] == null) {
            readColumn(examples, input, firstRow, cells);
            int[] keys = new int[cells.length];
            for (int i = 0; i < keys.length; i++) {
                keys[i] = BinnedColumn.orderKey(cells[i]);
            }
            columns[input] = keys;
        }
        return columns[input];
    }
}
