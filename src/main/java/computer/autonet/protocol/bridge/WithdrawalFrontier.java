package computer.autonet.protocol.bridge;

import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The right edge of a prefix of the withdrawal tree. It gives the root of any longer prefix without rehashing the leaves before it.
 *
 * @param size the number of leaves in the prefix
 * @param peaks the roots of its complete subtrees, largest first: one for each set bit of {@code size}
 */
public record WithdrawalFrontier(long size, List<Hash> peaks) {
    /** The prefix without leaves. */
    public static final WithdrawalFrontier EMPTY = new WithdrawalFrontier(0, List.of());

    public WithdrawalFrontier {
        peaks = List.copyOf(peaks);
    }

    /** The prefix of {@code count} leaves. It reads only the leaves beyond this prefix, or all of them if it is shorter. */
    public WithdrawalFrontier at(long count, LongFunction<Hash> leaf) {
        if (count < size) {
            return EMPTY.at(count, leaf);
        }
        var stack = new ArrayList<>(peaks);
        for (long index = size; index < count; index++) {
            Hash node = leaf.apply(index);
            for (long carry = index; (carry & 1) == 1; carry >>= 1) {
                node = parent(stack.remove(stack.size() - 1), node);
            }
            stack.add(node);
        }
        return new WithdrawalFrontier(count, stack);
    }

    /** The same root as {@link MerkleTree} gives for these leaves. */
    public Hash root() {
        if (peaks.isEmpty()) {
            return MerkleTree.of(List.of()).root();
        }
        Hash node = peaks.get(peaks.size() - 1);
        for (int i = peaks.size() - 2; i >= 0; i--) {
            node = parent(peaks.get(i), node);
        }
        return node;
    }

    private static Hash parent(Hash left, Hash right) {
        return MerkleTree.of(List.of(left, right)).root();
    }
}
