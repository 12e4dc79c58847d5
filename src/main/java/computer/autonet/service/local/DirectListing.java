package computer.autonet.service.local;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.gateway.ProcessQuery;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Answers ListProcesses for a network inside this JVM. */
final class DirectListing {
    private final Function<Bytes, Changes> changes;
    private final Function<ProcessId, Optional<ProcessState<?>>> states;
    private final Set<ProcessId> unfinished = new TreeSet<>();
    private Bytes cursor = Bytes.EMPTY;

    /** @param states empty for a process that is down */
    DirectListing(Function<Bytes, Changes> changes, Function<ProcessId, Optional<ProcessState<?>>> states) {
        this.changes = changes;
        this.states = states;
    }

    synchronized List<ListProcessesResponse> answer(ListProcessesRequest request) {
        ProcessQuery query = ProcessQuery.of(request);
        if (request.getCursorOnly()) {
            refresh();
            return List.of(ProcessQuery.end(cursor, false));
        }
        if (request.getOpenProjects()) {
            refresh();
            Set<ProcessId> candidates = query.members().isEmpty()
                    ? unfinished
                    : changes.apply(Bytes.EMPTY).revisions().keySet();
            return candidates.stream()
                    .filter(id -> query.matches(id) && isOpen(id, query.members()))
                    .limit(query.limit())
                    .map(id -> query.row(id, 0))
                    .toList();
        }
        Changes changed = changes.apply(query.since());
        List<ListProcessesResponse> rows = new ArrayList<>();
        changed.revisions().forEach((id, revision) -> {
            if (query.matches(id) && rows.size() < query.limit()) {
                rows.add(query.row(id, revision));
            }
        });
        if (query.wantsCursor()) {
            rows.add(ProcessQuery.end(changed.cursor(), changed.everything()));
        }
        return rows;
    }

    private void refresh() {
        Changes changed = changes.apply(cursor);
        cursor = changed.cursor();
        unfinished.addAll(changed.revisions().keySet());
        unfinished.removeIf(id -> !isOpen(id, Set.of()));
    }

    private boolean isOpen(ProcessId id, Set<Hash> members) {
        return id.kind() == Kind.PROJECT
                && states.apply(id)
                        .map(state -> state.domain() instanceof ProjectState.Founded project
                                && (!(project.stage() instanceof Stage.Complete)
                                        || project.roster().keySet().stream()
                                                .anyMatch(key -> members.contains(
                                                        key.identity().address()))))
                        .orElse(true);
    }
}
