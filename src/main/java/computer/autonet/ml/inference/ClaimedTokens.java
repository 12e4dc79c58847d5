package computer.autonet.ml.inference;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import computer.autonet.base.Bytes;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads the token ids of an untrusted reply (LLAMA-22). It builds no tree, which for a false reply of 16 MB could fill a juror's heap.
 */
final class ClaimedTokens {
    /** The key of the ids in a reply without {@code tokens}. */
    static final String IDS = "ids";

    private static final JsonFactory JSON = new JsonFactory();

    private ClaimedTokens() {}

    /** The first {@code limit} ids in {@code tokens} or {@code ids}, up to the first syntax error. */
    static int[] read(Bytes reply, int limit) {
        int[] ids = new int[limit];
        int count = 0;
        try (JsonParser parser = JSON.createParser(reply.toArray())) {
            while (count < limit && parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.VALUE_NUMBER_INT) && isId(parser.getParsingContext())) {
                    ids[count] = parser.getIntValue();
                    count++;
                }
            }
        } catch (IOException malformed) {
            // A true reply is well formed, so the comparison of bytes rejects this one.
        }
        return Arrays.copyOf(ids, count);
    }

    /** Matches {@code ids[n]} and {@code tokens[n].id}. A token's candidates lie deeper. */
    private static boolean isId(JsonStreamContext place) {
        return switch (place.getNestingDepth()) {
            case 2 -> place.inArray() && IDS.equals(place.getParent().getCurrentName());
            case 3 -> "id".equals(place.getCurrentName());
            default -> false;
        };
    }
}
