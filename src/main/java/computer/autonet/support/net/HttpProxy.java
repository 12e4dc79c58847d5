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
import java.net.PasswordAuthentication;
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
    private static final Pattern CHALLENGE = Pattern.compile("(?im)^Proxy-Authenticate:(.*)");
    private static final int MAX_HEAD_BYTES = 32 << 10;

    /** Opens a new connection to the proxy. */
    public interface Dialer {
        Socket dial() throws IOException;
    }

    private record Reply(int status, ProxyChallenge challenge) {}

    private final String setting;
    private final HostPort address;
    private final Optional<byte[]> login;

    private HttpProxy(String setting, HostPort address, Optional<byte[]> login) {
        this.setting = setting;
        this.address = address;
        this.login = login;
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
                "set it to http://HOST:PORT, or http://USER:PASSWORD@HOST:PORT with percent-encoding;"
                        + " to connect directly, add the host to NO_PROXY");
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

    Proxy route() {
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(address.host(), address.port()));
    }

    /** The value of the {@code Proxy-Authorization} header, for a proxy that has asked for Basic. */
    Optional<String> authorization() {
        return login.map(bytes -> "Basic " + Base64.getEncoder().encodeToString(bytes));
    }

    /** The login in the variable. Under Java's settings, the program's {@link Authenticator} may have one for each scheme. */
    Optional<PasswordAuthentication> credentials() {
        return login.filter(bytes -> isFromVariable())
                .map(bytes -> new String(bytes, UTF_8).split(":", 2))
                .map(parts -> new PasswordAuthentication(parts[0], parts[1].toCharArray()));
    }

    private boolean isFromVariable() {
        return !setting.contains(".");
    }

    /** Opens a tunnel (RFC 9110, section 9.3.6), and logs in if the proxy asks. The proxy resolves the target's name. */
    public Socket tunnel(Dialer dialer, HostPort target, Duration timeout) throws IOException {
        Optional<String> sent = Optional.empty();
        while (true) {
            Socket socket = dial(dialer);
            Reply reply;
            try {
                reply = connect(socket, target.authority(), sent, timeout);
            } catch (ConnectionProblem e) {
                socket.close();
                throw e;
            }
            if (reply.status() / 100 == 2) {
                return socket;
            }
            socket.close();
            if (reply.status() != 407 || sent.isPresent()) {
                throw refusal(reply.status(), target.authority());
            }
            if (login.isEmpty() || !reply.challenge().allowsBasic()) {
                throw refusal(reply.challenge());
            }
            sent = authorization();
        }
    }

    private Socket dial(Dialer dialer) throws ConnectionProblem {
        try {
            return dialer.dial();
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private Reply connect(Socket socket, String to, Optional<String> authorization, Duration timeout)
            throws ConnectionProblem {
        String request = "CONNECT " + to + " HTTP/1.1\r\nHost: " + to + "\r\nUser-Agent: autonet\r\n"
                + authorization
                        .map(value -> "Proxy-Authorization: " + value + "\r\n")
                        .orElse("") + "\r\n";
        try {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            Reply reply = readReply(socket, System.nanoTime() + timeout.toNanos());
            socket.setSoTimeout(0);
            return reply;
        } catch (IOException e) {
            throw new ConnectionProblem(
                    Reason.PROXY_UNAVAILABLE,
                    this + (e instanceof SocketTimeoutException ? " timed out on " : " gave no HTTP response to ")
                            + "a request to connect to " + to,
                    "check that the server is up, and that " + setting + " names an HTTP proxy");
        }
    }

    /** Reads byte by byte, because what follows the headers belongs to the tunnel. */
    private static Reply readReply(Socket socket, long deadlineNanos) throws IOException {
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
                    List<String> challenges = CHALLENGE
                            .matcher(head)
                            .results()
                            .map(found -> found.group(1))
                            .toList();
                    return new Reply(Integer.parseInt(status.group(1)), ProxyChallenge.of(challenges));
                }
                break;
            }
        }
        throw new ProtocolException();
    }

    /** Explains a challenge that a Basic login did not or cannot meet. */
    ConnectionProblem refusal(ProxyChallenge challenge) {
        if (challenge.allowsBasic()) {
            return loginRefusal(407);
        }
        String kinds =
                challenge.jdkSchemes().isEmpty() ? "an unknown scheme" : String.join(" or ", challenge.jdkSchemes());
        return new ConnectionProblem(
                Reason.PROXY_REFUSED,
                this + " requires a login by " + kinds + " (HTTP 407), which this connection does not support",
                "point " + setting + " at a local HTTP relay that logs in, or add an internal host to NO_PROXY");
    }

    private ConnectionProblem loginRefusal(int status) {
        return new ConnectionProblem(
                Reason.PROXY_REFUSED,
                this + (login.isPresent() ? " rejected the login" : " requires a login") + " (HTTP " + status + ")",
                "set " + (isFromVariable() ? setting : "HTTPS_PROXY")
                        + " to http://USER:PASSWORD@HOST:PORT with percent-encoding");
    }

    ConnectionProblem refusal(int status, String target) {
        if (status == 407 || status == 401) {
            return loginRefusal(status);
        }
        String http = " (HTTP " + status + ")";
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
