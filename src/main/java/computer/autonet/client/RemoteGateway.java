package computer.autonet.client;

import com.google.protobuf.Message;
import computer.autonet.base.HostPort;
import computer.autonet.support.net.ConnectionProblem;
import computer.autonet.support.net.Egress;
import computer.autonet.support.net.HttpProxy;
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
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.okhttp.OkHttpChannelBuilder;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** A gateway on another machine, over gRPC. It connects with the first call, and again whenever it must. */
public final class RemoteGateway implements GatewayApi, AutoCloseable {
    /** How long a connection with open calls may be silent before the other end is asked for a sign of life. */
    private static final long SILENCE_SECONDS = 10;

    /** Without that sign the connection is given up, and its calls fail instead of waiting for ever. */
    private static final long SIGN_SECONDS = 10;

    /** How long the first request for a connection waits: as long as the kernel does before it repeats one. */
    private static final int CONNECT_MILLIS = 1_000;

    /** A lost node is left after six of these, if another answers at its address (WORK-27). */
    private static final long TICK_MILLIS = 500;

    /** Long enough for four requests for a connection. */
    private static final Duration PROBE = Duration.ofSeconds(10);

    /** No answer is as large; keeps a hostile node from filling the memory. */
    private static final int MAX_ANSWER = 64 << 20;

    /** What the gateway may send ahead of a reader. Half of it is renewed at a time: 100 MB/s at a round trip of 40 ms. */
    private static final int WINDOW = 8 << 20;

    static final String SERVICE = "autonet.v1.GatewayService";

    private final Failover channel;
    private final Calls calls;
    private final Submitting submitting;

    private RemoteGateway(Failover channel, Duration patience) {
        this.channel = channel;
        this.calls = new Calls(channel, patience, new Metadata());
        this.submitting = new Submitting(calls, patience);
    }

    /**
     * Connects through the proxy that the environment names, if any. An {@code https} address has TLS with the machine's CAs.
     *
     * @param patience how long one answer may take. Logs and blobs, which come in pieces, may take longer
     */
    public static RemoteGateway at(HostPort address, Duration patience) {
        return at(address, Optional.empty(), Egress.SYSTEM, patience);
    }

    /** The same over TLS, with a certificate for this address that the context trusts. */
    public static RemoteGateway at(HostPort address, SSLContext tls, Duration patience) {
        return at(address, Optional.of(tls), Egress.SYSTEM, patience);
    }

    /** The same with other proxies and CAs than this process's environment names. */
    public static RemoteGateway at(HostPort address, Optional<SSLContext> tls, Egress egress, Duration patience) {
        OkHttpChannelBuilder channel = routed(address, egress).proxyDetector(target -> null);
        if (tls.isPresent() || address.https()) {
            channel.sslSocketFactory(tls.orElseGet(egress::tls).getSocketFactory());
        } else {
            channel.usePlaintext();
        }
        // A watch says nothing while nothing happens: one whose network was cut would wait without end without these.
        channel.keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(SIGN_SECONDS, TimeUnit.SECONDS)
                .flowControlWindow(WINDOW)
                .maxInboundMessageSize(MAX_ANSWER);
        var failover = new Failover(channel::build, RemoteGateway::servingInstance, Timer.MACHINE.after(TICK_MILLIS));
        return new RemoteGateway(failover, patience);
    }

    /** gRPC's own tunnel is not used, because it copies the proxy's error page, which may hold the login, into its status. */
    private static OkHttpChannelBuilder routed(HostPort address, Egress egress) {
        Optional<HttpProxy> proxy;
        try {
            proxy = egress.proxyFor(address);
        } catch (ConnectionProblem e) {
            throw new UnreachableException(e.problem() + "; " + e.remedy(), e);
        }
        if (proxy.isEmpty()) {
            return channel(address).socketFactory(new Redialling(CONNECT_MILLIS, null));
        }
        return channel(proxy.get().address())
                .overrideAuthority(address.authority())
                .socketFactory(new Redialling(CONNECT_MILLIS, new Redialling.Tunnel(proxy.get(), address)));
    }

    /** gRPC looks a name up again whenever it connects, but takes none that no URI may hold, such as {@code my_node}. */
    private static OkHttpChannelBuilder channel(HostPort address) {
        if (URI.create("//" + address.authority()).getHost() != null) {
            return OkHttpChannelBuilder.forAddress(address.bracketed(), address.port());
        }
        try {
            String found = InetAddress.getByName(address.host()).getHostAddress();
            return OkHttpChannelBuilder.forAddress(new HostPort(found, address.port()).bracketed(), address.port());
        } catch (UnknownHostException e) {
            throw new UnreachableException("no host " + address.host() + " is known to this machine", e);
        }
    }

    private <Q extends Message, A extends Message> CompletionStage<A> ask(String name, Q request, A answer) {
        return calls.ask(SERVICE, name, request, answer);
    }

    private <Q extends Message, A extends Message> Publisher<A> stream(String name, Q request, A answer) {
        return calls.stream(
                Calls.method(SERVICE, name, MethodType.SERVER_STREAMING, Calls.empty(request), answer), request);
    }

    @Override
    public CompletionStage<Boolean> serves() {
        // A reverse proxy may forward only the gateway's own service, and a worker would then never act.
        return serves(calls, headers -> {})
                .exceptionallyCompose(failure -> Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED
                        ? getNetwork(GetNetworkRequest.getDefaultInstance()).thenApply(answered -> true)
                        : CompletableFuture.failedFuture(failure));
    }

