package computer.autonet.base;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Proves a range of a table's rows against its root (PROOF-03): the table's trie in pre-order, with hashes in place of the subtrees
 * outside the range. The methods that check it throw {@link IllegalArgumentException}.
 */
public record TableExcerpt(List<Node> nodes) {
    /** A trie has at most one fork per bit of a key on any path. */
    static final int MAX_DEPTH = 1_024;

    public sealed interface Node {}

    /** Followed by the subtree of the keys with a zero at this bit, and then by the other. */
    public record Fork(int bit) implements Node {}

    public record Pruned(Hash hash) implements Node {}

    public record Row(Bytes key, Bytes row) implements Node {}

    /** The keys whose first {@code bits} equal those of {@code start}. */
    public record Prefix(Bytes start, int bits) {
        public static Prefix of(Bytes key) {
            return new Prefix(key, key.size() * Byte.SIZE);
        }

        boolean leadsTo(int bit, boolean side) {
            return bit >= bits || RowProof.isSet(start.toArray(), bit) == side;
        }

        boolean matches(Bytes key) {
            byte[] other = key.toArray();
            return IntStream.range(0, bits).allMatch(bit -> leadsTo(bit, RowProof.isSet(other, bit)));
        }
    }

    public TableExcerpt {
        nodes = List.copyOf(nodes);
    }

    /** Shows at most {@code maxRows} rows from a position on. */
    public static <K extends Comparable<? super K>, V> TableExcerpt ofPage(
            Map<K, V> table, RowBytes<K, V> form, int fromRow, int maxRows) {
        return of(table, form, Prefix.of(Bytes.EMPTY), fromRow, (long) fromRow + maxRows);
    }

    /** Shows all rows with a prefix, or that there are none. */
    public static <K extends Comparable<? super K>, V> TableExcerpt ofPrefix(
            Map<K, V> table, RowBytes<K, V> form, Prefix prefix) {
        return of(table, form, prefix, 0, Long.MAX_VALUE);
    }

    private static <K extends Comparable<? super K>, V> TableExcerpt of(
            Map<K, V> table, RowBytes<K, V> form, Prefix prefix, long from, long to) {
        var pruning = new Pruning<>(form, prefix, from, to, new ArrayList<>());
        Trie<K, V> root = Table.of(table).rows;
        if (root != null) {
            pruning.add(root, 0, from < to);
        }
        return new TableExcerpt(pruning.nodes());
    }

    private record Pruning<K, V>(RowBytes<K, V> form, Prefix prefix, long from, long to, List<Node> nodes) {
        void add(Trie<K, V> node, long position, boolean wanted) {
            if (!wanted || position >= to || position + node.size() <= from) {
                nodes.add(new Pruned(node.digest(form)));
            } else if (node instanceof Trie.Fork<K, V> fork) {
                nodes.add(new Fork(fork.bit));
                add(fork.zeros, position, prefix.leadsTo(fork.bit, false));
                add(fork.ones, position + fork.zeros.size(), prefix.leadsTo(fork.bit, true));
            } else {
                Trie.Leaf<K, V> leaf = node.first();
                nodes.add(new Row(Tables.keyBytes(leaf.key), Bytes.of(form.of(leaf.key, leaf.value))));
            }
        }
    }

    /** All rows with this prefix in the table with this root. */
    public List<Row> rows(Hash root, Prefix prefix) {
        check(root, prefix, true);
        return shown().stream().filter(row -> prefix.matches(row.key())).toList();
    }

    /** Consecutive rows of the table with this root. A root commits to no counts, so only the first page's position is proved. */
    public List<Row> page(Hash root, int fromRow, int maxRows) {
        check(root, Prefix.of(Bytes.EMPTY), false);
        List<Row> rows = shown();
        List<Node> ends = nodes.stream()
                .filter(node -> !(node instanceof Fork))
                .dropWhile(node -> fromRow > 0 && node instanceof Pruned)
                .toList();
        require(ends.subList(0, rows.size()).equals(rows), "skips rows");
        require(rows.size() == Math.min(maxRows, ends.size()), "has a wrong number of rows");
        require(fromRow == 0 || rows.isEmpty() || !startsWithRow(), "repeats the first page");
        return rows;
    }

    private boolean startsWithRow() {
        return nodes.stream().dropWhile(Fork.class::isInstance).limit(1).anyMatch(Row.class::isInstance);
    }

    /** Whether the table has rows after the last one shown. */
    public boolean continues() {
        return nodes.size() > 1 && nodes.get(nodes.size() - 1) instanceof Pruned;
    }

    private List<Row> shown() {
        return nodes.stream().filter(Row.class::isInstance).map(Row.class::cast).toList();
    }

    private void check(Hash root, Prefix prefix, boolean wanted) {
        Iterator<Node> rest = nodes.iterator();
        Hash found = nodes.isEmpty() ? RowProof.EMPTY : digest(rest, prefix, wanted, 0);
        require(!rest.hasNext() && found.equals(root), "does not lead to the certified root");
    }

    /** @param wanted whether the subtree may hold rows that must be shown */
    private static Hash digest(Iterator<Node> rest, Prefix prefix, boolean wanted, int depth) {
        require(depth <= MAX_DEPTH, "is too deep");
        require(rest.hasNext(), "is cut off");
        Node node = rest.next();
        if (node instanceof Pruned pruned) {
            require(!wanted, "hides rows");
            return pruned.hash();
        }
        if (node instanceof Row row) {
            return RowProof.leaf(row.key().toArray(), row.row().toArray());
        }
        int bit = ((Fork) node).bit();
        Hash zeros = digest(rest, prefix, wanted && prefix.leadsTo(bit, false), depth + 1);
        return RowProof.fork(bit, zeros, digest(rest, prefix, wanted && prefix.leadsTo(bit, true), depth + 1));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("a table's excerpt " + otherwise);
        }
    }
}
