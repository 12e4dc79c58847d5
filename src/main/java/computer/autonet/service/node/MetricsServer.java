package computer.autonet.service.node;

import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.gateway.TransportSettings;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.japi.function.Function;

/**
 * Serves a node's metrics to Prometheus, and what its supervisor asks: {@code GET /metrics}, {@code /alive} and {@code /ready}
 * (NODE-15). It ends with the actor system.
 */
record MetricsServer(ServerBinding binding) {
    /** @param remarks further lines of {@code /ready}, such as the reasons for its status */
    static CompletionStage<MetricsServer> bind(
            ActorSystem<?> system,
            String host,
            int port,
            Metrics metrics,
            BooleanSupplier serving,
            Supplier<List<String>> remarks) {
        Function<HttpRequest, CompletionStage<HttpResponse>> handler =
                request -> answer(system, request, metrics, serving, remarks.get());
        return Http.get(system)
                .newServerAt(host, port)
                .withSettings(TransportSettings.open()
                        .serverSettings(system.settings().config()))
                .bind(handler)
                .thenApply(MetricsServer::new);
    }

    private static CompletionStage<HttpResponse> answer(
            ActorSystem<?> system,
            HttpRequest request,
            Metrics metrics,
            BooleanSupplier serving,
            List<String> remarks) {
        // A streamed body that nobody reads would keep the connection.
        request.discardEntityBytes(system);
        String path =
                request.method().equals(HttpMethods.GET) ? request.getUri().path() : "";
        String further = remarks.stream().map(line -> "\n" + line).collect(Collectors.joining());
        return switch (path) {
            // Some gauges ask actors and wait for them.
            case "/metrics" ->
                CompletableFuture.supplyAsync(() -> HttpResponse.create()
                        .withEntity(
                                ContentTypes.parse(Metrics.CONTENT_TYPE),
                                metrics.scrape().getBytes(StandardCharsets.UTF_8)));
            case "/alive" -> text(StatusCodes.OK, "alive");
            case "/ready" ->
                serving.getAsBoolean()
                        ? text(StatusCodes.OK, "ready" + further)
                        : text(StatusCodes.SERVICE_UNAVAILABLE, "not ready" + further);
            default -> text(StatusCodes.NOT_FOUND, "read GET /metrics, /alive or /ready");
        };
    }

    private static CompletionStage<HttpResponse> text(StatusCode status, String said) {
        return CompletableFuture.completedFuture(
                HttpResponse.create().withStatus(status).withEntity(said + "\n"));
    }

    InetSocketAddress address() {
        return binding.localAddress();
    }
}
