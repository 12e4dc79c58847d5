package computer.autonet.support.net;

import computer.autonet.base.HostPort;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Decides the route (NET-01) and the trusted CAs (NET-02) of connections to gateways, the Hub, judges' endpoints and chains.
 * A cluster's own connections, and those to addresses that strangers publish, do not use it (NET-05).
 */
public final class Egress {
    /** By this process's environment. */
    public static final Egress SYSTEM = new Egress(System.getenv());

    /** Uses no proxy. */
    public static final Egress DIRECT = new Egress(Map.of("no_proxy", "*"));

    private final Map<String, String> environment;

    public Egress(Map<String, String> environment) {
        this.environment = environment;
    }

    /** The proxy for a gateway. gRPC needs a tunnel with or without TLS, so {@code HTTPS_PROXY} applies to both. */
    public Optional<HttpProxy> proxyFor(HostPort gateway) throws ConnectionProblem {
        return proxyFor("https", gateway.host(), gateway.port());
    }

    /**
     * @param host in lower case; an IPv6 address without brackets
     * @throws ConnectionProblem if the variable that applies is malformed, or names a SOCKS or HTTPS proxy
     */
    Optional<HttpProxy> proxyFor(String scheme, String host, int port) throws ConnectionProblem {
        if (isExempt(host, port)) {
            return Optional.empty();
        }
        String name = spelling(scheme + "_proxy");
        if (variable(name).isEmpty()) {
            name = spelling("all_proxy");
        }
        if (!variable(name).isEmpty()) {
            return Optional.of(HttpProxy.parse(name, variable(name)));
        }
        return HttpProxy.ofJava(
                URI.create(scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port));
    }

    boolean isExempt(String host, int port) {
        return ProxyExemptions.covers(variable(spelling("no_proxy")), host, port);
    }

    /** Lower case wins, as in curl and Python. */
    private String spelling(String lowerCase) {
        return variable(lowerCase).isEmpty() ? lowerCase.toUpperCase(Locale.ROOT) : lowerCase;
    }

    /** Empty if unset. Drops the quotes that {@code set NAME="value"} keeps on Windows. */
    String variable(String name) {
        String value = environment.getOrDefault(name, "").strip();
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return quoted ? value.substring(1, value.length() - 1) : value;
    }

    /**
     * TLS for a server whose CA is not pinned. No file is read before the first handshake.
     *
     * @param own the client's certificate, for mutual TLS
     */
    public SSLContext tls(KeyManager... own) {
        try {
            if (own.length == 0 && System.getProperty("javax.net.ssl.keyStore") != null) {
                // Only Java's default context shows that client certificate.
                return SSLContext.getDefault();
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, new TrustManager[] {trust()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot set up TLS", e);
        }
    }

    X509TrustManager trust() {
        return new MachineTrust(this);
    }
}
