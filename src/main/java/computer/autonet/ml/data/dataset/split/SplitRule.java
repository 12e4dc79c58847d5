package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.encode.RawExample;

/** A way to choose the validation examples of one data set. It sees every example before it chooses. */
public interface SplitRule {
    /** The key of the example's group. */
    long group(RawExample example);

    /**
     * Holds out at least one example, and leaves each class in training.
     *
     * @param target how many examples are wanted
     * @param limit how many a validation set can have
     */
    Holdout choose(GroupIndex index, long target, long limit);

    /** Equal for the keys of one value of {@code --split-by}, under any rule that {@link #holdsOutGroups}. */
    default long valueOf(long key) {
        return key & Long.MAX_VALUE;
    }

    /** Whether the keys of the held-out examples are those of {@code --split-by}. */
    default boolean holdsOutGroups() {
        return false;
    }
}
