package computer.autonet.base;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a program listens, as people write it: {@code HOST:PORT}, an IPv6 address in brackets (RFC 3986). Names of hosts are
 * in lower case, so that two spellings of one address are equal.
 *
 * @param host a name or an address, an IPv6 one without its brackets
 * @param port 0 to 65535
 * @param https whether it is a gateway's address written as {@code https://HOST}, which asks for TLS without naming a CA
 */
public record HostPort(String host, int port, boolean https) {
    private static final String HTTPS = "https://";
    private static final int MOST = 65_535;
    private static final Pattern NAME = Pattern.compile("[a-z0-9_]([a-z0-9._-]*[a-z0-9_])?\\.?");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-f:.]*:[0-9a-f:.]*(%[a-z0-9._-]+)?");
    private static final Pattern LOOPBACK =
            Pattern.compile("(.+\\.)?localhost\\.?|127(\\.\\d+){3}|0\\.0\\.0\\.0|[0:]+1?");
    private static final Pattern URL = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*://([^/]*).*");

    /** @throws IllegalArgumentException with what is wrong and what to write instead */
    public HostPort {
        host = host.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(host).matches() && !IPV6.matcher(host).matches()) {
            throw new IllegalArgumentException("'" + host + "' is no name or address of a host; "
                    + "write one such as node-a, 127.0.0.1 or [::1]");
        }
        if (port < 0 || port > MOST) {
            throw new IllegalArgumentException("there is no port " + port + "; ports are 1 to " + MOST);
        }
    }

    public HostPort(String host, int port) {
        this(host, port, false);
    }

    /**
     * Reads {@code HOST:PORT} or {@code https://HOST[:PORT]}.
     *
     * @throws IllegalArgumentException with what is wrong and what to write instead
     */
    public static HostPort parseGateway(String text) {
        String address = text.strip();
        if (address.contains("@")) {
            throw new IllegalArgumentException("a gateway's address takes no login; write HOST:PORT or https://HOST");
        }
        if (!address.regionMatches(true, 0, HTTPS, 0, HTTPS.length())) {
            return parse(address);
        }
        String authority = address.substring(HTTPS.length()).replaceFirst("/$", "");
        if (!authority.matches("[^/?#]+")) {
            throw new IllegalArgumentException("a gateway's URL has a host and no path; write https://HOST[:PORT]");
        }
        HostPort plain = parse(authority.endsWith("]") || !authority.contains(":") ? authority + ":443" : authority);
        return new HostPort(plain.host, plain.port, true);
    }

    /** @throws IllegalArgumentException with what is wrong and what to write instead */
    public static HostPort parse(String text) {
        String address = text.strip();
        Matcher url = URL.matcher(address);
        if (url.matches()) {
            throw new IllegalArgumentException(
                    "'" + address + "' is a URL; write HOST:PORT alone, such as " + example(url.group(1)));
        }
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? "" : address.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]") && host.contains(":")) {
            return new HostPort(host.substring(1, host.length() - 1), port(address, colon));
        }
        if (host.contains(":")) {
            throw new IllegalArgumentException("'" + address
                    + "' leaves open where the port begins; write an IPv6 address in brackets, such as [::1]:9090");
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException("'" + address + "' lacks a " + (colon < 0 ? "port" : "host")
                    + "; write HOST:PORT, such as 127.0.0.1:9090");
        }
        return new HostPort(host, port(address, colon));
    }

    private static String example(String authority) {
        return authority.matches(".+:\\d+") ? authority : "127.0.0.1:9090";
    }

    private static int port(String address, int colon) {
        String port = address.substring(colon + 1);
        if (!port.matches("\\d{1,5}")) {
            throw new IllegalArgumentException(
                    "'" + address + "' has no port after its last colon; write HOST:PORT, such as 127.0.0.1:9090");
        }
        return Integer.parseInt(port);
    }

    /** Whether a connection to it stays on the caller's machine, judged without the DNS. */
    public boolean isLoopback() {
        return LOOPBACK.matcher(host).matches();
    }

    /** The host as it stands before a port. */
    public String bracketed() {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    /** {@code HOST:PORT}, as {@link #parse} reads it. */
    public String authority() {
        return bracketed() + ":" + port;
    }

    /** As {@link #parseGateway} reads it. */
    @Override
    public String toString() {
        return https ? HTTPS + authority() : authority();
    }
}
