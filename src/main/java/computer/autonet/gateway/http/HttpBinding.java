package computer.autonet.gateway.http;

import com.typesafe.config.ConfigFactory;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.TransportSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.javadsl.Flow;

/** An HTTP/1.1 server that is listening: the gateway's calls as JSON, with or without TLS. */
public final class HttpBinding {
    /** HTTP-04: as long as a request's body may take. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ServerBinding binding;

    private HttpBinding(ServerBinding binding) {
        this.binding = binding;
    }

    /**
     * Opens the edge.
     *
     * @param port 0 takes any free one
     * @param origins the web pages that may ask, such as {@code https://console.example}; {@code *} stands for all
     */
    public static CompletionStage<HttpBinding> bind(
            ActorSystem<?> system, String host, int port, List<String> origins, GatewayEndpoint gateway) {
        return bind(system, host, port, TransportSettings.open(), origins, gateway);
    }

    /** @param wires what connections run over, and how much each caller may send */
    public static CompletionStage<HttpBinding> bind(
            ActorSystem<?> system,
            String host,
            int port,
            TransportSettings wires,
            List<String> origins,
            GatewayEndpoint gateway) {
        return bind(system, host, port, wires, origins, gateway, PATIENCE);
    }

    /** @param patience in which a connection must bring its next request */
    static CompletionStage<HttpBinding> bind(
            ActorSystem<?> system,
            String host,
            int port,
            TransportSettings wires,
            List<String> origins,
            GatewayEndpoint gateway,
            Duration patience) {
        return serve(
                system,
                host,
                port,
                wires,
                patience,
                new Edge(system, wires, new Origins(host, origins), gateway)::answer);
    }

    static CompletionStage<HttpBinding> serve(
            ActorSystem<?> system,
            String host,
            int port,
            TransportSettings wires,
            Duration patience,
            Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        var config =
                ConfigFactory.parseString("""
                        pekko.http.server {
                          remote-address-attribute = on
                          server-header = ""
                          transparent-head-requests = on
                          # HTTP-04. A put is answered when a second disk has the blob, after 80 s at most (GATE-16).
                          idle-timeout = 90s
                          request-timeout = infinite
                          max-connections = 1024
                          parsing {
                            max-content-length = infinite
                            illegal-header-warnings = off
                            error-handler = "computer.autonet.gateway.http.MalformedHttp"
                          }
                        }
                        """).withFallback(system.settings().config());
        ServerSettings settings = ServerSettings.create(config.resolve());
        // HTTP-11: Pekko's own application/json drops a declared charset.
        var parser = settings.getParserSettings().withCustomMediaTypes(MediaTypes.applicationWithOpenCharset("json"));
        return wires.secured(Http.get(system).newServerAt(host, port))
                .withSettings(settings.withParserSettings(parser))
                .bindFlow(Flow.<HttpRequest>create()
                        .via(new PromptRequests(patience))
                        .mapAsync(1, handler))
                .thenApply(HttpBinding::new);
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
