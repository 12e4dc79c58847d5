package computer.autonet.cli.project;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.terminal.Session;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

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
            ListProjectsResponse page = ask(session, request);
            page.getProjectsList().forEach(summary -> projects.add(Ids.fromProto(summary.getProject())));
            next += page.getProjectsCount();
            if (page.getProjectsCount() == 0 || projects.size() >= limit || next >= page.getRows()) {
                return new ProjectPage(List.copyOf(projects), page.getRows(), page.getPartial());
            }
        }
    }

    static ListProjectsResponse ask(Session session, ListProjectsRequest request) {
        return session.await(session.gateway().listProjects(request));
    }
}
