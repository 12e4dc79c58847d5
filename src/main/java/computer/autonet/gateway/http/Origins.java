package computer.autonet.gateway.http;

import computer.autonet.gateway.Problem;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Which web pages may ask this node (HTTP-07). A browser on the node's machine reaches its loopback interface for any page
 * that it shows: so a page of another origin must be allowed, and on loopback the node must be called by an address or a name
 * that no stranger's DNS can give.
 */
final class Origins {
    private static final String ANY = "*";

    /** An address needs no DNS, so nobody can make it mean another machine. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-f:.]+]");

    private static final String REQUEST_HEADERS =
            "Autonet-Keep, Content-Type, If-None-Match, If-Range, Last-Event-ID, Range";

    /** The last two are read by ao's clients. */
    private static final String RESPONSE_HEADERS =
            "Accept-Encoding, Accept-Ranges, Allow, Content-Range, ETag, Location, Retry-After, process, slot";

    private final Set<String> allowed;
    private final boolean loopback;

    /** @param allowed such as {@code https://console.example}; one {@code *} allows every page */
    Origins(String host, List<String> allowed) {
        this.allowed = Set.copyOf(allowed.stream().map(Origins::canonical).toList());
        this.loopback = isLoopback(host);
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** The refusal of a request because of the page that makes it, if any. */
    Optional<Problem> refusal(HttpRequest request) {
        String authority = header(request, "host").orElse("");
        Optional<String> origin = header(request, "origin");
        if (origin.isPresent() && !allows(origin.get()) && !isOwn(origin.get(), request, authority)) {
            return Optional.of(Problem.of(
                    Status.Code.PERMISSION_DENIED,
                    "ORIGIN_NOT_ALLOWED",
                    "the request comes from a page of " + origin.get(),
                    "have the node's operator add that to autonet.http.origins"));
        }
        String name = authority.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
        boolean known = name.equals("localhost")
                || ADDRESS.matcher(name).matches()
                || allowed.contains(ANY)
                || allowed.stream()
                        .anyMatch(page -> page.replaceFirst("^https?://", "")
                                .replaceFirst(":\\d*$", "")
                                .equals(name));
        return loopback && !known
                ? Optional.of(Problem.of(
                        Status.Code.PERMISSION_DENIED,
                        "HOST_NOT_ALLOWED",
                        "the request calls this node '" + name + "'",
                        "call it by its address, or have its operator add http://" + name + " to autonet.http.origins"))
                : Optional.empty();
    }

    /** An origin as browsers write it: in lower case, without a final slash or a default port. */
    private static String canonical(String origin) {
        String bare = origin.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        return bare.replaceFirst(bare.startsWith("https:") ? ":443$" : ":80$", "");
    }

    /** Behind a proxy that terminates TLS, the node's own page has https although the request does not. */
    private static boolean isOwn(String origin, HttpRequest request, String authority) {
        return Stream.of("https", request.getUri().getScheme())
                .anyMatch(scheme -> canonical(scheme + "://" + authority).equals(canonical(origin)));
    }

    private boolean allows(String origin) {
        return allowed.contains(ANY) || allowed.contains(canonical(origin));
    }

    private static Optional<String> header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value);
    }

    /** Whether a browser asks what a page may do. */
    static boolean isPreflight(HttpRequest request) {
        return request.method().equals(HttpMethods.OPTIONS)
                && header(request, "access-control-request-method").isPresent();
    }

    /** An allowed page may send any header: ao's clients and tracing libraries add their own. */
    static HttpResponse preflight(HttpRequest request) {
        String headers = header(request, "access-control-request-headers")
                .filter(names -> names.matches("[\\w .,-]+"))
                .map(names -> REQUEST_HEADERS + ", " + names)
                .orElse(REQUEST_HEADERS);
        return HttpResponse.create()
                .withStatus(StatusCodes.NO_CONTENT)
                .addHeader(RawHeader.create("Access-Control-Allow-Methods", "GET, HEAD, POST, DELETE"))
                .addHeader(RawHeader.create("Access-Control-Allow-Headers", headers))
                .addHeader(RawHeader.create("Access-Control-Max-Age", "600"));
    }

    /** Lets the page read the answer. Every answer varies by origin, or a cache would give a page the one without permission. */
    HttpResponse shared(HttpRequest request, HttpResponse response) {
        return header(request, "origin")
                .filter(this::allows)
                .map(origin -> response.addHeader(RawHeader.create("Access-Control-Allow-Origin", origin))
                        .addHeader(RawHeader.create("Access-Control-Expose-Headers", RESPONSE_HEADERS)))
                .orElse(response)
                .addHeader(RawHeader.create("Vary", "Origin"));
    }
}
