package computer.autonet.client;

import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.FindIdentityResponse;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetAnswerResponse;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.GetOverlayResponse;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.InferResponse;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListAnswersResponse;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.OutlineBlobResponse;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ProlongBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Publisher;

/** The calls that {@link VerifyingGateway} passes through, because no checkpoint covers their answers. */
abstract class UnprovedCalls implements GatewayApi {
    final GatewayApi raw;

    UnprovedCalls(GatewayApi raw) {
        this.raw = raw;
    }

    @Override
    public CompletionStage<Boolean> serves() {
        return raw.serves();
    }

    @Override
    public CompletionStage<SubmitResponse> submit(SubmitRequest request) {
        return raw.submit(request);
    }

    @Override
    public CompletionStage<GetNonceResponse> getNonce(GetNonceRequest request) {
        return raw.getNonce(request);
    }

    @Override
    public CompletionStage<FindIdentityResponse> findIdentity(FindIdentityRequest request) {
        return raw.findIdentity(request);
    }

    @Override
    public CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest request) {
        return raw.getAnswer(request);
    }

    @Override
    public CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest request) {
        return raw.listAnswers(request);
    }

    @Override
    public CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest request) {
        return raw.tryMessage(request);
    }

    @Override
    public CompletionStage<GetCertifiedStateResponse> getCertifiedState(GetCertifiedStateRequest request) {
        return raw.getCertifiedState(request);
    }

    @Override
    public CompletionStage<InferResponse> infer(InferRequest request) {
        return raw.infer(request);
    }

    @Override
    public CompletionStage<StatBlobResponse> statBlob(StatBlobRequest request) {
        return raw.statBlob(request);
    }

    @Override
    public CompletionStage<OutlineBlobResponse> outlineBlob(OutlineBlobRequest request) {
        return raw.outlineBlob(request);
    }

    @Override
    public CompletionStage<ListBlobsResponse> listBlobs(ListBlobsRequest request) {
        return raw.listBlobs(request);
    }

    @Override
    public CompletionStage<ProlongBlobResponse> prolongBlob(ProlongBlobRequest request) {
        return raw.prolongBlob(request);
    }

    @Override
    public CompletionStage<ReleaseBlobResponse> releaseBlob(ReleaseBlobRequest request) {
        return raw.releaseBlob(request);
    }

    @Override
    public CompletionStage<RepairBlobResponse> repairBlob(RepairBlobRequest request) {
        return raw.repairBlob(request);
    }

    @Override
    public CompletionStage<GetOverlayResponse> getOverlay(GetOverlayRequest request) {
        return raw.getOverlay(request);
    }

    @Override
    public CompletionStage<RouteKeyResponse> routeKey(RouteKeyRequest request) {
        return raw.routeKey(request);
    }

    @Override
    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        return raw.listProjects(request);
    }

    @Override
    public CompletionStage<PutBlobResponse> putBlob(Iterable<PutBlobRequest> chunks) {
        return raw.putBlob(chunks);
    }

    @Override
    public Publisher<GetBlobResponse> getBlob(GetBlobRequest request) {
        return raw.getBlob(request);
    }
}
