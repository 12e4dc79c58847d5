package computer.autonet.base;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map in its keys' own order. One more row costs as much as the table is deep, and both tables share the rest:
 * every entry of a log makes a new state, and a state may have millions of rows.
 */
@SuppressWarnings("JdkObsolete") // NavigableMap has fifteen more methods, and nobody calls them.
final class Table<K extends Comparable<? super K>, V> extends AbstractMap<K, V> implements SortedMap<K, V> {
    /** Null where there are no rows. */
    final @Nullable Trie<K, V> rows;

    Table(@Nullable Trie<K, V> rows) {
        this.rows = rows;
    }

    static <K extends Comparable<? super K>, V> Table<K, V> of(Map<K, V> map) {
        return map instanceof Table<K, V> table ? table : of(map, Function.identity());
    }

    static <K extends Comparable<? super K>, V, W> Table<K, W> of(Map<K, V> map, Function<V, W> function) {
        List<Trie.Leaf<K, W>> leaves = new ArrayList<>(map.size());
        map.forEach((key, value) -> leaves.add(new Trie.Leaf<>(key, function.apply(value))));
        if (!(map instanceof SortedMap<K, V> sorted) || sorted.comparator() != null) {
            leaves.sort(Map.Entry.comparingByKey());
        }
        return new Table<>(leaves.isEmpty() ? null : Trie.of(leaves));
    }

    Table<K, V> with(K key, V value) {
        if (rows == null) {
            return new Table<>(new Trie.Leaf<>(key, value));
        }
        Trie<K, V> next = rows.with(key, value);
        return next == rows ? this : new Table<>(next);
    }

    Table<K, V> without(K key) {
        return rows != null && containsKey(key) ? new Table<>(rows.without(key)) : this;
    }

    @Override
    public @Nullable V get(Object key) {
        if (rows == null) {
            return null;
        }
        Trie.Leaf<K, V> nearest = rows.nearest(key);
        return nearest.key.equals(key) ? nearest.value : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return rows != null && rows.nearest(key).key.equals(key);
    }

    @Override
    public int size() {
        return rows == null ? 0 : rows.size();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Trie.Rows<>(rows);
            }

            @Override
            public int size() {
                return Table.this.size();
            }
        };
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
        return tailMap(from).headMap(to);
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
        return rows == null ? this : new Table<>(Trie.before(rows, to));
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
        return rows == null ? this : new Table<>(Trie.from(rows, key -> key.compareTo(from) < 0));
    }

    @Override
    public K firstKey() {
        return some().first().key;
    }

    @Override
    public K lastKey() {
        return some().last().key;
    }

    private Trie<K, V> some() {
        if (rows == null) {
            throw new NoSuchElementException("the table has no rows");
        }
        return rows;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (other instanceof Table<?, ?> table) {
            return rows == null || table.rows == null ? rows == table.rows : Trie.same(rows, table.rows);
        }
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
