package computer.autonet.gateway;

import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.BlobSource;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetModelAccessRequest;
import computer.autonet.v1.GetModelAccessResponse;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.GetProjectStatusResponse;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListEarningsResponse;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.ListStakesRequest;
import computer.autonet.v1.ListStakesResponse;
import computer.autonet.v1.ProjectSummary;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** The calls of {@link ConsoleApi} that need only states, logs and blobs, so that a client can compute them from proofs (HTTP-31). */
public final class DerivedReads {
    private static final int PARALLEL_READS = 4;

    private final Materializer materializer;
    private final ProjectSummaries summaries;
    private final OpenReports reports;
    private final AccountEarnings earnings;
    private final Stakes stakes;
    private final ResultModels results;
    private final ModelDownloads downloads;

    public DerivedReads(Genesis genesis, ProcessReads log, BlobSource blobs, Materializer materializer) {
        var queries = new Queries(log, genesis.networkId());
        this.materializer = materializer;
        this.summaries = new ProjectSummaries(queries, log, materializer);
        this.reports = new OpenReports(genesis, queries, materializer);
        this.earnings = new AccountEarnings(genesis, log, materializer);
        this.stakes = new Stakes(queries, log, materializer);
        this.results = new ResultModels(queries, blobs);
        this.downloads = new ModelDownloads(results, materializer);
    }

    public CompletionStage<ListEarningsResponse> listEarnings(ListEarningsRequest request) {
        return earnings.list(request);
    }

    public CompletionStage<ListStakesResponse> listStakes(ListStakesRequest request) {
        return stakes.list(request);
    }

    public CompletionStage<GetProjectStatusResponse> getProjectStatus(
            GetProjectStatusRequest request, Law law, InstantSource clock) {
        return summaries
                .status(Queries.idOf(Kind.PROJECT, request.getProject()), law, clock)
                .thenCompose(reports::addTo);
    }

    /** Recomputes a gateway's rows, and drops those without a state. Creation times and sums paid stay: each would cost a whole log. */
    public CompletionStage<ListProjectsResponse> recompute(ListProjectsResponse listed, Law law) {
        return Source.from(listed.getProjectsList())
                .mapAsync(PARALLEL_READS, row -> recompute(row, law))
                .mapConcat(rows -> rows)
                .runWith(Sink.seq(), materializer)
                .thenApply(rows -> listed.toBuilder()
                        .clearProjects()
                        .addAllProjects(rows)
                        .setRows(listed.getRows() - listed.getProjectsCount() + rows.size())
                        .setPartial(listed.getPartial() || rows.size() < listed.getProjectsCount())
                        .build())
                .thenCompose(reports::addTo);
    }

    private CompletionStage<List<ProjectSummary>> recompute(ProjectSummary row, Law law) {
        return summaries
                .read(
                        Queries.idOf(Kind.PROJECT, row.getProject()),
                        law,
                        () -> CompletableFuture.completedFuture(row.getCreatedMillis()))
                .thenApply(read -> List.of(
                        read.summary().toBuilder().setPaid(row.getPaid()).build()))
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof Problem problem
                                && problem.reason().equals(Code.NO_SUCH_PROCESS.name())
                        ? CompletableFuture.completedFuture(List.of())
                        : CompletableFuture.failedFuture(failure));
    }

    public CompletionStage<GetModelAccessResponse> getModelAccess(GetModelAccessRequest request) {
        return results.find(Queries.idOf(Kind.PROJECT, request.getProject())).thenApply(result -> {
            Optional<String> refusal = ModelDownloads.refusal(result).map(ConsoleApi::sentence);
            return GetModelAccessResponse.newBuilder()
                    .setDownloadRefusal(refusal.orElse(""))
                    .setPredictionRefusal(refusal.orElse("a gateway's predictions cannot be verified"))
                    .build();
        });
    }

    public CompletionStage<ModelDownloads.Archive> download(ProcessId project) {
        return results.find(project).thenCompose(downloads::open);
    }
}
