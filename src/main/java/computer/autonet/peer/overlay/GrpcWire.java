package computer.autonet.peer.overlay;

import computer.autonet.base.HostPort;
import computer.autonet.v1.AskRequest;
import computer.autonet.v1.AskResponse;
import computer.autonet.v1.OverlayServiceClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.GrpcClientSettings;

/** Carries questions over gRPC, with one connection for each address. */
public final class GrpcWire implements Wire {
    /** Longer than a segment takes on a slow line; whoever is gone is noticed by it. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** More than a node has neighbours; each costs a socket. */
    private static final int MOST_CONNECTIONS = 512;

    private final ActorSystem<?> system;
    private final Optional<Tls> tls;

    /** The one that was used last comes last. */
    private final Map<HostPort, OverlayServiceClient> clients = new LinkedHashMap<>(16, 0.75f, true);

    /** The context with which all current clients were made. */
    private Optional<SSLContext> context = Optional.empty();

    /**
     * That of all nodes of an overlay.
     *
     * @param name what all their certificates have in common: they are known by it, since addresses change
     */
    public record Tls(Supplier<SSLContext> context, String name) {}

    /** @param tls for nodes whose gateways have it; questions are signed in any case */
    public GrpcWire(ActorSystem<?> system, Optional<Tls> tls) {
        this.system = system;
        this.tls = tls;
    }

    @Override
    public CompletionStage<AskResponse> ask(HostPort address, AskRequest question) {
        try {
            return client(address).ask(question);
        } catch (RuntimeException ending) {
            // While the actor system ends, its threads take nothing any more, and gRPC throws instead of answering.
            return CompletableFuture.failedFuture(ending);
        }
    }

    private GrpcClientSettings secured(GrpcClientSettings settings) {
        return tls.map(known -> settings.withSslContext(context.orElseThrow()).withOverrideAuthority(known.name()))
                .orElseGet(() -> settings.withTls(false));
    }

    /** A client reconnects with the certificates that it was made with, even after they have expired. */
    private void retireClientsOfOldCertificates() {
        Optional<SSLContext> latest = tls.map(known -> known.context().get());
        if (!latest.equals(context)) {
            context = latest;
            // Their calls in flight may finish first.
            clients.values()
                    .forEach(old -> system.scheduler()
                            .scheduleOnce(
                                    PATIENCE,
                                    () -> old.close().exceptionally(failure -> null),
                                    system.executionContext()));
            clients.clear();
        }
    }

    private synchronized OverlayServiceClient client(HostPort address) {
        retireClientsOfOldCertificates();
        if (clients.size() >= MOST_CONNECTIONS && !clients.containsKey(address)) {
            var eldest = clients.values().iterator();
            var closed = eldest.next().close();
            eldest.remove();
            closed.exceptionally(failure -> null);
        }
        return clients.computeIfAbsent(
                address,
                at -> OverlayServiceClient.create(
                        secured(GrpcClientSettings.connectToServiceAt(at.host(), at.port(), system))
                                .withDeadline(PATIENCE),
                        system));
    }
}
