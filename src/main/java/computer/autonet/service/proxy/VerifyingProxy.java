package computer.autonet.service.proxy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.v1.FindIdentityRequest;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetAggregatorRequest;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetCoordinatorRequest;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProjectRequest;
import computer.autonet.v1.GetProofRequest;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.GetTaskRequest;
import computer.autonet.v1.InferRequest;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.OutlineBlobRequest;
import computer.autonet.v1.ProlongBlobRequest;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReleaseBlobRequest;
import computer.autonet.v1.RepairBlobRequest;
import computer.autonet.v1.StatBlobRequest;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import computer.autonet.v1.TryMessageRequest;
import computer.autonet.v1.WatchRequest;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves a verifying client's view of a gateway on loopback, so that the SDKs need no light client (INVITE-19). It holds no signing key. */
public final class VerifyingProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int MAX_REQUEST_BYTES = 16 << 20;
    private static final int MAX_CALLS_PER_CONNECTION = 256;

    private final Server server;

    /** @param port 0 for a free one */
    public VerifyingProxy(NetworkClient client, int port) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, port))
                .maxInboundMessageSize(MAX_REQUEST_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .addService(service(client))
                .build()
                .start();
    }

    private static ServerServiceDefinition service(NetworkClient client) {
        GatewayApi gateway = client.gateway();
        return new ProxyMethods()
                        .unary(
                                GetNetworkRequest.getDefaultInstance(),
                                request -> gateway.getNetwork(request).thenApply(shown -> checked(client, shown)))
                        .unary(
                                SubmitRequest.getDefaultInstance(),
                                request ->
                                        gateway.submit(request).thenCompose(shown -> confirmed(client, request, shown)))
                        .unary(GetNonceRequest.getDefaultInstance(), gateway::getNonce)
                        .unary(FindIdentityRequest.getDefaultInstance(), gateway::findIdentity)
                        .unary(GetProcessRequest.getDefaultInstance(), gateway::getProcess)
                        .unary(GetProofRequest.getDefaultInstance(), gateway::getProof)
                        .unary(GetAccountRequest.getDefaultInstance(), gateway::getAccount)
                        .unary(GetProjectRequest.getDefaultInstance(), gateway::getProject)
                        .unary(GetTaskRequest.getDefaultInstance(), gateway::getTask)
                        .unary(GetModelRequest.getDefaultInstance(), gateway::getModel)
                        .unary(ListModelsRequest.getDefaultInstance(), gateway::listModels)
                        .unary(GetSolverRequest.getDefaultInstance(), gateway::getSolver)
                        .unary(GetCoordinatorRequest.getDefaultInstance(), gateway::getCoordinator)
                        .unary(GetAggregatorRequest.getDefaultInstance(), gateway::getAggregator)
                        .unary(ListProjectsRequest.getDefaultInstance(), gateway::listProjects)
                        .unary(StatBlobRequest.getDefaultInstance(), gateway::statBlob)
                        .unary(OutlineBlobRequest.getDefaultInstance(), gateway::outlineBlob)
                        .unary(ListBlobsRequest.getDefaultInstance(), gateway::listBlobs)
                        .unary(ProlongBlobRequest.getDefaultInstance(), gateway::prolongBlob)
                        .unary(ReleaseBlobRequest.getDefaultInstance(), gateway::releaseBlob)
                        .unary(RepairBlobRequest.getDefaultInstance(), gateway::repairBlob)
                        .unary(GetAnswerRequest.getDefaultInstance(), gateway::getAnswer)
                        .unary(ListAnswersRequest.getDefaultInstance(), gateway::listAnswers)
                        .unary(TryMessageRequest.getDefaultInstance(), gateway::tryMessage)
                        .unary(InferRequest.getDefaultInstance(), gateway::infer)
                        .stream(WatchRequest.getDefaultInstance(), gateway::watch)
                        .stream(ReadEntriesRequest.getDefaultInstance(), gateway::readEntries)
                        .stream(ListProcessesRequest.getDefaultInstance(), gateway::listProcesses)
                        .stream(GetBlobRequest.getDefaultInstance(), gateway::getBlob)
                        .upload(gateway::putBlob)
                        .build();
    }

    /** No checkpoint covers the Lua module, so only one that comes with this program is passed on. */
    private static GetNetworkResponse checked(NetworkClient client, GetNetworkResponse shown) {
        client.requireClock(shown.getNowMillis());
        if (shown.getLuaModule().size() == Hash.SIZE
                && Evaluators.isBundled(new BlobId(Ids.hash(shown.getLuaModule())))) {
            return shown;
        }
        return shown.toBuilder()
                .setLuaModule(Ids.bytes(Evaluators.library("lua").orElseThrow().hash()))
                .build();
    }

    /** Callers fund what a receipt names, so such a receipt waits for a checkpoint. */
    private static CompletionStage<SubmitResponse> confirmed(
            NetworkClient client, SubmitRequest request, SubmitResponse shown) {
        var receipt = shown.getReceipt();
        if (receipt.getCreatedCount() == 0) {
            return CompletableFuture.completedFuture(shown);
        }
        ProcessId process = Ids.fromProto(receipt.getProcess());
        return client.stored(process, receipt.getSlot(), 1, 0)
                .thenCombine(client.network(), (page, network) -> {
                    boolean genuine = MessageCodec.parse(Ids.bytes(request.getMessage()), network.id())
                                    instanceof MessageCodec.Accepted sent
                            && page.stream()
                                    .map(stored -> EntryCodec.read(process, stored))
                                    .anyMatch(entry -> entry.draft().input() instanceof Input.Signed signed
                                            && signed.id().equals(sent.input().id())
                                            && Receipt.of(process, entry.draft(), entry.hash()).created().stream()
                                                    .map(Ids::toProto)
                                                    .toList()
                                                    .equals(receipt.getCreatedList()));
                    if (!genuine) {
                        throw client.lie("gave a false receipt for a command to " + process.brief());
                    }
                    return shown;
                })
                .exceptionally(failure -> {
                    throw new RefusedException(
                            "OUTCOME_UNKNOWN",
                            "no checkpoint confirms the receipt ("
                                    + Causes.of(failure).getMessage() + ")",
                            "read the log before sending the command again");
                });
    }

    public HostPort address() {
        return new HostPort(LOOPBACK.getHostAddress(), server.getPort());
    }

    public void awaitEnd() throws InterruptedException {
        server.awaitTermination();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
