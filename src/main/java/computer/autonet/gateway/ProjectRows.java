package computer.autonet.gateway;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The rows of the project index, and the projects whose row is missing or out of date. Thread-safe. */
final class ProjectRows {
    /** Beyond this the oldest finished projects are dropped, and without any the oldest unfinished ones. */
    private static final int MAX_PROJECTS = 100_000;

    /** The revisions of recently changed logs, to recognise a change that is reported twice. */
    private static final int MAX_REVISIONS = 50_000;

    private final UnaryOperator<ProcessId> escrowOf;
    private final Map<ProcessId, ProjectRow> rows = new HashMap<>();
    private final NavigableSet<ProjectRow> newestFirst = new TreeSet<>(ProjectRow.NEWEST_FIRST);
    private final NavigableSet<ProjectRow> unfinished = new TreeSet<>(ProjectRow.NEWEST_FIRST);
    private final Map<ProcessId, ProcessId> projectOfEscrow = new HashMap<>();
    private final Map<ProcessId, Long> revisions = new LruMap<>(MAX_REVISIONS);
    private final Set<ProcessId> stale = new HashSet<>();

    ProjectRows(UnaryOperator<ProcessId> escrowOf) {
        this.escrowOf = escrowOf;
    }

    /** @param revision of a project or an account; 0 if unknown (JRN-20) */
    synchronized void changed(ProcessId process, long revision) {
        ProcessId project = process.kind() == Kind.PROJECT ? process : projectOfEscrow.get(process);
        if (project != null && (!Objects.equals(revisions.put(process, revision), revision) || revision == 0)) {
            stale.add(project);
        }
    }

    /** Finished projects keep their figures. */
    synchronized void lawChanged() {
        unfinished.forEach(row -> stale.add(row.project()));
    }

    synchronized List<ProcessId> stale() {
        return List.copyOf(stale);
    }

    synchronized void put(ProjectRow row) {
        remove(row.project());
        rows.put(row.project(), row);
        newestFirst.add(row);
        projectOfEscrow.put(escrowOf.apply(row.project()), row.project());
        if (!row.isFinished()) {
            unfinished.add(row);
        }
        if (rows.size() > MAX_PROJECTS) {
            remove(newestFirst.descendingSet().stream()
                    .filter(ProjectRow::isFinished)
                    .findFirst()
                    .orElseGet(newestFirst::last)
                    .project());
        }
    }

    synchronized void remove(ProcessId project) {
        stale.remove(project);
        ProjectRow row = rows.remove(project);
        if (row != null) {
            newestFirst.remove(row);
            unfinished.remove(row);
            projectOfEscrow.remove(escrowOf.apply(project));
        }
    }

    synchronized List<ProjectRow> all() {
        return List.copyOf(newestFirst);
    }

    synchronized int size() {
        return rows.size();
    }

    synchronized boolean isComplete() {
        return stale.isEmpty() && rows.size() < MAX_PROJECTS;
    }

    /** The newest first. */
    synchronized List<ProjectRow> matching(boolean unfinishedOnly, Predicate<ProjectRow> filter) {
        return (unfinishedOnly ? unfinished : newestFirst)
                .stream().filter(filter).toList();
    }

    /** The oldest first, followed by the projects whose stage is unknown. */
    synchronized Set<ProcessId> unfinished(Set<Hash> members) {
        Set<ProcessId> projects = new LinkedHashSet<>();
        for (ProjectRow row : (members.isEmpty() ? unfinished : newestFirst).descendingSet()) {
            if (!row.isFinished() || row.members().stream().anyMatch(members::contains)) {
                projects.add(row.project());
            }
        }
        projects.addAll(stale);
        return projects;
    }
}
