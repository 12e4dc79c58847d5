package computer.autonet.gateway;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeSet;

/** One owner's rows of the project index, with running totals in smallest units (HTTP-22). Not thread-safe. */
final class OwnerProjects {
    private final NavigableSet<ProjectRow> rows = new TreeSet<>(ProjectRow.NEWEST_FIRST);
    private BigInteger paid = BigInteger.ZERO;
    private BigInteger escrow = BigInteger.ZERO;

    void add(ProjectRow row) {
        rows.add(row);
        paid = paid.add(row.paid());
        escrow = escrow.add(row.escrow());
    }

    void remove(ProjectRow row) {
        rows.remove(row);
        paid = paid.subtract(row.paid());
        escrow = escrow.subtract(row.escrow());
    }

    /** The newest first. */
    Collection<ProjectRow> rows() {
        return Collections.unmodifiableCollection(rows);
    }

    BigInteger paid() {
        return paid;
    }

    BigInteger escrow() {
        return escrow;
    }
}
