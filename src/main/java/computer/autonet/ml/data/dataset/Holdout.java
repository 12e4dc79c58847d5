package computer.autonet.ml.data.dataset;

import java.util.Arrays;
import java.util.function.LongPredicate;

/** The examples that are kept out of training: a number of each class, from certain groups. */
final class Holdout {
    private final long[] sizes;
    private final long[] taken;
    private final LongPredicate groups;

    Holdout(long[] sizes, LongPredicate groups) {
        this.sizes = sizes.clone();
        this.taken = new long[sizes.length];
        this.groups = groups;
    }

    long size() {
        return Arrays.stream(sizes).sum();
    }

    long size(int label) {
        return sizes[label];
    }

    /** Whether the next example is held out. Call it once for each. */
    boolean take(long group, int label) {
        return groups.test(group) && taken[label]++ < sizes[label];
    }
}
