package computer.autonet.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.apache.pekko.http.javadsl.model.ContentType;

/**
 * Checks that a request body is exactly one JSON object in UTF-8, without repeated names (HTTP-11). Protobuf's parser alone accepts
 * comments and unquoted text, and ignores whatever follows the first value.
 */
public final class JsonBody {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private JsonBody() {}

    /** The body's text, without a byte order mark. */
    public static String text(byte[] body, ContentType type) {
        Encodings.checkCharset(body, type);
        String text;
        try {
            text = UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
        } catch (CharacterCodingException e) {
            throw malformed("is not valid UTF-8");
        }
        text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        try (JsonParser parser = FACTORY.createParser(text)) {
            check(parser);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text;
    }

    private static void check(JsonParser parser) {
        try {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw malformed("is not a JSON object");
            }
            while (!parser.getParsingContext().inRoot()) {
                JsonToken token = parser.nextToken();
                if ((token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME)
                        && hasUnpairedSurrogate(parser.getText())) {
                    throw malformed("has an unpaired surrogate" + place(parser));
                }
            }
            if (parser.nextToken() != null) {
                throw malformed("has a second JSON value" + place(parser));
            }
        } catch (StreamConstraintsException e) {
            throw malformed("is nested too deeply, or has too long a name or number" + place(parser));
        } catch (IOException e) {
            boolean repeated = String.valueOf(e.getMessage()).startsWith("Duplicate");
            throw malformed((repeated ? "repeats a name" : "is not valid JSON") + place(parser));
        }
    }

    private static boolean hasUnpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                return true;
            }
            i += Character.charCount(point);
        }
        return false;
    }

    private static String place(JsonParser parser) {
        return " at line " + parser.currentLocation().getLineNr() + ", column "
                + parser.currentLocation().getColumnNr();
    }

    private static Problem malformed(String cause) {
        return Problem.of(Code.MALFORMED, "the body " + cause, "send one JSON object (RFC 8259) in UTF-8");
    }
}
