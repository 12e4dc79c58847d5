package computer.autonet.adapter.kubernetes;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/** The API server of a Kubernetes cluster, asked as a ServiceAccount: objects are JSON at paths. */
public final class KubernetesApi {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final URI server;
    private final Path token;
    private final HttpClient http;

    /**
     * @param token a file, read for each request: Kubernetes replaces it every hour
     * @param trust whose signature the server's certificate has
     */
    public KubernetesApi(URI server, Path token, SSLContext trust) {
        this.server = server;
        this.token = token;
        this.http = HttpClient.newBuilder()
                .sslContext(trust)
                .connectTimeout(PATIENCE)
                .build();
    }

    /** @throws KubernetesException with status 404 if there is none */
    public JsonNode get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    /** Changes the fields of an object that the change names, and removes those that are null in it (RFC 7386). */
    public JsonNode merge(String path, JsonNode change) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/merge-patch+json")
                .method("PATCH", BodyPublishers.ofString(change.toString())));
    }

    public JsonNode create(String path, JsonNode object) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(object.toString())));
    }

    private HttpRequest.Builder request(String path) throws IOException {
        return HttpRequest.newBuilder(server.resolve(path))
                .timeout(PATIENCE)
                .header("Accept", "application/json")
                .header("Authorization", "Bearer " + Files.readString(token).strip());
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = answer(request.build());
        if (response.statusCode() < HttpURLConnection.HTTP_MULT_CHOICE) {
            return JSON.readTree(response.body());
        }
        throw new KubernetesException(response.statusCode(), told(response.body()));
    }

    /** The request's own time ends with the first bytes of the answer, this one with the last. */
    private HttpResponse<String> answer(HttpRequest request) throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<String>> answer = http.sendAsync(request, BodyHandlers.ofString());
        try {
            return answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw new IOException("no whole answer in " + PATIENCE.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }

    /** It explains itself in an object of kind Status; what stands between may not. */
    private static String told(String body) {
        try {
            return JSON.readTree(body).path("message").asText(body);
        } catch (IOException e) {
            return body;
        }
    }
}
