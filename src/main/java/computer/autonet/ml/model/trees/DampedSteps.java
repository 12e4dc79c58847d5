package computer.autonet.ml.model.trees;

import java.util.Arrays;
import java.util.List;

/**
 * Damps the Newton steps of a tree's leaves where a high learning rate would do harm (TREE-11). A split that noise could explain would
 * overfit. A tree that explains much of the error would leave edges in a smooth function, which later trees cannot tell from noise.
 */
final class DampedSteps {
    /** The squared z-score at which a split keeps half of its effect. The best of all thresholds reaches about this by chance. */
    private static final double THRESHOLD_EVIDENCE = 15;

    /** The same for a category. Each one needs its own split, so a column has many true splits that are weak. */
    private static final double CATEGORY_EVIDENCE = 5;

    /** The largest share of the squared error that a tree's steps may explain. */
    private static final double MAX_EXPLAINED = 1.0 / 64;

    private final Gradients gradients;
    private final double penalty;

    /** By leaf, and then for the nodes that merging leaves gives. */
    private final long[] sums;

    private final long[] squares;

    private DampedSteps(RowLeaves.Totals totals, Gradients gradients, double penalty) {
        this.gradients = gradients;
        this.penalty = penalty;
        sums = totals.sums().clone();
        squares = totals.squares().clone();
    }

    /** The step of each leaf. Split s has moved rows from its own leaf to leaf s + 1. */
    static double[] of(List<SplitSearch.Split> splits, RowLeaves.Totals totals, Gradients gradients, double penalty) {
        var nodes = new DampedSteps(totals, gradients, penalty);
        double[] steps = nodes.shrunk(splits);
        double explained = 0;
        for (int leaf = 0; leaf < steps.length; leaf++) {
            explained += Gradients.hessian(totals.sums()[leaf]) * steps[leaf] * steps[leaf];
        }
        double limit = MAX_EXPLAINED * nodes.squaredError();
        double scale = explained > limit ? Math.sqrt(limit / explained) : 1;
        return Arrays.stream(steps).map(step -> scale * step).toArray();
    }

    /** Undoes the splits from the last to the first, and then passes each node's step down to its children. */
    private double[] shrunk(List<SplitSearch.Split> splits) {
        double[] toLeft = new double[splits.size()];
        double[] toRight = new double[splits.size()];
        for (int split = splits.size() - 1; split >= 0; split--) {
            int left = splits.get(split).leaf();
            int right = split + 1;
            double share = keptShare(
                    left, right, splits.get(split).column().categorical() ? CATEGORY_EVIDENCE : THRESHOLD_EVIDENCE);
            double parent = gradients.newtonStep(sums[left] + sums[right], penalty);
            toLeft[split] = share * (gradients.newtonStep(sums[left], penalty) - parent);
            toRight[split] = share * (gradients.newtonStep(sums[right], penalty) - parent);
            sums[left] += sums[right];
            squares[left] += squares[right];
        }
        double[] steps = new double[splits.size() + 1];
        steps[0] = gradients.newtonStep(sums[0], penalty);
        for (int split = 0; split < splits.size(); split++) {
            int left = splits.get(split).leaf();
            steps[split + 1] = steps[left] + toRight[split];
            steps[left] += toLeft[split];
        }
        return steps;
    }

    /** z² / (z² + evidence), for the z-score of the difference between two siblings' steps. */
    private double keptShare(int left, int right, double evidence) {
        double leftHessian = Gradients.hessian(sums[left]);
        double rightHessian = Gradients.hessian(sums[right]);
        double difference =
                Gradients.gradient(sums[left]) / leftHessian - Gradients.gradient(sums[right]) / rightHessian;
        double variance = (squares[left] + squares[right]) / (leftHessian * rightHessian);
        double signal = difference * difference;
        return signal > 0 ? signal / (signal + evidence * variance) : 0;
    }

    /** What a leaf for each row would explain, once {@link #shrunk} has merged all leaves. */
    private double squaredError() {
        double unit = gradients.gradientUnit() / gradients.hessianUnit();
        return unit * unit * squares[0] * gradients.packed().length / Gradients.hessian(sums[0]);
    }
}
