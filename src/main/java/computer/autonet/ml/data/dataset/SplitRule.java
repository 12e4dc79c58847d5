package computer.autonet.ml.data.dataset;

import computer.autonet.base.Hash;
import java.nio.ByteBuffer;

/** A way to choose the validation examples of one data set. It sees every example before it chooses. */
interface SplitRule {
    /** The key of the example's group. */
    long group(RawExample example);

    /**
     * Holds out at least one example, and leaves each class in training.
     *
     * @param target how many examples are wanted
     * @param limit how many a validation set can have
     */
    Holdout choose(GroupIndex index, long target, long limit);

    /** A key whose order is random for each seed. */
    static long randomKey(long seed, byte[] content) {
        Hash hash = Hash.digest(ByteBuffer.allocate(Long.BYTES).putLong(seed).array(), content);
        return ByteBuffer.wrap(hash.toArray()).getLong();
    }
}
