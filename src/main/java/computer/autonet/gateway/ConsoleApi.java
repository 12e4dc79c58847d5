package computer.autonet.gateway;

import computer.autonet.base.Kind;
import computer.autonet.protocol.law.Law;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.GetProjectStatusResponse;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.stream.Materializer;

/** The calls that only the HTTP API has (HTTP-13). They derive what the console shows from public logs and blobs. */
public final class ConsoleApi {
    private final Supplier<Law> law;
    private final InstantSource clock;
    private final ProjectSummaries summaries;
    private final ProjectIndex projects;

    /** @param law in force now */
    ConsoleApi(
            ProcessAccess log, Queries queries, Supplier<Law> law, InstantSource clock, Materializer materializer) {
        this.law = law;
        this.clock = clock;
        this.summaries = new ProjectSummaries(queries, log, materializer);
        this.projects = new ProjectIndex(log, summaries, law, materializer);
    }

    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        return projects.list(request);
    }

    public CompletionStage<GetProjectStatusResponse> getProjectStatus(GetProjectStatusRequest request) {
        return summaries.status(Queries.idOf(Kind.PROJECT, request.getProject()), law.get(), clock);
    }
}
