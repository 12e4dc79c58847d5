package computer.autonet.codec;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.RowBytes;
import computer.autonet.base.RowProof;
import computer.autonet.base.TableExcerpt;
import computer.autonet.base.Tables;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One table of a process's state, with keys and rows as bytes.
 *
 * @param name its place in an {@code autonet.v1.StateSnapshot}, such as {@code nonces} or {@code domain.locks}
 * @param form of a row: its {key, value} in protobuf
 */
public record StateTable<K extends Comparable<? super K>, V>(String name, SortedMap<K, V> rows, RowBytes<K, V> form) {
    /** A row's key, and the whole of it in its form. */
    public record Row(Bytes key, Bytes row) {}

    /** The same table before it had rows. */
    StateTable<K, V> emptied() {
        return new StateTable<>(name, Tables.empty(), form);
    }

    public Hash root() {
        return Tables.root(rows, form);
    }

    /** Shows what stands under a key (PROC-17); absent if there are no rows at all. */
    public Optional<RowProof> proof(Bytes key) {
        return Tables.proof(rows, key, form);
    }

    TableExcerpt excerpt(int fromRow, int maxRows) {
        return TableExcerpt.ofPage(rows, form, fromRow, maxRows);
    }

    /** Rows by rising key, the first being 0. */
    public List<Row> page(int fromRow, int maxRows) {
        return Tables.page(rows, fromRow, maxRows).stream()
                .map(row -> new Row(Tables.keyBytes(row.getKey()), Bytes.of(form.of(row.getKey(), row.getValue()))))
                .toList();
    }

    /**
     * Reports the rows in which this table differs from an earlier one; the cost is that of the differences.
     *
     * @param before the same table of an earlier state
     * @param told called with a row's key and its bytes, or null if it was removed
     */
    @SuppressWarnings("unchecked") // a name stands for one type of rows
    public void changes(StateTable<?, ?> before, BiConsumer<Bytes, @Nullable Bytes> told) {
        if (!before.name.equals(name)) {
            throw new IllegalArgumentException(name + " was never " + before.name);
        }
        Tables.changes(
                (SortedMap<K, V>) before.rows,
                rows,
                (key, value) ->
                        told.accept(Tables.keyBytes(key), value == null ? null : Bytes.of(form.of(key, value))));
    }
}
