package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.protocol.learning.Tree;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A tree that the members of a federation deepen by one level per sum (FEDT-04). Its splits follow from the totals alone, and only the
 * rows in its leaves differ between members.
 */
final class JointTree {
    static final int LEVELS = 6;

    /** The most leaves that have a histogram in one sum. */
    static final int OPEN_LEAVES = 8;

    static final int MAX_SPLITS = IntStream.range(0, LEVELS)
            .map(level -> Math.min(OPEN_LEAVES, 1 << level))
            .sum();

    /**
     * What all trees of a model have in common.
     *
     * @param minHessian of each side of a split
     * @param maxStep the bound on a leaf's value before the learning rate
     */
    record Rules(JointUnits units, double minHessian, double penalty, double maxStep, ParallelLoop loop) {}

    private final Rules rules;
    private final RowPartition rows;
    private final Tree.Builder tree = new Tree.Builder(MAX_SPLITS + 1);
    /** Each leaf's decoded total, from the last sum that covered it. */
    private final long[] totals = new long[MAX_SPLITS + 1];
    /** A guess at each leaf's gain: that of its parent. */
    private final double[] priorities = new double[MAX_SPLITS + 1];

    private List<BinnedColumn> columns = List.of();
    private List<Integer> open = List.of(0);
    private int leaves = 1;
    private int levelsLeft;

    /** All of the member's {@code rows} are in leaf 0. */
    JointTree(Rules rules, RowPartition rows, int levels) {
        this.rules = rules;
        this.rows = rows;
        levelsLeft = levels;
    }

    /** Sets the columns of the next sum's histograms. */
    void offer(List<BinnedColumn> drawn) {
        columns = drawn;
    }

    /** This tree's values in the next sum. */
    int length() {
        return leafTotals() + open.size() * layout().size();
    }

    /** The last level sums every leaf again, so that all values fit the current gradients of the present members. */
    private int leafTotals() {
        return levelsLeft == 1 ? leaves : 0;
    }

    private Histograms layout() {
        return new Histograms(columns, rules.units().asGradients(), rules.loop());
    }

    /** Appends this member's part of the next sum. */
    void contribute(Gradients own, LongBuffer vector) {
        long[] sums = new long[leafTotals()];
        Arrays.setAll(sums, leaf -> rows.sum(leaf, own));
        rules.units().encode(sums, 0, sums.length, own);
        vector.put(sums);
        var histograms = new Histograms(columns, own, rules.loop());
        long[] histogram = new long[histograms.size()];
        for (int leaf : open) {
            rows.fillHistogram(leaf, histograms, histogram);
            for (int column = 0; column < columns.size(); column++) {
                rules.units().encode(histogram, histograms.offset(column), histograms.offset(column + 1), own);
            }
            vector.put(histogram);
        }
    }

    /** Reads this tree's part of a decoded total, and splits the open leaves. */
    void deepen(LongBuffer total) {
        total.get(totals, 0, leafTotals());
        Histograms layout = layout();
        long[] histogram = new long[layout.size()];
        for (int leaf : open) {
            total.get(histogram);
            totals[leaf] = Arrays.stream(histogram, 0, layout.offset(1)).sum();
            priorities[leaf] = 0;
            search(leaf, layout, histogram).ifPresent(this::apply);
        }
        open = IntStream.range(0, leaves)
                .filter(this::canSplit)
                .boxed()
                .sorted(Comparator.comparingDouble(leaf -> -priorities[leaf]))
                .limit(OPEN_LEAVES)
                .toList();
        levelsLeft--;
    }

    private double hessian(int leaf) {
        return Math.max(0, Gradients.hessian(totals[leaf])) * rules.units().hessian();
    }

    private boolean canSplit(int leaf) {
        return hessian(leaf) >= 2 * rules.minHessian();
    }

    private Optional<SplitSearch.Split> search(int leaf, Histograms layout, long[] histogram) {
        if (!canSplit(leaf)) {
            return Optional.empty();
        }
        var search = new SplitSearch(
                layout,
                histogram,
                totals[leaf],
                rules.minHessian() / hessian(leaf),
                rules.penalty() / rules.units().hessian());
        for (int column = 0; column < columns.size(); column++) {
            search.tryAll(column);
        }
        return search.found() ? Optional.of(search.best(leaf)) : Optional.empty();
    }

    private void apply(SplitSearch.Split split) {
        int left = split.leaf();
        int right = leaves++;
        tree.split(left, split.column().input(), split.threshold(), split.missingLeft());
        rows.split(left, right, split.column().bins(), split.goesLeft());
        totals[right] = totals[left] - split.leftSum();
        totals[left] = split.leftSum();
        priorities[left] = split.gain();
        priorities[right] = split.gain();
    }

    /** Ends the tree after its last level, and adds it to the scores of this member's rows. */
    Tree finish(double rate, float[] scores) {
        float[] values = new float[leaves];
        for (int leaf = 0; leaf < leaves; leaf++) {
            double step =
                    -(Gradients.gradient(totals[leaf]) * rules.units().gradient()) / (hessian(leaf) + rules.penalty());
            values[leaf] = (float) (rate * Math.max(-rules.maxStep(), Math.min(rules.maxStep(), step)));
            rows.addToScores(leaf, values[leaf], scores);
        }
        return tree.build(values);
    }
}
