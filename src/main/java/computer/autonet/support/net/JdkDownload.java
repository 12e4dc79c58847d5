package computer.autonet.support.net;

import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/** A download by the JDK's client, which can log in to a proxy with Digest, NTLM and Negotiate. */
record JdkDownload(HttpURLConnection connection, int status) implements Download {
    private static final Pattern LOGIN_FAILED =
            Pattern.compile("Unable to tunnel .*?HTTP/\\S+ +407|Authentication failure");

    /**
     * Empty if the login fails.
     *
     * @param settings gives the timeouts and the trusted CAs
     */
    static Optional<Download> get(Request request, HttpProxy proxy, OkHttpClient settings, Consumer<Runnable> started)
            throws IOException {
        var connection = (HttpURLConnection) request.url().url().openConnection(proxy.route());
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(settings.sslSocketFactory());
        }
        proxy.credentials().map(SingleLogin::new).ifPresent(connection::setAuthenticator);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(settings.connectTimeoutMillis());
        connection.setReadTimeout(settings.readTimeoutMillis());
        request.headers().names().forEach(name -> connection.setRequestProperty(name, request.header(name)));
        started.accept(() -> disconnect(connection));
        try {
            // Without this call, getResponseCode would pass off the proxy's refusal as the server's.
            connection.connect();
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_PROXY_AUTH) {
                return Optional.of(new JdkDownload(connection, status));
            }
        } catch (IOException e) {
            if (!LOGIN_FAILED.matcher(String.valueOf(e.getMessage())).lookingAt()) {
                throw EgressHttp.explain(e, request.url(), Optional.of(proxy));
            }
        } catch (RuntimeException unreadableChallenge) {
            // The JDK decodes any answer to its first NTLM message as the second, even a refusal.
        }
        disconnect(connection);
        return Optional.empty();
    }

    @Override
    public List<String> headers(String name) {
        return connection.getHeaderFields().entrySet().stream()
                .filter(header -> name.equalsIgnoreCase(header.getKey()))
                .flatMap(header -> header.getValue().stream())
                .toList();
    }

    @Override
    public long length() {
        return connection.getContentLengthLong();
    }

    @Override
    public int read(byte[] buffer) throws IOException {
        return connection.getInputStream().read(buffer);
    }

    @Override
    public void close() {
        disconnect(connection);
    }

    /** Disconnecting waits for a pending read, up to its timeout. */
    private static void disconnect(HttpURLConnection connection) {
        DaemonThreads.start("autonet-disconnect", connection::disconnect);
    }

    /** Answers only the proxy, and only once, so that a wrong password does not lock the account. */
    private static final class SingleLogin extends Authenticator {
        private final PasswordAuthentication login;
        private boolean given;

        SingleLogin(PasswordAuthentication login) {
            this.login = login;
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            if (given || getRequestorType() != RequestorType.PROXY) {
                return null;
            }
            given = true;
            return login;
        }
    }
}
