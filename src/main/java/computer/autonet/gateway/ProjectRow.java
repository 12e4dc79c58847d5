package computer.autonet.gateway;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.v1.ProjectPhase;
import computer.autonet.v1.ProjectSummary;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Set;

/**
 * A project in the index.
 *
 * @param members the addresses on its roster
 */
record ProjectRow(ProcessId project, ProjectSummary summary, Set<Hash> members) {
    static final Comparator<ProjectRow> NEWEST_FIRST = Comparator.<ProjectRow>comparingLong(
                    row -> row.summary().getCreatedMillis())
            .reversed()
            .thenComparing(ProjectRow::project);

    boolean isFinished() {
        return summary.getPhase() == ProjectPhase.PROJECT_PHASE_COMPLETE
                || summary.getPhase() == ProjectPhase.PROJECT_PHASE_CLOSED;
    }

    Hash owner() {
        return Ids.hash(summary.getOwner());
    }

    /** In smallest units. */
    BigInteger paid() {
        return summary.getPaid().isEmpty() ? BigInteger.ZERO : new BigInteger(summary.getPaid());
    }

    BigInteger escrow() {
        return new BigInteger(summary.getEscrow());
    }
}
