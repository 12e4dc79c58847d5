package computer.autonet.base;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Shows whoever knows a table's root that a row is in it, or that a key has none (PROC-17): one row and what lies beside it on
 * its way to the root. A table leads every key to one row, so that where another key stands, the one that was asked for has
 * none.
 *
 * @param key bytes of the row's key
 * @param row its {key, value} in protobuf
 * @param path from the row up to the root
 */
public record RowProof(Bytes key, Bytes row, List<Step> path) {
    private static final byte[] LEAF = {0};
    private static final byte[] FORK = {1};

    /** The root of a table without rows. */
    public static final Hash EMPTY = Hash.digest(new byte[0]);

    /**
     * A fork on the way.
     *
     * @param bit of the keys that it parts, from 0
     * @param sibling hash of the side on which the row is not
     */
    public record Step(int bit, Hash sibling) {}

    public RowProof {
        path = List.copyOf(path);
    }

    static Hash leaf(byte[] key, byte[] row) {
        return Hash.digest(LEAF, number(key.length), key, row);
    }

    static Hash fork(int bit, Hash zeros, Hash ones) {
        return Hash.digest(FORK, number(bit), zeros.toArray(), ones.toArray());
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    static <K, V> RowProof of(Trie<K, V> table, Bytes wanted, RowBytes<? super K, ? super V> form) {
        byte[] key = wanted.toArray();
        var path = new ArrayList<Step>();
        Trie<K, V> node = table;
        while (node instanceof Trie.Fork<K, V> fork) {
            boolean one = isSet(key, fork.bit);
            path.add(new Step(fork.bit, (one ? fork.zeros : fork.ones).digest(form)));
            node = one ? fork.ones : fork.zeros;
        }
        Collections.reverse(path);
        Trie.Leaf<K, V> leaf = node.first();
        return new RowProof(Bytes.of(KeyBits.bytes(leaf.key)), Bytes.of(form.of(leaf.key, leaf.value)), path);
    }

    /** The root of the tables in which the row stands at this place. */
    public Hash root() {
        byte[] at = key.toArray();
        Hash hash = leaf(at, row.toArray());
        for (Step step : path) {
            hash = isSet(at, step.bit())
                    ? fork(step.bit(), step.sibling(), hash)
                    : fork(step.bit(), hash, step.sibling());
        }
        return hash;
    }

    /** Whether this is the row to which a table leads that key: the key's own, if it has one. */
    public boolean answers(Bytes wanted) {
        byte[] own = key.toArray();
        byte[] other = wanted.toArray();
        return path.stream().allMatch(step -> isSet(own, step.bit()) == isSet(other, step.bit()));
    }

    static boolean isSet(byte[] key, int bit) {
        int index = bit >>> 3;
        return index < key.length && (key[index] & 0x80 >>> (bit & 7)) != 0;
    }
}
