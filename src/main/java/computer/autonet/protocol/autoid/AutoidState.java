package computer.autonet.protocol.autoid;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * A root and all Auto IDs below it.
 *
 * @param rows by the SHA-256 of their paths
 * @param keys the path of every key that the tree has ever had
 * @param payments by the slot of their request
 */
public record AutoidState(
        Optional<Identity> recovery,
        SortedMap<Hash, IdRow> rows,
        SortedMap<Identity, String> keys,
        SortedMap<Long, IdPayment> payments,
        Optional<IdSweep> sweep) {
    public static final AutoidState NONE =
            new AutoidState(Optional.empty(), Tables.empty(), Tables.empty(), Tables.empty(), Optional.empty());

    public AutoidState {
        rows = Tables.copyOf(rows);
        keys = Tables.copyOf(keys);
        payments = Tables.copyOf(payments);
    }

    public Optional<IdLineage> lineage(String path) {
        return IdLineage.of(path, key -> Optional.ofNullable(rows.get(key)));
    }

    AutoidState with(IdRow row) {
        Identity holder = row.holder();
        return new AutoidState(
                recovery,
                Tables.with(rows, Hash.digest(row.path()), row),
                keys.containsKey(holder) ? keys : Tables.with(keys, holder, row.path()),
                payments,
                sweep);
    }

    AutoidState update(String path, UnaryOperator<IdRow> change) {
        return with(change.apply(Tables.at(rows, Hash.digest(path))));
    }

    AutoidState withPayments(SortedMap<Long, IdPayment> next) {
        return new AutoidState(recovery, rows, keys, next, sweep);
    }
}
