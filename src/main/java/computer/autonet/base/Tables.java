package computer.autonet.base;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Immutable maps with one order of iteration, so that the same state always has the same bytes. Keys are numbers, texts, constants or a
 * {@link Key}.
 */
public final class Tables {
    private Tables() {}

    public static <K extends Comparable<? super K>, V> SortedMap<K, V> empty() {
        return new Table<>(null);
    }

    /** The same rows in the keys' own order; what is a table already is not copied. */
    public static <K extends Comparable<? super K>, V> SortedMap<K, V> copyOf(Map<K, V> map) {
        return Table.of(map);
    }

    /** The table in which {@code key} has {@code value}: at a cost that grows with the table's depth, not its length. */
    public static <K extends Comparable<? super K>, V> SortedMap<K, V> with(Map<K, V> map, K key, V value) {
        return Table.of(map).with(key, value);
    }

    /** A table with the same keys, and a function of each value. */
    public static <K extends Comparable<? super K>, V, W> SortedMap<K, W> mapValues(
            Map<K, V> map, Function<V, W> function) {
        return Table.of(map, function);
    }

    /** The table without {@code key}. */
    public static <K extends Comparable<? super K>, V> SortedMap<K, V> without(Map<K, V> map, K key) {
        return Table.of(map).without(key);
    }

    /**
     * PROC-16: the Merkle root over the rows, which is the same whatever the order in which they came. Only what has changed
     * since it was last asked for is hashed.
     *
     * @param form the only one that rows of these types ever have
     */
    public static <K extends Comparable<? super K>, V> Hash root(Map<K, V> map, RowBytes<? super K, ? super V> form) {
        Trie<K, V> rows = Table.of(map).rows;
        return rows == null ? RowProof.EMPTY : rows.digest(form);
    }

    /** A page of a table, by ascending key. The cost is that of the page, wherever it begins. */
    public static <K extends Comparable<? super K>, V> List<Map.Entry<K, V>> page(
            Map<K, V> map, int fromRow, int maxRows) {
        Trie<K, V> rows = Table.of(map).rows;
        var page = new ArrayList<Map.Entry<K, V>>();
        var ahead = new Trie.Rows<>(rows, fromRow);
        while (page.size() < maxRows && ahead.hasNext()) {
            page.add(ahead.next());
        }
        return page;
    }

    /** A key's bytes, by which tables are ordered and rows are proved. */
    public static Bytes keyBytes(Object key) {
        return Bytes.of(KeyBits.bytes(key));
    }

    /**
     * PROC-17: shows what stands under a key, or that nothing does. Absent for a table without rows, which its root shows.
     *
     * @param key as {@link #keyBytes} gives it
     */
    public static <K extends Comparable<? super K>, V> Optional<RowProof> proof(
            Map<K, V> map, Bytes key, RowBytes<? super K, ? super V> form) {
        Trie<K, V> rows = Table.of(map).rows;
        return rows == null ? Optional.empty() : Optional.of(RowProof.of(rows, key, form));
    }

    /**
     * Reports the differences of two tables; the cost is that of the differences if one was made from the other.
     *
     * @param told called with each key whose value changed, and null if it was removed
     */
    public static <K extends Comparable<? super K>, V> void changes(
            Map<K, V> before, Map<K, V> after, BiConsumer<K, @Nullable V> told) {
        Trie.changes(Table.of(before).rows, Table.of(after).rows, told);
    }

    /**
     * The value of a key that must be there.
     *
     * @throws IllegalStateException if it is not: the state does not follow from its log
     */
    public static <K, V> V at(Map<K, V> map, K key) {
        V value = map.get(key);
        if (value == null) {
            throw new IllegalStateException("nothing stands under " + key);
        }
        return value;
    }
}
