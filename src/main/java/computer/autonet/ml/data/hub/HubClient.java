package computer.autonet.ml.data.hub;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Requests files from the Hugging Face Hub, and follows its redirects. The token goes only to the endpoint's own origin (DATA-11). */
final class HubClient {
    private static final int MAX_REDIRECTS = 10;
    private static final int CONNECT_MILLIS = 30_000;
    private static final int READ_MILLIS = 300_000;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    /**
     * The last answer to a request, whose body is still unread.
     *
     * @param commit as the endpoint named it, in this answer or in a redirect
     */
    record Answer(HttpURLConnection connection, int status, Optional<String> commit) implements AutoCloseable {
        String header(String name) {
            return Optional.ofNullable(connection.getHeaderField(name)).orElse("");
        }

        @Override
        public void close() {
            Cancellation.release(connection::disconnect);
        }
    }

    private final URI endpoint;
    private final Optional<String> token;
    private final ProxyRules proxies;
    private URI latest;
    private boolean reached;

    HubClient(HubEnvironment environment) {
        this.endpoint = webAddress(URI.create("/"), environment.endpoint() + "/")
                .orElseThrow(() -> new DataException(
                        DataException.Reason.DOWNLOAD_FAILED,
                        "HF_ENDPOINT is not an http or https URL",
                        "correct or unset it"));
        this.token = environment.token();
        this.proxies = new ProxyRules(environment);
        this.latest = endpoint;
    }

    private static Optional<URI> webAddress(URI base, String reference) {
        try {
            return Optional.of(base.resolve(reference))
                    .filter(uri -> uri.getHost() != null && uri.getPort() <= 0xFFFF)
                    .filter(uri -> "http".equalsIgnoreCase(uri.getScheme()) || isSecure(uri));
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
        return origin(latest)
                + proxies.proxyFor(latest)
                        .map(proxy -> " through the proxy " + origin(proxy))
                        .orElse("");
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
            HttpURLConnection connection = connect(latest, from);
            int status = status(connection);
            reached = true;
            if (commit.isEmpty() && origin(latest).equals(origin())) {
                commit = Optional.ofNullable(connection.getHeaderField("X-Repo-Commit"))
                        .filter(HubCache::isCommit);
            }
            if (!REDIRECTS.contains(status)) {
                return new Answer(connection, status, commit);
            }
            String location = connection.getHeaderField("Location");
            connection.disconnect();
            latest = redirect(latest, location);
        }
        throw new ProtocolException("more than " + MAX_REDIRECTS + " redirects");
    }

    private static int status(HttpURLConnection connection) throws IOException {
        try {
            return Cancellation.await(connection::getResponseCode);
        } catch (CancellationException e) {
            Cancellation.release(connection::disconnect);
            throw e;
        }
    }

    /** Unlike {@code HttpClient}, {@code HttpURLConnection} can time out in the middle of a body. */
    private HttpURLConnection connect(URI uri, long from) throws IOException {
        HttpURLConnection connection = proxies.open(uri);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setRequestProperty("User-Agent", "autonet");
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Accept-Encoding", "identity");
        if (from > 0) {
            connection.setRequestProperty("Range", "bytes=" + from + "-");
        }
        // A proxy can read a request that is not encrypted.
        if (origin(uri).equals(origin())
                && (isSecure(uri) || proxies.proxyFor(uri).isEmpty())) {
            token.ifPresent(value -> connection.setRequestProperty("Authorization", "Bearer " + value));
        }
        return connection;
    }

    private static URI redirect(URI from, @Nullable String location) throws ProtocolException {
        return Optional.ofNullable(location)
                .flatMap(reference -> webAddress(from, reference))
                .filter(to -> isSecure(to) || !isSecure(from))
                .orElseThrow(() -> new ProtocolException("redirect to an invalid or insecure address"));
    }
}
