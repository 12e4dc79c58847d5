package computer.autonet.ml.model.trees;

import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.SplittableRandom;

/** Some rows of a table, grouped by the leaf of the growing tree that they are in. Each leaf's rows stay in ascending order. */
final class RowPartition {
    private final int[] rows;
    private final int[] scratch;
    private final int[] starts = new int[TreeEnsemble.MAX_LEAVES];
    private final int[] ends = new int[TreeEnsemble.MAX_LEAVES];

    /** {@code scratch} has one element per row of the table, and may be shared. */
    RowPartition(int[] scratch) {
        this.scratch = scratch;
        rows = new int[scratch.length];
    }

    /** Starts a tree: each row goes to leaf 0 with the given chance. */
    void sample(int percent, SplittableRandom random) {
        long limit = ((long) percent << 32) / 100;
        int count = 0;
        for (int row = 0; row < rows.length; row++) {
            rows[count] = row;
            count += (int) (((random.nextLong() >>> 32) - limit) >>> 63);
        }
        ends[0] = count;
    }

    /** Starts a tree with the sampler's rows in leaf 0, and returns their gradients. */
    Gradients sample(GradientSampler sampler, Gradients all, SplittableRandom random) {
        ends[0] = sampler.draw(all, random, rows);
        return sampler.weigh(all, rows, ends[0]);
    }

    /** Keeps the rows whose bin has a 1 in {@code goesLeft}, and moves the others to {@code newLeaf}. */
    void split(int leaf, int newLeaf, byte[] bins, byte[] goesLeft) {
        int left = starts[leaf];
        int end = ends[leaf];
        for (int i = left; i < end; i++) {
            int row = rows[i];
            rows[left] = row;
            scratch[i - left] = row;
            left += goesLeft[bins[row] & 0xff];
        }
        System.arraycopy(scratch, 0, rows, left, end - left);
        ends[leaf] = left;
        starts[newLeaf] = left;
        ends[newLeaf] = end;
    }

    int count(int leaf) {
        return ends[leaf] - starts[leaf];
    }

    /** The packed sum of a leaf's gradients. */
    long sum(int leaf, Gradients gradients) {
        long[] packed = gradients.packed();
        long sum = 0;
        for (int i = starts[leaf]; i < ends[leaf]; i++) {
            sum += packed[rows[i]];
        }
        return sum;
    }

    /** For each bin of a column, the leaf's rows in it and in all lower bins. */
    int[] cumulativeCounts(int leaf, BinnedColumn column) {
        int[] counts = new int[column.binCount()];
        byte[] bins = column.bins();
        for (int i = starts[leaf]; i < ends[leaf]; i++) {
            counts[bins[rows[i]] & 0xff]++;
        }
        for (int bin = 1; bin < counts.length; bin++) {
            counts[bin] += counts[bin - 1];
        }
        return counts;
    }

    void fillHistogram(int leaf, Histograms histograms, long[] histogram) {
        histograms.fill(histogram, rows, starts[leaf], ends[leaf]);
    }

    void addToScores(int leaf, float value, float[] scores) {
        for (int i = starts[leaf]; i < ends[leaf]; i++) {
            scores[rows[i]] += value;
        }
    }
}
