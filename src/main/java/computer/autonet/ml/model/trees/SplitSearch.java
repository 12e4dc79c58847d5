package computer.autonet.ml.model.trees;

import java.util.Arrays;

/** Finds the best split of one leaf in its histogram (TREE-06). Among equal gains, the first one tried wins. */
final class SplitSearch {
    /**
     * A way to divide a leaf.
     *
     * @param bin the last numeric bin, or the one category bin, that goes left
     * @param leftSum the packed gradients of the rows that go left
     */
    record Split(int leaf, BinnedColumn column, int bin, boolean missingLeft, long leftSum, double gain) {
        float threshold() {
            return column.thresholds()[bin - 1];
        }

        /** For each bin, 1 if its rows go left. */
        byte[] goesLeft() {
            byte[] sides = new byte[column.binCount()];
            sides[0] = (byte) (missingLeft ? 1 : 0);
            Arrays.fill(sides, column.categorical() ? bin : 1, bin + 1, (byte) 1);
            return sides;
        }
    }

    /** A further condition on splits. It is asked only about those that would be the best so far. */
    interface Filter {
        boolean allows(int column, int bin, boolean missingLeft);
    }

    /** The bins between the thresholds of a coarse search. */
    private static final int STRIDE = 8;

    private final Histograms layout;
    private final long[] histogram;
    private final long total;
    private final int minHessian;
    private final double penalty;

    private Filter filter = (column, bin, missingLeft) -> true;
    private double bestScore;
    private int bestColumn = -1;
    private int bestBin;
    private boolean bestMissingLeft;
    private long bestLeft;
    private long checksum;

    /** Each side needs {@code minShare} of the leaf's Hessian. The L2 {@code penalty} is in Hessian units. */
    SplitSearch(Histograms layout, long[] histogram, long total, double minShare, double penalty) {
        this.layout = layout;
        this.histogram = histogram;
        this.total = total;
        this.penalty = penalty;
        minHessian = 1 + (int) (minShare * Gradients.hessian(total));
        bestScore = score(total);
    }

    void restrict(Filter condition) {
        filter = condition;
    }

    /** Tries every threshold or category of a column. */
    void tryAll(int column) {
        tryRange(column, 1, layout.columns().get(column).thresholds().length, 0);
    }

    /** @param below the sum of the numeric bins from 1 up to {@code first}, exclusive */
    private void tryRange(int column, int first, int last, long below) {
        int offset = layout.offset(column);
        boolean categorical = layout.columns().get(column).categorical();
        long missing = categorical ? 0 : histogram[offset];
        long left = below;
        for (int bin = first; bin <= last; bin++) {
            long sum = histogram[offset + bin];
            if (sum != 0 || bin == 1) {
                left = categorical ? sum : left + sum;
                tryBothSides(column, bin, left, missing);
            }
        }
    }

    /** As {@link #tryAll}, but among many thresholds it tries every eighth and the last, and then those around the best (TREE-10). */
    void tryCoarseThenFine(int column) {
        BinnedColumn binned = layout.columns().get(column);
        int last = binned.thresholds().length;
        if (binned.categorical() || last <= 4 * STRIDE) {
            tryAll(column);
            return;
        }
        int offset = layout.offset(column);
        long missing = histogram[offset];
        long left = histogram[offset + 1];
        double peak = coarseScore(left, missing);
        int peakBin = 1;
        long belowPeak = 0;
        int first = 1;
        for (int previous = 1; previous < last; previous += STRIDE) {
            int bin = Math.min(last, previous + STRIDE);
            long below = left;
            for (int next = previous + 1; next <= bin; next++) {
                left += histogram[offset + next];
            }
            double score = coarseScore(left, missing);
            if (score > peak) {
                peak = score;
                peakBin = bin;
                first = previous + 1;
                belowPeak = below;
            }
        }
        tryRange(column, first, Math.min(last, peakBin + STRIDE - 1), belowPeak);
    }

    private double coarseScore(long left, long missing) {
        double score = allowedScore(left);
        return missing == 0 ? score : Math.max(score, allowedScore(left + missing));
    }

    /** 0 if a side is too small. */
    private double allowedScore(long left) {
        return fits(left) ? score(left) + score(total - left) : 0;
    }

    private boolean fits(long left) {
        return Gradients.hessian(left) >= minHessian && Gradients.hessian(total - left) >= minHessian;
    }

    /** Tries one threshold of a numeric column, at {@code position} from 0 to 1 between the leaf's first and last bin. */
    void tryOne(int column, double position) {
        int offset = layout.offset(column);
        int first = 1;
        int last = layout.columns().get(column).binCount() - 1;
        tryBothSides(column, first, histogram[offset + first], histogram[offset]);
        while (first < last && histogram[offset + first] == 0) {
            first++;
        }
        while (first < last && histogram[offset + last] == 0) {
            last--;
        }
        if (first < last) {
            int chosen = first + (int) (position * (last - first));
            long left = 0;
            for (int bin = first; bin <= chosen; bin++) {
                left += histogram[offset + bin];
            }
            tryBothSides(column, chosen, left, histogram[offset]);
        }
    }

    private void tryBothSides(int column, int bin, long left, long missing) {
        consider(column, bin, false, left);
        if (missing != 0) {
            consider(column, bin, true, left + missing);
        }
    }

    private void consider(int column, int bin, boolean missingLeft, long left) {
        if (fits(left)) {
            double score = score(left) + score(total - left);
            checksum += Double.doubleToRawLongBits(score);
            if (score > bestScore && filter.allows(column, bin, missingLeft)) {
                bestScore = score;
                bestColumn = column;
                bestBin = bin;
                bestMissingLeft = missingLeft;
                bestLeft = left;
            }
        }
    }

    private double score(long sum) {
        double gradient = Gradients.gradient(sum);
        return gradient * gradient / (Gradients.hessian(sum) + penalty);
    }

    /** The sum of the bits of every tried split's score. */
    long checksum() {
        return checksum;
    }

    boolean found() {
        return bestColumn >= 0;
    }

    /** The best split, if one was {@link #found}. */
    Split best(int leaf) {
        BinnedColumn column = layout.columns().get(bestColumn);
        double gain = bestScore - score(total);
        if (column.categorical()) {
            return new Split(leaf, column, bestBin, false, bestLeft, gain);
        }
        int offset = layout.offset(bestColumn);
        // A threshold directly after the left rows moves to the middle of the gap, the best guess for unseen rows.
        int gapEnd = bestBin;
        while (histogram[offset + bestBin] != 0
                && gapEnd < column.thresholds().length
                && histogram[offset + gapEnd + 1] == 0) {
            gapEnd++;
        }
        int bin = (bestBin + gapEnd) / 2;
        // Without missing values to learn from, they follow the column's mean.
        boolean missingLeft = histogram[offset] == 0 ? column.thresholds()[bin - 1] >= 0 : bestMissingLeft;
        return new Split(leaf, column, bin, missingLeft, bestLeft, gain);
    }
}
