package computer.autonet.gateway.grpc;

import com.typesafe.config.ConfigFactory;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.PartialMessages;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GatewayServiceHandlerFactory;
import computer.autonet.v1.OperatorService;
import computer.autonet.v1.OperatorServiceHandlerFactory;
import computer.autonet.v1.OverlayService;
import computer.autonet.v1.OverlayServiceHandlerFactory;
import io.grpc.Status;
import io.grpc.health.v1.Health;
import io.grpc.health.v1.HealthHandlerFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.javadsl.ServiceHandler;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.japi.function.Function;

/** A gRPC server that is listening: HTTP/2 with or without TLS, with health and server reflection (GATE-12). */
public final class GrpcBinding {
    /** Ends a connection without traffic. Nothing else does if it has no call, because only calls are pinged. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

    private static final Set<String> ENCODINGS = Set.of("identity", "gzip");

    private final ServerBinding binding;

    private GrpcBinding(ServerBinding binding) {
        this.binding = binding;
    }

    /**
     * Opens the public edge.
     *
     * @param port 0 takes any free one
     * @param nodes what answers other nodes of the overlay
     * @param serving whether the node can answer now, for the health service; cheap
     */
    public static CompletionStage<GrpcBinding> bind(
            ActorSystem<?> system,
            String host,
            int port,
            GatewayEndpoint endpoint,
            OverlayService nodes,
            BooleanSupplier serving) {
        return bind(system, host, port, TransportSettings.open(), endpoint, nodes, serving);
    }

    /** @param wires what connections run over, and how much each caller may send */
    public static CompletionStage<GrpcBinding> bind(
            ActorSystem<?> system,
            String host,
            int port,
            TransportSettings wires,
            GatewayEndpoint endpoint,
            OverlayService nodes,
            BooleanSupplier serving) {
        var health = new HealthEndpoint(Set.of(GatewayService.name), serving);
        return bind(
                system,
                host,
                port,
                wires,
                SubmitAllHandler.before(
                        ServiceHandler.concatOrNotFound(
                                GatewayServiceHandlerFactory.create(endpoint, Statuses.mapper(), system),
                                OverlayServiceHandlerFactory.create(nodes, Statuses.mapper(), system),
                                HealthHandlerFactory.create(health, Statuses.mapper(), system),
                                Reflection.of(
                                        system,
                                        GatewayService.description,
                                        OverlayService.description,
                                        Health.description)),
                        endpoint,
                        wires,
                        system));
    }

    /** Opens an edge for other nodes of the overlay alone. */
    public static CompletionStage<GrpcBinding> bindNodes(
            ActorSystem<?> system, String host, int port, TransportSettings wires, OverlayService nodes) {
        return bind(
                system,
                host,
                port,
                wires,
                ServiceHandler.concatOrNotFound(OverlayServiceHandlerFactory.create(nodes, Statuses.mapper(), system)));
    }

    /** Opens the operator's edge, on the loopback interface only; its calls need the token. */
    public static CompletionStage<GrpcBinding> bindOperator(
            ActorSystem<?> system, int port, OperatorEndpoint endpoint, OperatorToken token) {
        return bind(
                system,
                "127.0.0.1",
                port,
                TransportSettings.open(),
                ServiceHandler.concatOrNotFound(
                        token.guard(OperatorServiceHandlerFactory.create(endpoint, Statuses.mapper(), system), system),
                        Reflection.of(system, OperatorService.description)));
    }

    private static CompletionStage<GrpcBinding> bind(
            ActorSystem<?> system,
            String host,
            int port,
            TransportSettings wires,
            Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        return bind(system, host, port, wires, IDLE_TIMEOUT, handler);
    }

    static CompletionStage<GrpcBinding> bind(
            ActorSystem<?> system,
            String host,
            int port,
            TransportSettings wires,
            Duration idleTimeout,
            Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        // FrameGuard limits message sizes, per method. Pings keep quiet calls open, and end those of dead clients.
        var config = ConfigFactory.parseString("""
                    pekko.http.server {
                      remote-address-attribute = on
                      enable-http2 = on
                      idle-timeout = %sms
                      request-timeout = infinite
                      parsing.max-content-length = infinite
                      # They would put what somebody mistook for a token into the log.
                      parsing.illegal-header-warnings = off
                      http2 { ping-interval = 20s, ping-timeout = 10s }
                    }
                    """.formatted(idleTimeout.toMillis()))
                .withFallback(system.settings().config());
        var room = new PartialMessages();
        HttpHeader instance =
                RawHeader.create("autonet-instance", UUID.randomUUID().toString());
        Function<HttpRequest, CompletionStage<HttpResponse>> limited = request -> {
            var refused = wires.refusal(request)
                    .flatMap(problem -> refused(request, problem, system))
                    .or(() -> unreadable(request, system));
            CompletionStage<HttpResponse> answer = refused.isPresent()
                    ? refused.get()
                    : handler.apply(FrameGuard.limit(plainly(request), room))
                            .thenCompose(response -> typed(request, response, system));
            return answer.thenApply(response -> response.addHeader(instance));
        };
        return wires.secured(Http.get(system).newServerAt(host, port))
                .withSettings(wires.serverSettings(config.resolve()))
                .bind(limited)
                .thenApply(GrpcBinding::new);
    }

    private static Optional<CompletionStage<HttpResponse>> refused(
            HttpRequest request, Problem problem, ActorSystem<?> system) {
        request.discardEntityBytes(system);
        return Statuses.response(request, problem, system);
    }

    /** Pekko would end the whole connection, with the calls of others, for one that is compressed in a way unknown to it. */
    private static Optional<CompletionStage<HttpResponse>> unreadable(HttpRequest request, ActorSystem<?> system) {
        Optional<String> encoding = request.getHeader("grpc-encoding").map(HttpHeader::value);
        if (encoding.isEmpty() || ENCODINGS.contains(encoding.get())) {
            return Optional.empty();
        }
        request.discardEntityBytes(system);
        HttpRequest plain = request.removeHeader("grpc-encoding");
        return Statuses.response(
                plain,
                Problem.of(
                        Status.Code.UNIMPLEMENTED,
                        "UNKNOWN_ENCODING",
                        "messages compressed with " + encoding.get() + " are not supported",
                        "compress with gzip, or not at all"),
                system);
    }

    /**
     * Whatever the caller could unpack: answers are signatures, hashes and sealed bytes, which do not shrink, and to try took most of the
     * time of a transfer.
     */
    private static HttpRequest plainly(HttpRequest request) {
        return request.removeHeader("grpc-accept-encoding");
    }

    /** GATE-03: a call that no service takes is refused like any other; what is no gRPC gets plain HTTP's answer. */
    private static CompletionStage<HttpResponse> typed(
            HttpRequest request, HttpResponse response, ActorSystem<?> system) {
        if (!response.status().equals(StatusCodes.NOT_FOUND)) {
            return CompletableFuture.completedFuture(response);
        }
        request.discardEntityBytes(system);
        return Statuses.response(
                        request,
                        Problem.of(
                                Status.Code.UNIMPLEMENTED,
                                "UNKNOWN_METHOD",
                                "no such service is offered at this port",
                                "call a method that server reflection lists"),
                        system)
                .orElseGet(() -> CompletableFuture.completedFuture(response));
    }

    /** Where it listens: the real port, also if 0 was asked for. */
    public InetSocketAddress address() {
        return binding.localAddress();
    }

    /** Accepts no new connection, lets calls in progress end within the deadline, then closes. */
    public CompletionStage<Done> unbind(Duration deadline) {
        return binding.terminate(deadline).thenApply(terminated -> Done.getInstance());
    }
}
