package computer.autonet.ml.data.hub;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Downloads files from the Hugging Face Hub. The token goes only to the endpoint's own origin (DATA-11). */
final class HubClient {
    private static final int MAX_REDIRECTS = 10;
    private static final int CONNECT_MILLIS = 30_000;
    private static final int READ_MILLIS = 300_000;
    private static final int PROGRESS_BYTES = 32 << 20;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final URI endpoint;
    private final Optional<String> token;
    private final Consumer<String> progress;

    HubClient(String endpoint, Optional<String> token, Consumer<String> progress) {
        this.endpoint = webAddress(URI.create("/"), endpoint.replaceFirst("/*$", "/"))
                .orElseThrow(() -> failed("HF_ENDPOINT is not an http or https URL", "correct or unset it"));
        if (token.filter(value -> !value.matches("\\p{Graph}+")).isPresent()) {
            throw failed("HF_TOKEN contains spaces or special characters", "set it to the token alone");
        }
        this.token = token;
        this.progress = progress;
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

    /** Writes a file of the model's main branch to {@code target}. */
    void download(String model, String file, long limit, Path target) {
        String name = file + " of " + model;
        progress.accept("downloading " + name + " from " + origin(endpoint));
        URI uri = endpoint.resolve(model + "/resolve/main/" + file);
        try {
            for (int hop = 0; hop <= MAX_REDIRECTS; hop++) {
                HttpURLConnection connection = connect(uri);
                try {
                    if (!REDIRECTS.contains(connection.getResponseCode())) {
                        requireSuccess(connection.getResponseCode(), name);
                        save(connection, name, limit, target);
                        return;
                    }
                    uri = redirect(uri, connection.getHeaderField("Location"));
                } finally {
                    connection.disconnect();
                }
            }
            throw new IOException("more than " + MAX_REDIRECTS + " redirects");
        } catch (IOException e) {
            throw failed(
                    name + " could not be downloaded from " + origin(uri) + " ("
                            + (e instanceof UnknownHostException ? "unknown host" : e.getMessage()) + ")",
                    "try again, set HF_ENDPOINT to a mirror, or give --model a folder that holds the model");
        }
    }

    /** Unlike {@code HttpClient}, {@code HttpURLConnection} can time out in the middle of a body. */
    private HttpURLConnection connect(URI uri) throws IOException {
        var connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setRequestProperty("User-Agent", "autonet");
        connection.setRequestProperty("Accept", "*/*");
        if (origin(uri).equals(origin(endpoint))) {
            token.ifPresent(value -> connection.setRequestProperty("Authorization", "Bearer " + value));
        }
        return connection;
    }

    private static URI redirect(URI from, @Nullable String location) throws IOException {
        return Optional.ofNullable(location)
                .flatMap(reference -> webAddress(from, reference))
                .filter(to -> isSecure(to) || !isSecure(from))
                .orElseThrow(() -> new IOException("redirect to an invalid or insecure address"));
    }

    /** The Hub answers 401 for a repository that does not exist, as it does for a private one. */
    private void requireSuccess(int status, String name) throws IOException {
        if (status == 401 || status == 403 || status == 404) {
            throw new DataException(
                    Reason.MODEL_NOT_FOUND,
                    origin(endpoint) + " does not serve " + name + " (HTTP " + status + ")",
                    status == 404
                            ? "check the name, and choose a model that has this file"
                            : "check the name; for a private or gated model, set HF_TOKEN to a token with access");
        }
        if (status != 200) {
            throw new IOException("HTTP " + status);
        }
    }

    private void save(HttpURLConnection connection, String name, long limit, Path target) throws IOException {
        long announced = connection.getContentLengthLong();
        ModelHub.checkSize(name, announced, limit);
        long size = 0;
        try (InputStream in = connection.getInputStream();
                OutputStream out = Files.newOutputStream(target)) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                size += count;
                ModelHub.checkSize(name, size, limit);
                out.write(buffer, 0, count);
                if (size % PROGRESS_BYTES < count) {
                    progress.accept(
                            "downloaded " + (size >> 20) + (announced < 0 ? "" : " of " + (announced >> 20)) + " MiB");
                }
            }
        }
        if (size < announced) {
            throw new IOException("the connection closed after " + size + " of " + announced + " bytes");
        }
    }

    private static DataException failed(String problem, String remedy) {
        return new DataException(Reason.DOWNLOAD_FAILED, problem, remedy);
    }
}
