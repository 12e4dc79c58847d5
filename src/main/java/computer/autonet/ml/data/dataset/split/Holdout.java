package computer.autonet.ml.data.dataset.split;

import java.util.Arrays;
import java.util.function.LongPredicate;

/** The examples that are kept out of training: a number of each class, from certain groups. */
public final class Holdout {
    /** Selects examples by their group's key and their class. */
    interface Selection {
        boolean test(long group, int label);
    }

    private final long[] sizes;
    private final long[] taken;
    private final LongPredicate groups;
    private final Selection excluded;
    private final long unused;

    Holdout(long[] sizes, LongPredicate groups) {
        this(sizes, groups, (group, label) -> false, 0);
    }

    /** Also keeps {@code excluded} examples out of training; {@code unused} of them are on neither side. */
    Holdout(long[] sizes, LongPredicate groups, Selection excluded, long unused) {
        this.excluded = excluded;
        this.unused = unused;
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

    boolean hasGroup(long group) {
        return groups.test(group);
    }

    long unused() {
        return unused;
    }

    /** Whether an example that is not held out is trained on. */
    boolean trainsOn(long group, int label) {
        return !excluded.test(group, label);
    }

    /** Whether the next example is held out. Call it once for each. */
    boolean take(long group, int label) {
        return groups.test(group) && taken[label]++ < sizes[label];
    }
}
