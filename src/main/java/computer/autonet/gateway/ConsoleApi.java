package computer.autonet.gateway;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.Blobs;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.v1.GetModelAccessRequest;
import computer.autonet.v1.GetModelAccessResponse;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.GetProjectStatusResponse;
import computer.autonet.v1.InferRowRequest;
import computer.autonet.v1.InferRowResponse;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListEarningsResponse;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.ListStakesRequest;
import computer.autonet.v1.ListStakesResponse;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.dispatch.Dispatchers;
import org.apache.pekko.stream.Materializer;

/** The calls that only the HTTP API has (HTTP-13). They derive what the console shows from public logs and blobs. */
public final class ConsoleApi {
    private final Supplier<Law> law;
    private final InstantSource clock;
    private final ProjectSummaries summaries;
    private final ProjectIndex projects;
    private final OpenReports reports;
    private final MarketIndex markets;
    private final AccountEarnings earnings;
    private final Stakes stakes;
    private final ResultModels results;
    private final ModelDownloads downloads;
    private final RowInference rows;

    /** @param law in force now */
    ConsoleApi(
            Genesis genesis,
            ProcessAccess log,
            Queries queries,
            Blobs blobs,
            Inference inference,
            Supplier<Law> law,
            InstantSource clock,
            Materializer materializer) {
        this.law = law;
        this.clock = clock;
        this.summaries = new ProjectSummaries(queries, log, materializer);
        this.projects = new ProjectIndex(log, summaries, law, materializer);
        this.reports = new OpenReports(genesis, queries, materializer);
        this.markets = new MarketIndex(log, clock, materializer);
        this.earnings = new AccountEarnings(genesis, log, materializer);
        this.stakes = new Stakes(queries, log, materializer);
        this.results = new ResultModels(queries, blob -> blobs.bytes(blob.id(), blob.size()));
        this.downloads = new ModelDownloads(results, materializer);
        Executor blocking = materializer.system().dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId());
        this.rows = new RowInference(results, inference, blocking);
    }

    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        return projects.list(request)
                .thenCompose(page -> reports.addTo(page)
                        // The index answers even while the court's host is away.
                        .exceptionally(
                                failure -> page.toBuilder().setPartial(true).build()));
    }

    MarketIndex markets() {
        return markets;
    }

    ProjectIndex projects() {
        return projects;
    }

    public CompletionStage<GetProjectStatusResponse> getProjectStatus(GetProjectStatusRequest request) {
        return summaries
                .status(Queries.idOf(Kind.PROJECT, request.getProject()), law.get(), clock)
                .thenCompose(reports::addTo);
    }

    public CompletionStage<GetModelAccessResponse> getModelAccess(GetModelAccessRequest request) {
        return results.find(Queries.idOf(Kind.PROJECT, request.getProject())).thenCompose(result -> {
            var access = GetModelAccessResponse.newBuilder();
            ModelDownloads.refusal(result).map(ConsoleApi::sentence).ifPresent(access::setDownloadRefusal);
            return rows.describe(result, access);
        });
    }

    public CompletionStage<InferRowResponse> inferRow(InferRowRequest request) {
        return results.find(Queries.idOf(Kind.PROJECT, request.getProject()))
                .thenCompose(result -> rows.infer(result, request));
    }

    public CompletionStage<ModelDownloads.Archive> download(ProcessId project) {
        return results.find(project).thenCompose(downloads::open);
    }

    static String sentence(Problem problem) {
        return problem.detail() + "; " + problem.remedy();
    }

    public CompletionStage<ListEarningsResponse> listEarnings(ListEarningsRequest request) {
        return earnings.list(request);
    }

    public CompletionStage<ListStakesResponse> listStakes(ListStakesRequest request) {
        return stakes.list(request);
    }
}
