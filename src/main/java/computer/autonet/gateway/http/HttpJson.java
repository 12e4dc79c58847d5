package computer.autonet.gateway.http;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.util.ByteString;

/**
 * The protobuf JSON mapping of the HTTP API: camel-case names, base64 bytes, 64-bit numbers as strings, and default
 * values included.
 */
final class HttpJson {
    /** HTTP-04: more than the largest batch for inference has; each costs the parser about a hundred bytes. */
    static final int MAX_VALUES = 1 << 20;

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().includingDefaultValueFields().omittingInsignificantWhitespace();

    private static final JsonFormat.Parser PARSER = JsonFormat.parser();

    private HttpJson() {}

    static String write(Message message) {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("no message of the gateway holds an Any", e);
        }
    }

    /** An empty text is an empty request. */
    static Message read(Message empty, ByteString text, ContentType type) {
        if (text.isEmpty()) {
            return empty;
        }
        int values = 0;
        byte[] bytes = text.toArray();
        for (byte b : bytes) {
            if ((b == ',' || b == '[' || b == '{') && ++values > MAX_VALUES) {
                throw Problem.of(
                        Code.TOO_LARGE, "the request has more than " + MAX_VALUES + " values", "send a smaller batch");
            }
        }
        Message.Builder request = empty.newBuilderForType();
        // The parser builds a tree that is many times as long as the text: one at a time.
        synchronized (PARSER) {
            String strict = JsonBody.text(bytes, type);
            try {
                PARSER.merge(strict, request);
            } catch (InvalidProtocolBufferException | RuntimeException e) {
                throw Problem.of(
                        Code.MALFORMED,
                        "the body is not a valid "
                                + empty.getDescriptorForType().getName() + " in JSON: " + e.getMessage(),
                        "write it as /openapi.json says");
            }
        }
        return request.build();
    }
}
