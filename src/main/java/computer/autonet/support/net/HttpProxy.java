package computer.autonet.support.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.HostPort;
import computer.autonet.support.net.ConnectionProblem.Reason;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP proxy with its login. Messages quote neither its variable nor its responses, which may hold the password (NET-03). */
public final class HttpProxy {
    /** The login ends at the last {@code @}, so that most passwords also work without percent-encoding. */
    private static final Pattern URL =
            Pattern.compile("(?i)(?:http://|(?!\\w+://))(?:(.*)@)?(\\[[^@]+]|[^:/@]+)(?::(\\d+))?/*");

    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.\\d +(\\d{3})");
    private static final int MAX_HEAD_BYTES = 32 << 10;

    private final String setting;
    private final HostPort address;
    private final Optional<String> authorization;

    private HttpProxy(String setting, HostPort address, Optional<byte[]> login) {
        this.setting = setting;
        this.address = address;
        this.authorization = login.map(bytes -> "Basic " + Base64.getEncoder().encodeToString(bytes));
    }

    static HttpProxy parse(String variable, String value) throws ConnectionProblem {
        Matcher url = URL.matcher(value);
        if (!url.matches()) {
            throw invalid(variable);
        }
        try {
            HostPort address = HostPort.parse(url.group(2) + ":" + (url.group(3) == null ? "80" : url.group(3)));
            return new HttpProxy(
                    variable, address, Optional.ofNullable(url.group(1)).map(HttpProxy::decoded));
        } catch (IllegalArgumentException mayShowThePassword) {
            throw invalid(variable);
        }
    }

    private static ConnectionProblem invalid(String variable) {
        return new ConnectionProblem(
                Reason.PROXY_INVALID,
                variable + " is not the address of an HTTP proxy",
                "set it to http://HOST:PORT, or http://USER:PASSWORD@HOST:PORT with percent-encoding");
    }

    private static byte[] decoded(String login) {
        String bytes = new String((login.contains(":") ? login : login + ":").getBytes(UTF_8), ISO_8859_1);
        return ESCAPE.matcher(bytes)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))))
                .getBytes(ISO_8859_1);
    }

    /** The route by Java's own settings, such as {@code https.proxyHost}. */
    static Proxy javaRoute(URI target) {
        ProxySelector selector = ProxySelector.getDefault();
        List<Proxy> routes = selector == null ? List.of() : selector.select(target);
        return routes.isEmpty() ? Proxy.NO_PROXY : routes.get(0);
    }

    /** The HTTP proxy of Java's own settings, with the login from a program's {@link Authenticator}. */
    static Optional<HttpProxy> ofJava(URI target) throws ConnectionProblem {
        Proxy route = javaRoute(target);
        if (route.type() != Proxy.Type.HTTP || !(route.address() instanceof InetSocketAddress at)) {
            return Optional.empty();
        }
        String setting = target.getScheme() + ".proxyHost";
        Optional<byte[]> login = Optional.ofNullable(Authenticator.requestPasswordAuthentication(
                        at.getHostString(),
                        null,
                        at.getPort(),
                        target.getScheme(),
                        "",
                        "basic",
                        null,
                        Authenticator.RequestorType.PROXY))
                .map(given -> (given.getUserName() + ":" + new String(given.getPassword())).getBytes(UTF_8));
        try {
            return Optional.of(new HttpProxy(setting, new HostPort(at.getHostString(), at.getPort()), login));
        } catch (IllegalArgumentException mayShowThePassword) {
            throw new ConnectionProblem(
                    Reason.PROXY_INVALID, setting + " is not a host name", "set HTTPS_PROXY instead");
        }
    }

    public HostPort address() {
        return address;
    }

    /** The value of the {@code Proxy-Authorization} header. */
    Optional<String> authorization() {
        return authorization;
    }

    /** Turns a connection to this proxy into a tunnel (RFC 9110, section 9.3.6). The proxy resolves the target's name. */
    public void tunnel(Socket socket, HostPort target, Duration timeout) throws ConnectionProblem {
        String to = target.authority();
        String request = "CONNECT " + to + " HTTP/1.1\r\nHost: " + to + "\r\nUser-Agent: autonet\r\n"
                + authorization
                        .map(value -> "Proxy-Authorization: " + value + "\r\n")
                        .orElse("") + "\r\n";
        int status;
        try {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            status = readStatus(socket, System.nanoTime() + timeout.toNanos());
            socket.setSoTimeout(0);
        } catch (IOException e) {
            throw new ConnectionProblem(
                    Reason.PROXY_UNAVAILABLE,
                    this + (e instanceof SocketTimeoutException ? " timed out on " : " gave no HTTP response to ")
                            + "a request to connect to " + to,
                    "check that the server is up, and that " + setting + " names an HTTP proxy");
        }
        if (status / 100 != 2) {
            throw refusal(status, to);
        }
    }

    /** Reads byte by byte, because what follows the headers belongs to the tunnel. */
    private static int readStatus(Socket socket, long deadlineNanos) throws IOException {
        InputStream in = socket.getInputStream();
        var head = new StringBuilder();
        for (int count = 0; count < MAX_HEAD_BYTES; count++) {
            socket.setSoTimeout((int) Math.max(1, (deadlineNanos - System.nanoTime()) / 1_000_000));
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            if (next != '\r') {
                head.append((char) next);
            }
            if (head.indexOf("\n\n", head.length() - 2) >= 0) {
                Matcher status = STATUS.matcher(head);
                if (status.lookingAt()) {
                    return Integer.parseInt(status.group(1));
                }
                break;
            }
        }
        throw new ProtocolException();
    }

    ConnectionProblem refusal(int status, String target) {
        String http = " (HTTP " + status + ")";
        if (status == 407 || status == 401) {
            return new ConnectionProblem(
                    Reason.PROXY_REFUSED,
                    this + (authorization.isPresent() ? " rejected the login" : " requires a login") + http,
                    "set " + (setting.contains(".") ? "HTTPS_PROXY" : setting)
                            + " to http://USER:PASSWORD@HOST:PORT with percent-encoding (Basic authentication only)");
        }
        return status >= 500 || status == 408 || status == 429
                ? new ConnectionProblem(
                        Reason.PROXY_UNAVAILABLE,
                        this + " could not connect to " + target + http,
                        "check the address and that the server is up, or add an internal host to NO_PROXY")
                : new ConnectionProblem(
                        Reason.PROXY_REFUSED,
                        this + " refused to connect to " + target + http,
                        "ask its administrator to allow this host and port, or add an internal host to NO_PROXY");
    }

    /** Explains a failure to connect to the proxy itself. */
    public ConnectionProblem unreachable(IOException failure) {
        return new ConnectionProblem(
                Reason.PROXY_UNAVAILABLE,
                this + (failure instanceof UnknownHostException ? " has an unknown host name" : " does not answer"),
                "correct " + setting + ", or unset it outside the company's network");
    }

    @Override
    public String toString() {
        return "the proxy " + address;
    }
}
