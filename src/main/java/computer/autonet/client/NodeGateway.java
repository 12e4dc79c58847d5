package computer.autonet.client;

import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.FindIdentityResponse;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAccountResponse;
import computer.autonet.v1.GetAggregatorRequest;
import computer.autonet.v1.GetAggregatorResponse;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetAnswerResponse;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetCoordinatorResponse;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetModelResponse;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.GetProjectRequest;
import computer.autonet.v1.GetProjectResponse;
import computer.autonet.v1.GetProofRequest;
import computer.autonet.v1.GetProofResponse;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.GetSolverResponse;
import computer.autonet.v1.GetTaskRequest;
import computer.autonet.v1.GetTaskResponse;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.InferResponse;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListAnswersResponse;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.ListModelsResponse;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.ReleaseBlobResponse;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.RepairBlobResponse;
import computer.autonet.v1.RouteKeyRequest;
import computer.autonet.v1.RouteKeyResponse;
import computer.autonet.v1.StatBlobRequest;
import computer.autonet.v1.StatBlobResponse;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import computer.autonet.v1.TryMessageRequest;
import computer.autonet.v1.TryMessageResponse;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Publisher;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;

/** A node's own gateway, called without a socket by the engines within the node. */
public final class NodeGateway implements GatewayApi {
    private final GatewayService service;
    private final Materializer materializer;

    public NodeGateway(GatewayService service, Materializer materializer) {
        this.service = service;
        this.materializer = materializer;
    }

    private <T> Publisher<T> published(Source<T, NotUsed> source) {
        return subscriber -> source.runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), materializer)
                .subscribe(subscriber);
    }

    /** Within the node nobody stands between: what it cannot answer, it refuses. */
    @Override
    public CompletionStage<Boolean> serves() {
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public CompletionStage<GetNetworkResponse> getNetwork(GetNetworkRequest request) {
        return service.getNetwork(request);
    }

    @Override
    public CompletionStage<SubmitResponse> submit(SubmitRequest request) {
        return service.submit(request);
    }

    @Override
    public CompletionStage<GetNonceResponse> getNonce(GetNonceRequest request) {
        return service.getNonce(request);
    }

    @Override
    public CompletionStage<FindIdentityResponse> findIdentity(FindIdentityRequest request) {
        return service.findIdentity(request);
    }

    @Override
    public CompletionStage<GetAccountResponse> getAccount(GetAccountRequest request) {
        return service.getAccount(request);
    }

    @Override
    public CompletionStage<GetProjectResponse> getProject(GetProjectRequest request) {
        return service.getProject(request);
    }

    @Override
    public CompletionStage<GetTaskResponse> getTask(GetTaskRequest request) {
        return service.getTask(request);
    }

    @Override
    public CompletionStage<GetProcessResponse> getProcess(GetProcessRequest request) {
        return service.getProcess(request);
    }

    @Override
    public CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest request) {
        return service.getAnswer(request);
    }

    @Override
    public CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest request) {
        return service.listAnswers(request);
    }

    @Override
    public CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest request) {
        return service.tryMessage(request);
    }

    @Override
    public CompletionStage<GetCertifiedStateResponse> getCertifiedState(GetCertifiedStateRequest request) {
        return service.getCertifiedState(request);
    }

    @Override
    public CompletionStage<GetProofResponse> getProof(GetProofRequest request) {
        return service.getProof(request);
    }

    @Override
    public CompletionStage<GetSolverResponse> getSolver(GetSolverRequest request) {
        return service.getSolver(request);
    }

    @Override
    public CompletionStage<GetCoordinatorResponse> getCoordinator(GetCoordinatorRequest request) {
        return service.getCoordinator(request);
    }

    @Override
    public CompletionStage<GetAggregatorResponse> getAggregator(GetAggregatorRequest request) {
        return service.getAggregator(request);
    }

    @Override
    public CompletionStage<GetModelResponse> getModel(GetModelRequest request) {
        return service.getModel(request);
    }

    @Override
    public CompletionStage<ListModelsResponse> listModels(ListModelsRequest request) {
        return service.listModels(request);
    }

    @Override
    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        return service.listProjects(request);
    }

    @Override
    public CompletionStage<InferResponse> infer(InferRequest request) {
        return service.infer(request);
    }

    @Override
    public CompletionStage<StatBlobResponse> statBlob(StatBlobRequest request) {
        return service.statBlob(request);
    }

    @Override
    public CompletionStage<OutlineBlobResponse> outlineBlob(OutlineBlobRequest request) {
        return service.outlineBlob(request);
    }

    @Override
    public CompletionStage<ListBlobsResponse> listBlobs(ListBlobsRequest request) {
        return service.listBlobs(request);
    }

    @Override
    public CompletionStage<ProlongBlobResponse> prolongBlob(ProlongBlobRequest request) {
        return service.prolongBlob(request);
    }

    @Override
    public CompletionStage<ReleaseBlobResponse> releaseBlob(ReleaseBlobRequest request) {
        return service.releaseBlob(request);
    }

    @Override
    public CompletionStage<RepairBlobResponse> repairBlob(RepairBlobRequest request) {
        return service.repairBlob(request);
    }

    @Override
    public CompletionStage<GetOverlayResponse> getOverlay(GetOverlayRequest request) {
        return service.getOverlay(request);
    }

    @Override
    public CompletionStage<RouteKeyResponse> routeKey(RouteKeyRequest request) {
        return service.routeKey(request);
    }

    @Override
    public Publisher<WatchResponse> watch(WatchRequest request) {
        return published(service.watch(request));
    }

    @Override
    public Publisher<ReadEntriesResponse> readEntries(ReadEntriesRequest request) {
        return published(service.readEntries(request));
    }

    @Override
    public Publisher<ListProcessesResponse> listProcesses(ListProcessesRequest request) {
        return published(service.listProcesses(request));
    }

    @Override
    public CompletionStage<PutBlobResponse> putBlob(Iterable<PutBlobRequest> chunks) {
        return service.putBlob(Source.from(chunks));
    }

    @Override
    public Publisher<GetBlobResponse> getBlob(GetBlobRequest request) {
        return published(service.getBlob(request));
    }
}
