package computer.autonet.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.gateway.Problem;
import io.grpc.Status;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpCharset;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Refuses request bodies in encodings that this API does not read, with status 415 (HTTP-11). */
final class Encodings {
    static final String UNSUPPORTED = "UNSUPPORTED_ENCODING";

    private Encodings() {}

    /** The refusal of a compressed body. */
    static Optional<Problem> refusal(HttpRequest request) {
        return StreamSupport.stream(request.getHeaders().spliterator(), false)
                .filter(header ->
                        header.is("content-encoding") && !request.entity().isKnownEmpty())
                .flatMap(header -> Stream.of(header.value().split(",", -1)))
                .map(String::strip)
                .filter(coding -> !coding.isEmpty() && !coding.equalsIgnoreCase("identity"))
                .findFirst()
                .map(coding ->
                        unsupported("has Content-Encoding " + coding, "send it uncompressed, without that header"));
    }

    /** Some clients declare ISO-8859-1 by default, so another charset passes if it gives the same text. */
    static void checkCharset(byte[] body, ContentType type) {
        if (body.length >= 2 && (body[0] == 0 || body[1] == 0 || (body[0] & body[1] & 0xfe) == 0xfe)) {
            throw unsupported("is in UTF-16 or UTF-32", "send JSON in UTF-8");
        }
        Optional<HttpCharset> declared = type.getCharsetOption();
        if (declared.isPresent() && !readsAsUtf8(body, declared.get())) {
            throw unsupported("has the charset " + declared.get().value(), "send JSON in UTF-8");
        }
    }

    private static boolean readsAsUtf8(byte[] body, HttpCharset charset) {
        try {
            return charset.nioCharset().equals(UTF_8)
                    || new String(body, charset.nioCharset()).equals(new String(body, UTF_8));
        } catch (IllegalArgumentException unknownCharset) {
            return false;
        }
    }

    private static Problem unsupported(String cause, String remedy) {
        return Problem.of(Status.Code.INVALID_ARGUMENT, UNSUPPORTED, "the body " + cause, remedy);
    }
}
