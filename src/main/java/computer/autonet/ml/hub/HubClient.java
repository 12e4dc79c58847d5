package computer.autonet.ml.hub;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.support.net.Download;
import computer.autonet.support.net.Downloader;
import computer.autonet.support.net.HttpProxy;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import okhttp3.HttpUrl;
import okhttp3.Request;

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
    record Answer(Download response, Optional<String> commit) implements AutoCloseable {
        int status() {
            return response.status();
        }

        String header(String name) {
            return String.join(", ", response.headers(name));
        }

        /** Negative if unknown. */
        long length() {
            return response.length();
        }

        /** Reads a part of the body; -1 at its end. */
        int read(byte[] buffer) throws IOException {
            return response.read(buffer);
        }

        @Override
        public void close() {
            response.close();
        }
    }

    private final URI endpoint;
    private final Optional<String> token;
    private final Downloader http;
    private Optional<HttpProxy> proxy = Optional.empty();
    private URI latest;
    private boolean reached;

    HubClient(HubEnvironment environment, Optional<String> token) {
        this.endpoint = webAddress(URI.create("/"), environment.endpoint() + "/")
                .orElseThrow(() -> new DataException(
                        DataException.Reason.DOWNLOAD_FAILED,
                        "HF_ENDPOINT is not an http or https URL",
                        "correct or unset it"));
        this.token = token;
        this.http = new Downloader(environment.egress(), CONNECT_TIMEOUT, READ_TIMEOUT);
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

    /** Whether the latest request went to another server, to which the endpoint had redirected it. */
    boolean wasRedirected() {
        return !origin(latest).equals(origin());
    }

    /** Whether the endpoint has answered any request, so that a failure to connect is probably temporary. */
    boolean wasReached() {
        return reached;
    }

    /** Asks for a file from byte {@code from} on. Throws {@link ProtocolException} if another try would be of no use. */
    Answer get(HubName model, String file, long from) throws IOException {
        latest = endpoint.resolve(model.repository() + "/resolve/" + model.escapedRevision() + "/" + file);
        Optional<String> commit = Optional.empty();
        for (int hop = 0; hop <= MAX_REDIRECTS; hop++) {
            Download response = execute(request(latest, from));
            reached = true;
            if (commit.isEmpty() && origin(latest).equals(origin())) {
                commit = response.headers("X-Repo-Commit").stream().findFirst().filter(HubCache::isCommit);
            }
            if (!REDIRECTS.contains(response.status())) {
                return new Answer(response, commit);
            }
            try (response) {
                latest = redirect(latest, response.headers("Location").stream().findFirst());
            }
        }
        throw new ProtocolException("more than " + MAX_REDIRECTS + " redirects");
    }

    private Download execute(Request request) throws IOException {
        var cancelled = new CompletableFuture<Boolean>();
        try {
            return Cancellation.await(() -> http.get(request, cancel -> {
                var unused = cancelled.thenRun(cancel);
            }));
        } catch (CancellationException e) {
            cancelled.complete(true);
            throw e;
        }
    }

    private Request request(URI uri, long from) throws IOException {
        HttpUrl url = HttpUrl.get(uri.toString());
        proxy = http.proxyFor(url);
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

    private static URI redirect(URI from, Optional<String> location) throws ProtocolException {
        return location.flatMap(reference -> webAddress(from, reference))
                .filter(to -> isSecure(to) || !isSecure(from))
                .orElseThrow(() -> new ProtocolException("redirect to an invalid or insecure address"));
    }
}
