package computer.autonet.protocol.autoid;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The rows from a root down to one Auto ID, which decide everything about that id. */
public record IdLineage(List<IdRow> rows) {
    public IdLineage {
        rows = List.copyOf(rows);
    }

    /** Looks up each prefix of a path by its key in the table. Empty if there is no such id. */
    public static Optional<IdLineage> of(String path, Function<Hash, Optional<IdRow>> table) {
        if (!AutoId.isPath(path)) {
            return Optional.empty();
        }
        List<IdRow> rows = new ArrayList<>();
        String ended = path + "/";
        for (int end = 0; end >= 0; end = ended.indexOf('/', end + 1)) {
            Optional<IdRow> row = table.apply(Hash.digest(path.substring(0, end)));
            if (row.isEmpty()) {
                return Optional.empty();
            }
            rows.add(row.get());
        }
        return Optional.of(new IdLineage(rows));
    }

    public IdRow row() {
        return rows.get(rows.size() - 1);
    }

    /** The parent's lineage, or the root's own. */
    public IdLineage issuer() {
        return new IdLineage(rows.subList(0, Math.max(1, rows.size() - 1)));
    }

    /** AUTOID-03. */
    public IdStatus status(long nowMillis) {
        if (rows.stream().anyMatch(row -> row.revokedBy() > 0)) {
            return IdStatus.REVOKED;
        }
        long recovered = 0;
        for (IdRow row : rows) {
            if (row.credential().slot() <= recovered) {
                return IdStatus.SUSPENDED;
            }
            recovered = Math.max(recovered, row.recoveredSlot());
        }
        return rows.stream().allMatch(row -> nowMillis < row.credential().untilMillis())
                ? IdStatus.ACTIVE
                : IdStatus.EXPIRED;
    }

    /** A key's authority over this id: 1 for its own, 2 for its parent's and so on; 0 for that of an unrelated or inactive id. */
    int rank(Identity key, long nowMillis) {
        for (int index = 0; index < rows.size(); index++) {
            if (rows.get(index).holder().equals(key)) {
                return new IdLineage(rows.subList(0, index + 1)).status(nowMillis) == IdStatus.ACTIVE
                        ? rows.size() - index
                        : 0;
            }
        }
        return 0;
    }

    /** Whether the id or an ancestor is revoked, or was recovered after this slot. */
    boolean endedSince(long slot) {
        return rows.stream().anyMatch(row -> row.revokedBy() > 0 || row.recoveredSlot() > slot);
    }

    /** AUTOID-08: whether this side's authorisation is in force. */
    public boolean authorizes(AutoId peer, String scope, long nowMillis) {
        long recovered = rows.stream().mapToLong(IdRow::recoveredSlot).max().orElseThrow();
        return status(nowMillis) == IdStatus.ACTIVE
                && row().authorizations().stream()
                        .anyMatch(each -> each.concerns(peer, scope)
                                && nowMillis < each.untilMillis()
                                && each.slot() > recovered);
    }

    /** Such as {@code agent buyer, for organisation acme}. */
    public String description() {
        return rows.stream()
                .map(IdRow::description)
                .reduce((above, below) -> below + ", for " + above)
                .orElseThrow();
    }
}
