package computer.autonet.service.serve;

import computer.autonet.base.Hash;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Decides who may call the server. With a key, its holder may call from anywhere. Without one, web pages are refused: any page
 * can make a browser send requests to a loopback port, and its DNS can point a name there.
 */
public final class ApiAccess {
    private static final Pattern LOCAL_HOST = Pattern.compile("(?i)(localhost|[0-9.]+|\\[[0-9a-f:.]+])(:\\d*)?");

    private final Optional<Hash> keyHash;

    public ApiAccess(Optional<String> key) {
        this.keyHash = key.map(Hash::digest);
    }

    void check(HttpRequest request) {
        if (keyHash.isEmpty()) {
            if (!header(request, "origin").isEmpty()
                    || !LOCAL_HOST.matcher(header(request, "host")).matches()) {
                throw new ApiError(
                        403,
                        "origin_not_allowed",
                        null,
                        "web pages and host names other than localhost need an API key; start the server with --api-key-file");
            }
            return;
        }
        Hash given = Hash.digest(header(request, "authorization").replaceFirst("(?i)^bearer +", ""));
        if (!isPreflight(request)
                && !MessageDigest.isEqual(given.toArray(), keyHash.get().toArray())) {
            throw new ApiError(
                    401,
                    "invalid_api_key",
                    null,
                    "the API key is missing or wrong; send the header Authorization: Bearer KEY");
        }
    }

    static boolean isPreflight(HttpRequest request) {
        return request.method().equals(HttpMethods.OPTIONS);
    }

    HttpResponse withCors(HttpResponse response) {
        return keyHash.isEmpty()
                ? response
                : response.addHeader(RawHeader.create("Access-Control-Allow-Origin", "*"))
                        .addHeader(RawHeader.create("Access-Control-Allow-Headers", "Authorization, *"))
                        .addHeader(RawHeader.create("Access-Control-Allow-Methods", "GET, POST, DELETE"))
                        .addHeader(RawHeader.create(
                                "Access-Control-Expose-Headers", "Retry-After, X-Request-Id, X-Should-Retry"));
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse("");
    }
}
