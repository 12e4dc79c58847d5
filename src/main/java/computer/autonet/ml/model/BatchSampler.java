package computer.autonet.ml.model;

import java.util.SplittableRandom;

/** Draws batches from shuffled epochs (KERNEL-05). Each epoch has its own seed, so replay can start at any step. */
public final class BatchSampler {
    private final long seed;
    private final int[] order;
    private long epoch = -1;

    /** A sampler of indices from 0 to {@code exampleCount - 1}. */
    public BatchSampler(long seed, int exampleCount) {
        this.seed = new SplittableRandom(seed).nextLong();
        this.order = new int[exampleCount];
    }

    /** The example indices of a step, counted from 0. */
    public int[] batch(int step, int size) {
        int[] indices = new int[size];
        for (int i = 0; i < size; i++) {
            long position = (long) step * size + i;
            if (position / order.length != epoch) {
                epoch = position / order.length;
                shuffle(new SplittableRandom(seed + epoch));
            }
            indices[i] = order[(int) (position % order.length)];
        }
        return indices;
    }

    /** The inside-out form of the Fisher-Yates shuffle. */
    private void shuffle(SplittableRandom random) {
        for (int i = 0; i < order.length; i++) {
            int j = (int) Long.remainderUnsigned(random.nextLong(), i + 1L);
            order[i] = order[j];
            order[j] = i;
        }
    }
}
