package computer.autonet.ml.data.hub;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.support.net.EgressHttp;
import computer.autonet.support.net.HttpProxy;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import okhttp3.Call;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.jspecify.annotations.Nullable;

/** Requests files from the Hugging Face Hub, and follows its redirects. The token goes only to the endpoint's own origin (DATA-11). */
final class HubClient {
    private static final int MAX_REDIRECTS = 10;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    /**
     * The last answer to a request, whose body is still unread.
     *
     * @param commit as the endpoint named it, in this answer or in a redirect
     */
    record Answer(Call call, Response response, Optional<String> commit) implements AutoCloseable {
        int status() {
            return response.code();
        }

        String header(String name) {
            return String.join(", ", response.headers(name));
        }

        /** Negative if unknown. */
        long length() {
            return body().contentLength();
        }

        private ResponseBody body() {
            return Objects.requireNonNull(response.body());
        }

        /** Reads a part of the body; -1 at its end. */
        synchronized int read(byte[] buffer) throws IOException {
            try {
                return body().byteStream().read(buffer);
            } catch (ProtocolException truncated) {
                throw new IOException("the connection closed before the end of the file", truncated);
            }
        }

        /** Cancels first, which ends a read that an interrupted download has left behind. */
        @Override
        public void close() {
            call.cancel();
            synchronized (this) {
                response.close();
            }
        }
    }

    private final URI endpoint;
    private final Optional<String> token;
    private final EgressHttp routes;
    private final OkHttpClient http;
    private Optional<HttpProxy> proxy = Optional.empty();
    private URI latest;
    private boolean reached;

    HubClient(HubEnvironment environment) {
        this.endpoint = webAddress(URI.create("/"), environment.endpoint() + "/")
                .orElseThrow(() -> new DataException(
                        DataException.Reason.DOWNLOAD_FAILED,
                        "HF_ENDPOINT is not an http or https URL",
                        "correct or unset it"));
        this.token = environment.token();
        this.routes = new EgressHttp(environment.egress());
        this.http = routes.builder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .followRedirects(false)
                .connectTimeout(CONNECT_TIMEOUT)
                .readTimeout(READ_TIMEOUT)
                .build();
        this.latest = endpoint;
    }

    private static Optional<URI> webAddress(URI base, String reference) {
        try {
            return Optional.of(base.resolve(reference))
                    .filter(uri -> uri.getHost() != null && HttpUrl.get(uri) != null);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean isSecure(URI uri) {
        return "https".equalsIgnoreCase(uri.getScheme());
    }

    private static String origin(URI uri) {
        boolean defaultPort = uri.getPort() < 0 || uri.getPort() == (isSecure(uri) ? 443 : 80);
        return (uri.getScheme() + "://" + uri.getHost() + (defaultPort ? "" : ":" + uri.getPort()))
                .toLowerCase(Locale.ROOT);
    }

    String origin() {
        return origin(endpoint);
    }

    /** The server of the latest request, and its proxy, for a message. */
    String route() {
        return origin(latest) + proxy.map(used -> " through " + used).orElse("");
    }

    /** Whether the endpoint has answered any request, so that a failure to connect is probably temporary. */
    boolean wasReached() {
        return reached;
    }

    /** Asks for a file from byte {@code from} on. Throws {@link ProtocolException} if another try would be of no use. */
    Answer get(String model, String revision, String file, long from) throws IOException {
        latest = endpoint.resolve(model + "/resolve/" + revision + "/" + file);
        Optional<String> commit = Optional.empty();
        for (int hop = 0; hop <= MAX_REDIRECTS; hop++) {
            Call call = http.newCall(request(latest, from));
            Response response = execute(call);
            reached = true;
            if (commit.isEmpty() && origin(latest).equals(origin())) {
                commit = Optional.ofNullable(response.header("X-Repo-Commit")).filter(HubCache::isCommit);
            }
            if (!REDIRECTS.contains(response.code())) {
                return new Answer(call, response, commit);
            }
            response.close();
            latest = redirect(latest, response.header("Location"));
        }
        throw new ProtocolException("more than " + MAX_REDIRECTS + " redirects");
    }

    private static Response execute(Call call) throws IOException {
        try {
            return Cancellation.await(call::execute);
        } catch (CancellationException e) {
            call.cancel();
            throw e;
        }
    }

    private Request request(URI uri, long from) throws IOException {
        HttpUrl url = HttpUrl.get(uri.toString());
        proxy = routes.proxyFor(url);
        var request = new Request.Builder()
                .url(url)
                .header("User-Agent", "autonet")
                .header("Accept", "*/*")
                .header("Accept-Encoding", "identity");
        if (from > 0) {
            request.header("Range", "bytes=" + from + "-");
        }
        // A proxy can read a request that is not encrypted.
        if (origin(uri).equals(origin()) && (isSecure(uri) || proxy.isEmpty())) {
            token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        }
        return request.build();
    }

    private static URI redirect(URI from, @Nullable String location) throws ProtocolException {
        return Optional.ofNullable(location)
                .flatMap(reference -> webAddress(from, reference))
                .filter(to -> isSecure(to) || !isSecure(from))
                .orElseThrow(() -> new ProtocolException("redirect to an invalid or insecure address"));
    }
}
