package computer.autonet.cli.project;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.terminal.Session;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A page of the network's projects, the newest first.
 *
 * @param total the number of projects on all pages
 * @param partial whether the node has not read every project yet
 */
record ProjectPage(List<ProcessId> projects, int total, boolean partial) {
    static ProjectPage read(Session session, int from, int limit) {
        Set<ProcessId> projects = new LinkedHashSet<>();
        for (int next = from; ; ) {
            var request = ListProjectsRequest.newBuilder()
                    .setFromRow(next)
                    .setMaxRows(limit - projects.size())
                    .build();
            Optional<ListProjectsResponse> answer = ask(session, request);
            if (answer.isEmpty()) {
                return withoutIndex(session, from, limit);
            }
            ListProjectsResponse page = answer.get();
            page.getProjectsList().forEach(summary -> projects.add(Ids.fromProto(summary.getProject())));
            next += page.getProjectsCount();
            if (page.getProjectsCount() == 0 || projects.size() >= limit || next >= page.getRows()) {
                return new ProjectPage(List.copyOf(projects), page.getRows(), page.getPartial());
            }
        }
    }

    /** Empty if the gateway has no index. */
    static Optional<ListProjectsResponse> ask(Session session, ListProjectsRequest request) {
        return session.await(session.gateway()
                .listProjects(request)
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure)));
    }

    /** For a gateway of an earlier release: reads the first entry of every project. */
    private static ProjectPage withoutIndex(Session session, int from, int limit) {
        Map<ProcessId, Long> created = new TreeMap<>();
        for (ProcessId id : session.await(session.client().processes(Kind.PROJECT))) {
            for (Bytes stored : session.await(session.client().stored(id, 0, 1, 1))) {
                Draft first = EntryCodec.read(id, stored).draft();
                if (first.bounced().isEmpty()
                        || session.created(id, ProjectState.Founded.class).isPresent()) {
                    created.putIfAbsent(id, first.timestampMillis());
                }
            }
        }
        return new ProjectPage(
                created.entrySet().stream()
                        .sorted(Map.Entry.<ProcessId, Long>comparingByValue().reversed())
                        .skip(from)
                        .limit(limit)
                        .map(Map.Entry::getKey)
                        .toList(),
                created.size(),
                false);
    }
}
