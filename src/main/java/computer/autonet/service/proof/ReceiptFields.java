package computer.autonet.service.proof;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.support.UserError;
import java.util.Base64;

/** Reads the fields of an untrusted receipt. Each method throws RECEIPT_INVALID for a missing or malformed one. */
final class ReceiptFields {
    private ReceiptFields() {}

    static UserError invalid(String problem) {
        return new UserError(
                "RECEIPT_INVALID",
                "this is not a valid receipt: " + problem,
                "use the file that autonet receipt wrote");
    }

    private static void require(boolean condition, String key, String form) {
        if (!condition) {
            throw invalid("'" + key + "' is missing, or not " + form);
        }
    }

    static String text(JsonNode json, String key) {
        require(json.path(key).isTextual(), key, "a string");
        return json.get(key).asText();
    }

    static int count(JsonNode json, String key) {
        require(json.path(key).isInt() && json.get(key).intValue() >= 0, key, "a whole number from 0");
        return json.get(key).intValue();
    }

    static Hash hash(JsonNode value, String key) {
        require(value.isTextual() && value.asText().matches("[0-9a-f]{64}"), key, "64 hex digits");
        return Hash.ofHex(value.asText());
    }

    static Bytes bytes(JsonNode json, String key) {
        try {
            return Bytes.of(Base64.getDecoder().decode(text(json, key)));
        } catch (IllegalArgumentException e) {
            throw invalid("'" + key + "' is not Base64");
        }
    }

    static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }
}
