package computer.autonet.base;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A Merkle tree of RFC 6962, section 2.1: SHA-256, leaves prefixed with 0x00 and inner nodes with 0x01, so that no inner
 * node can pass for a leaf.
 *
 * <p>All levels are kept: a tree of n leaves holds about 2n hashes, and a path is read off without hashing.
 */
public final class MerkleTree {
    private static final byte[] LEAF = {0};
    private static final byte[] NODE = {1};
    private static final Hash EMPTY = Hash.digest(new byte[0]);

    /** The leaves first, the root last; an odd node at the end of a level moves up as it is. */
    private final List<List<Hash>> levels;

    private MerkleTree(List<List<Hash>> levels) {
        this.levels = levels;
    }

    /** The hash of a leaf's bytes. */
    public static Hash leaf(byte[] data) {
        return Hash.digest(LEAF, data);
    }

    /** The hash of a leaf that is a part of these bytes. */
    public static Hash leaf(byte[] data, int from, int to) {
        return Hash.digest(LEAF, data, from, to);
    }

    /** The tree over these leaf hashes, in this order. */
    public static MerkleTree of(List<Hash> leaves) {
        var levels = new ArrayList<List<Hash>>();
        List<Hash> level = List.copyOf(leaves);
        levels.add(level);
        while (level.size() > 1) {
            var above = new ArrayList<Hash>((level.size() + 1) / 2);
            for (int i = 0; i + 1 < level.size(); i += 2) {
                above.add(Hash.digest(
                        NODE, level.get(i).toArray(), level.get(i + 1).toArray()));
            }
            if (level.size() % 2 == 1) {
                above.add(level.get(level.size() - 1));
            }
            level = List.copyOf(above);
            levels.add(level);
        }
        return new MerkleTree(List.copyOf(levels));
    }

    /**
     * Whether the path leads from a leaf's hash to the root, as RFC 9162, section 2.1.3.2, checks it.
     *
     * @param size how many leaves the tree has
     * @param path the siblings, lowest first
     */
    public static boolean includes(Hash leaf, long index, long size, List<Hash> path, Hash root) {
        if (index < 0 || index >= size) {
            return false;
        }
        long node = index;
        long last = size - 1;
        Hash hash = leaf;
        for (Hash sibling : path) {
            if (last == 0) {
                return false;
            }
            if ((node & 1) == 1 || node == last) {
                hash = Hash.digest(NODE, sibling.toArray(), hash.toArray());
                // A last node without sibling stands for itself on the levels above.
                while ((node & 1) == 0 && node != 0) {
                    node >>= 1;
                    last >>= 1;
                }
            } else {
                hash = Hash.digest(NODE, hash.toArray(), sibling.toArray());
            }
            node >>= 1;
            last >>= 1;
        }
        return last == 0 && hash.equals(root);
    }

    /** The tree over the first leaves that has this root, if there is one. Takes O(n log n) hashes. */
    public Optional<MerkleTree> prefixWithRoot(Hash root) {
        for (int size = size(); size >= 0; size--) {
            if (rootOfFirst(size).equals(root)) {
                return Optional.of(of(leaves().subList(0, size)));
            }
        }
        return Optional.empty();
    }

    /** Each set bit of the size stands for one complete subtree. */
    private Hash rootOfFirst(int size) {
        return IntStream.range(0, levels.size())
                .filter(level -> (size >> level & 1) == 1)
                .mapToObj(level -> levels.get(level).get((size >> level) - 1))
                .reduce((right, left) -> Hash.digest(NODE, left.toArray(), right.toArray()))
                .orElse(EMPTY);
    }

    /** How many leaves it has. */
    public int size() {
        return levels.get(0).size();
    }

    /** The hashes that it was made of. */
    public List<Hash> leaves() {
        return levels.get(0);
    }

    /** The root; of a tree without leaves the SHA-256 of nothing. */
    public Hash root() {
        return size() == 0 ? EMPTY : levels.get(levels.size() - 1).get(0);
    }

    /**
     * The siblings from the leaf up to the root, lowest first.
     *
     * @throws IndexOutOfBoundsException if there is no such leaf
     */
    public List<Hash> path(int leaf) {
        if (leaf < 0 || leaf >= size()) {
            throw new IndexOutOfBoundsException("the tree has " + size() + " leaves, none of them number " + leaf);
        }
        var siblings = new ArrayList<Hash>();
        int place = leaf;
        for (List<Hash> level : levels.subList(0, levels.size() - 1)) {
            int sibling = place ^ 1;
            if (sibling < level.size()) {
                siblings.add(level.get(sibling));
            }
            place /= 2;
        }
        return List.copyOf(siblings);
    }
}
