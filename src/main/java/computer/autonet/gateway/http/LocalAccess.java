package computer.autonet.gateway.http;

import computer.autonet.gateway.Problem;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Decides who may use the local console (HTTP-30). The link's token is exchanged once for two secrets. The signing secret travels in a
 * header, because browsers send cookies to every port of a host. The cookie only allows reads: links and event streams set no headers.
 */
final class LocalAccess {
    static final String HOST = "127.0.0.1";

    private static final String HEADER = "Autonet-Session";

    /** Each start on another port adds a cookie, and browsers send them all. Open pages renew theirs. */
    private static final Duration COOKIE_LIFE = Duration.ofHours(4);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final String token = newSecret();
    private final String signing = newSecret();
    private final String reading = newSecret();
    private final AtomicBoolean redeemed = new AtomicBoolean();
    private volatile int port;

    private static String newSecret() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the link. Its token is in the fragment, which a browser does not send. */
    String listenOn(int boundPort) {
        port = boundPort;
        return "http://" + authority() + "/console/#/open/" + token;
    }

    private String authority() {
        return HOST + ":" + port;
    }

    /** Refuses other host names, other origins and frames. */
    Optional<Problem> refusal(HttpRequest request) {
        String remedy = "paste the link that autonet console printed into the address bar";
        if (!header(request, "host").equals(authority())) {
            return Optional.of(denied("HOST_NOT_ALLOWED", "the console answers only at " + authority(), remedy));
        }
        boolean own = Set.of("", "http://" + authority()).contains(header(request, "origin"))
                && Set.of("", "none", "same-origin").contains(header(request, "sec-fetch-site"))
                && !Set.of("frame", "iframe", "embed", "object").contains(header(request, "sec-fetch-dest"));
        return own
                ? Optional.empty()
                : Optional.of(denied("ORIGIN_NOT_ALLOWED", "the request comes from another page or a frame", remedy));
    }

    /** Exchanges the link's token for the signing secret. */
    String redeem(HttpRequest request) {
        require(header(request, HEADER), token);
        if (redeemed.getAndSet(true)) {
            throw denied(
                    "TOKEN_USED",
                    "this link has already been opened, and the browser that opened it can sign",
                    "restart autonet console to lock that browser out and get a new link");
        }
        return signing;
    }

    /** Checks the signing secret, and returns the header that sets the cookie for reads. */
    HttpHeader requireSigner(HttpRequest request) {
        require(header(request, HEADER), signing);
        return RawHeader.create(
                "Set-Cookie",
                cookieName() + "=" + reading + "; Max-Age=" + COOKIE_LIFE.toSeconds()
                        + "; Path=/v1; HttpOnly; SameSite=Strict");
    }

    String cookieName() {
        return "autonet-" + port;
    }

    void requireReader(String cookie) {
        require(cookie, reading);
    }

    private static void require(String given, String secret) {
        if (!MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8))) {
            throw denied(
                    "TOKEN_INVALID",
                    "this browser has no access to the console",
                    "open the link that autonet console printed");
        }
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse("");
    }

    private static Problem denied(String code, String detail, String remedy) {
        return Problem.of(Status.Code.PERMISSION_DENIED, code, detail, remedy);
    }
}
