package computer.autonet.gateway;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.v1.ListProjectsResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
    private final Map<Hash, OwnerProjects> owners = new HashMap<>();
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
        owners.computeIfAbsent(row.owner(), owner -> new OwnerProjects()).add(row);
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
            owners.computeIfPresent(row.owner(), (owner, owned) -> {
                owned.remove(row);
                return owned.rows().isEmpty() ? null : owned;
            });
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

    synchronized Optional<ProjectRow> find(ProcessId project) {
        return Optional.ofNullable(rows.get(project));
    }

    /** The newest first. Without a filter, no row after the page is visited. */
    synchronized ListProjectsResponse.Builder page(ProjectQuery query) {
        Optional<OwnerProjects> owned = query.owner().map(owner -> owners.getOrDefault(owner, new OwnerProjects()));
        Collection<ProjectRow> candidates = owned.map(OwnerProjects::rows).orElseGet(() -> candidates(query));
        Collection<ProjectRow> matches =
                query.isFiltered() ? candidates.stream().filter(query::matches).toList() : candidates;
        var page = ListProjectsResponse.newBuilder().setRows(matches.size());
        matches.stream().skip(query.fromRow()).limit(query.maxRows()).forEach(row -> page.addProjects(row.summary()));
        owned.ifPresent(all -> page.setOwnerPaid(all.paid().toString())
                .setOwnerEscrow(all.escrow().toString()));
        return page;
    }

    private Collection<ProjectRow> candidates(ProjectQuery query) {
        if (query.named().isEmpty()) {
            return query.open() || query.openBounties() ? unfinished : newestFirst;
        }
        return query.named().stream()
                .flatMap(project -> find(project).stream())
                .sorted(ProjectRow.NEWEST_FIRST)
                .toList();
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
