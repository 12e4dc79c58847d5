package computer.autonet.client;

import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.FindIdentityResponse;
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

/**
 * What a client calls of a gateway ({@code gateway.proto}), in types of the JDK: no actor system is needed to ask a
 * question. Failures are {@link io.grpc.StatusRuntimeException}s. Each subscriber of a publisher starts a call of its own,
 * gets no more than it asks for, and ends the call when it cancels.
 */
public interface GatewayApi {
    /** Whether the node says that it can answer; false also while it starts or stops. */
    CompletionStage<Boolean> serves();

    CompletionStage<GetNetworkResponse> getNetwork(GetNetworkRequest request);

    /** What is done with the answer must not wait for other answers: many of them may come on one thread. */
    CompletionStage<SubmitResponse> submit(SubmitRequest request);

    CompletionStage<GetNonceResponse> getNonce(GetNonceRequest request);

    CompletionStage<FindIdentityResponse> findIdentity(FindIdentityRequest request);

    CompletionStage<GetAccountResponse> getAccount(GetAccountRequest request);

    CompletionStage<GetProjectResponse> getProject(GetProjectRequest request);

    CompletionStage<GetTaskResponse> getTask(GetTaskRequest request);

    CompletionStage<GetProcessResponse> getProcess(GetProcessRequest request);

    CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest request);

    CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest request);

    CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest request);

    CompletionStage<GetProofResponse> getProof(GetProofRequest request);

    /** By default there is no source. */
    default CompletionStage<GetCertifiedStateResponse> getCertifiedState(GetCertifiedStateRequest request) {
        return CompletableFuture.completedFuture(GetCertifiedStateResponse.getDefaultInstance());
    }

    CompletionStage<GetSolverResponse> getSolver(GetSolverRequest request);

    CompletionStage<GetCoordinatorResponse> getCoordinator(GetCoordinatorRequest request);

    CompletionStage<GetAggregatorResponse> getAggregator(GetAggregatorRequest request);

    CompletionStage<GetModelResponse> getModel(GetModelRequest request);

    CompletionStage<ListModelsResponse> listModels(ListModelsRequest request);

    CompletionStage<InferResponse> infer(InferRequest request);

    CompletionStage<StatBlobResponse> statBlob(StatBlobRequest request);

    CompletionStage<OutlineBlobResponse> outlineBlob(OutlineBlobRequest request);

    CompletionStage<ListBlobsResponse> listBlobs(ListBlobsRequest request);

    CompletionStage<ProlongBlobResponse> prolongBlob(ProlongBlobRequest request);

    CompletionStage<ReleaseBlobResponse> releaseBlob(ReleaseBlobRequest request);

    CompletionStage<RepairBlobResponse> repairBlob(RepairBlobRequest request);

    CompletionStage<GetOverlayResponse> getOverlay(GetOverlayRequest request);

    CompletionStage<RouteKeyResponse> routeKey(RouteKeyRequest request);

    Publisher<WatchResponse> watch(WatchRequest request);

    Publisher<ReadEntriesResponse> readEntries(ReadEntriesRequest request);

    Publisher<ListProcessesResponse> listProcesses(ListProcessesRequest request);

    CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request);

    CompletionStage<PutBlobResponse> putBlob(Iterable<PutBlobRequest> chunks);

    Publisher<GetBlobResponse> getBlob(GetBlobRequest request);
}
