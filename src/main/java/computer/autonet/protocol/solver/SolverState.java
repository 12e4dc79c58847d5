package computer.autonet.protocol.solver;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.role.ServiceRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a solver has promised and done.
 *
 * @param owner absent until it has declared something
 * @param assignments the project of each round attempt that it works on now
 * @param provided the owner's record as a provider; absent until a market has added to it
 */
public record SolverState(
        Optional<Identity> owner,
        int capacity,
        List<ProcessId> projects,
        SortedMap<Hash, ProcessId> assignments,
        ServiceRecord record,
        Optional<ProviderRecord> provided) {
    static final SolverState EMPTY =
            new SolverState(Optional.empty(), 0, List.of(), Tables.empty(), ServiceRecord.NONE, Optional.empty());

    public SolverState {
        projects = List.copyOf(projects);
        assignments = Tables.copyOf(assignments);
    }

    /** The owner's reputation across markets. */
    public ProviderRecord provider() {
        return provided.orElse(ProviderRecord.NONE);
    }

    SolverState with(ProviderRecord next) {
        return new SolverState(owner, capacity, projects, assignments, record, Optional.of(next));
    }
}