    static CompletionStage<Optional<String>> servingInstance(Channel channel) {
        var headers = new Metadata();
        return serves(new Calls(channel, PROBE, new Metadata()), headers::merge)
                .thenApply(serves -> serves ? Optional.ofNullable(headers.get(Failover.INSTANCE)) : Optional.empty());
    }

    private static CompletionStage<Boolean> serves(Calls calls, Consumer<Metadata> heard) {
        HealthCheckRequest request = HealthCheckRequest.getDefaultInstance();
        return calls.ask(
                        Calls.method(
                                "grpc.health.v1.Health",
                                "Check",
                                MethodType.UNARY,
                                request,
                                HealthCheckResponse.getDefaultInstance()),
                        request,
                        heard)
                .thenApply(health -> health.getStatus() == HealthCheckResponse.ServingStatus.SERVING);
    }

    @Override
    public CompletionStage<GetNetworkResponse> getNetwork(GetNetworkRequest request) {
        return ask("GetNetwork", request, GetNetworkResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<SubmitResponse> submit(SubmitRequest request) {
        return submitting.submit(request);
    }

    @Override
    public CompletionStage<GetNonceResponse> getNonce(GetNonceRequest request) {
        return ask("GetNonce", request, GetNonceResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<FindIdentityResponse> findIdentity(FindIdentityRequest request) {
        return ask("FindIdentity", request, FindIdentityResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetAccountResponse> getAccount(GetAccountRequest request) {
        return ask("GetAccount", request, GetAccountResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetProjectResponse> getProject(GetProjectRequest request) {
        return ask("GetProject", request, GetProjectResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetTaskResponse> getTask(GetTaskRequest request) {
        return ask("GetTask", request, GetTaskResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetProcessResponse> getProcess(GetProcessRequest request) {
        return ask("GetProcess", request, GetProcessResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest request) {
        return ask("GetAnswer", request, GetAnswerResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest request) {
        return ask("ListAnswers", request, ListAnswersResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest request) {
        return ask("TryMessage", request, TryMessageResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetCertifiedStateResponse> getCertifiedState(GetCertifiedStateRequest request) {
        return ask("GetCertifiedState", request, GetCertifiedStateResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetProofResponse> getProof(GetProofRequest request) {
        return ask("GetProof", request, GetProofResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetSolverResponse> getSolver(GetSolverRequest request) {
        return ask("GetSolver", request, GetSolverResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetCoordinatorResponse> getCoordinator(GetCoordinatorRequest request) {
        return ask("GetCoordinator", request, GetCoordinatorResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetAggregatorResponse> getAggregator(GetAggregatorRequest request) {
        return ask("GetAggregator", request, GetAggregatorResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetModelResponse> getModel(GetModelRequest request) {
        return ask("GetModel", request, GetModelResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<ListModelsResponse> listModels(ListModelsRequest request) {
        return ask("ListModels", request, ListModelsResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<ListProjectsResponse> listProjects(ListProjectsRequest request) {
        return ask("ListProjects", request, ListProjectsResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<InferResponse> infer(InferRequest request) {
        return ask("Infer", request, InferResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<StatBlobResponse> statBlob(StatBlobRequest request) {
        return ask("StatBlob", request, StatBlobResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<OutlineBlobResponse> outlineBlob(OutlineBlobRequest request) {
        return ask("OutlineBlob", request, OutlineBlobResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<ListBlobsResponse> listBlobs(ListBlobsRequest request) {
        return ask("ListBlobs", request, ListBlobsResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<ProlongBlobResponse> prolongBlob(ProlongBlobRequest request) {
        return ask("ProlongBlob", request, ProlongBlobResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<ReleaseBlobResponse> releaseBlob(ReleaseBlobRequest request) {
        return ask("ReleaseBlob", request, ReleaseBlobResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<RepairBlobResponse> repairBlob(RepairBlobRequest request) {
        return ask("RepairBlob", request, RepairBlobResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<GetOverlayResponse> getOverlay(GetOverlayRequest request) {
        return ask("GetOverlay", request, GetOverlayResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<RouteKeyResponse> routeKey(RouteKeyRequest request) {
        return ask("RouteKey", request, RouteKeyResponse.getDefaultInstance());
    }

    @Override
    public Publisher<WatchResponse> watch(WatchRequest request) {
        return stream("Watch", request, WatchResponse.getDefaultInstance());
    }

    @Override
    public Publisher<ReadEntriesResponse> readEntries(ReadEntriesRequest request) {
        return stream("ReadEntries", request, ReadEntriesResponse.getDefaultInstance());
    }

    @Override
    public Publisher<ListProcessesResponse> listProcesses(ListProcessesRequest request) {
        return stream("ListProcesses", request, ListProcessesResponse.getDefaultInstance());
    }

    @Override
    public CompletionStage<PutBlobResponse> putBlob(Iterable<PutBlobRequest> chunks) {
        return calls.send(
                Calls.method(
                        SERVICE,
                        "PutBlob",
                        MethodType.CLIENT_STREAMING,
                        PutBlobRequest.getDefaultInstance(),
                        PutBlobResponse.getDefaultInstance()),
                chunks);
    }

    @Override
    public Publisher<GetBlobResponse> getBlob(GetBlobRequest request) {
        return stream("GetBlob", request, GetBlobResponse.getDefaultInstance());
    }

    /** Ends all calls. */
    @Override
    public void close() {
        channel.close();
    }
}
