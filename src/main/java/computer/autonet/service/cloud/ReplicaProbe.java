package computer.autonet.service.cloud;

import computer.autonet.adapter.workload.WorkloadSupervisor;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;

/** Reads the health or log of untrusted replicas, bounded in time and size. It follows no redirects. */
public final class ReplicaProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** An invalid byte of a log grows to three. */
    private static final int MAX_BYTES = 3 * WorkloadSupervisor.LOG_BYTES;

    private final Map<Optional<Hash>, HttpClient> clients = new LruMap<>(ApprovedTerms.MAX_REPLICAS);

    /** The body of a 200 response; empty after anything else. */
    public synchronized CompletableFuture<Optional<String>> get(
            ReplicaEndpoint endpoint, ProcessId deployment, String path, Map<String, String> headers) {
        HttpClient client = clients.computeIfAbsent(
                endpoint.tlsKey(),
                key -> HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(PeerTrust.context(new KeyManager[0], key))
                        .build());
        try {
            var request = HttpRequest.newBuilder(URI.create(endpoint.url(deployment) + path))
                    .timeout(TIMEOUT);
            headers.forEach(request::header);
            return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream())
                    .thenCompose(ReplicaProbe::body)
                    .exceptionally(failure -> Optional.empty());
        } catch (IllegalArgumentException unusableAddress) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    /** Reads on a thread of its own, so that a slow replica does not make others look down. */
    private static CompletableFuture<Optional<String>> body(HttpResponse<InputStream> response) {
        var body = new CompletableFuture<Optional<String>>();
        DaemonThreads.start("autonet-probe", () -> {
            try {
                body.complete(
                        response.statusCode() == 200
                                ? Optional.of(new String(response.body().readNBytes(MAX_BYTES), StandardCharsets.UTF_8))
                                : Optional.empty());
            } catch (IOException e) {
                body.completeExceptionally(e);
            }
        });
        return body.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).whenComplete((text, failure) -> {
            try {
                response.body().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
