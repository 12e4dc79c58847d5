package computer.autonet.service.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The receipt for one input of a file, or for one request (RECEIPT-01). An input may have several signed rows, such as the windows of
 * a long text.
 *
 * @param claims what the buyer adds under the keys {@link #CLAIMS}, which no provider has signed
 */
public record RowReceipt(ReceiptModel model, List<SignedRow> answers, ObjectNode claims) {
    public static final String ROW = "row";
    public static final String SOURCE = "source";
    public static final String OPTIONS = "options";
    public static final String RESULT = "result";

    private static final List<String> CLAIMS = List.of(ROW, SOURCE, OPTIONS, RESULT);
    private static final String VERSION_KEY = "autonet_receipt";
    private static final int VERSION = 1;

    /** Keeps every digit, so that no changed number is rounded back to the signed one. */
    private static final ObjectMapper EXACT = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** The receipt for all rows of one request; empty if its provider has not committed to them. */
    public static Optional<RowReceipt> of(ReceiptModel model, Bytes request, PaidAnswer answer) {
        return answer.rows().map(rows -> {
            List<RowLeaf> leaves = AnswerRows.of(rows.subject(), rows.seed(), request, answer.output());
            return new RowReceipt(
                    model,
                    IntStream.range(0, leaves.size())
                            .mapToObj(i ->
                                    new SignedRow(leaves.get(i), i, rows.tree().path(i), rows.command()))
                            .toList(),
                    MarketJson.object());
        });
    }

    public ObjectNode toJson() {
        ObjectNode json = MarketJson.object().put(VERSION_KEY, VERSION);
        json.set("model", model.toJson());
        CLAIMS.stream().filter(claims::has).forEach(key -> json.set(key, claims.get(key)));
        ArrayNode list = json.putArray("answers");
        for (SignedRow row : answers) {
            ObjectNode answer = list.addObject();
            ReadableRows.add(answer, row.leaf(), model.function());
            row.signed()
                    .ifPresent(
                            signed -> answer.put("provider", signed.provider().toHex())
                                    .put("network", signed.network().toHex())
                                    .put("market", signed.market().hash().toHex())
                                    .put("request", signed.request()));
            answer.set("proof", row.toJson());
        }
        return json;
    }

    /** Parses a receipt's text, or throws RECEIPT_INVALID. */
    public static JsonNode tree(String text) {
        try {
            return EXACT.readTree(text);
        } catch (JsonProcessingException | NumberFormatException e) {
            throw ReceiptFields.invalid("it is not one JSON value with unique keys");
        }
    }

    /** Reads the fields from which the others follow, or throws RECEIPT_INVALID. It checks no signature. */
    public static RowReceipt parse(JsonNode json) {
        int version = ReceiptFields.count(json, VERSION_KEY);
        if (version != VERSION) {
            throw new UserError(
                    "RECEIPT_INVALID",
                    "the receipt has format " + version + ", and this release reads format " + VERSION,
                    "upgrade Autonet");
        }
        if (!json.path("answers").isArray() || json.get("answers").isEmpty()) {
            throw ReceiptFields.invalid("it has no answers");
        }
        ObjectNode claims = MarketJson.object();
        CLAIMS.stream().filter(json::has).forEach(key -> claims.set(key, json.get(key)));
        return new RowReceipt(
                ReceiptModel.parse(json.path("model")),
                json.get("answers")
                        .valueStream()
                        .map(answer -> SignedRow.parse(answer.path("proof")))
                        .toList(),
                claims);
    }

    /** RECEIPT-02: the first fault of this receipt, which was parsed from {@code json}. The claims are not checked. */
    public Optional<String> problem(JsonNode json) {
        var subjects = model.subjects();
        for (SignedRow row : answers) {
            if (row.signed().isEmpty()) {
                return Optional.of("no valid signature covers this input and output");
            }
            if (!subjects.containsKey(row.leaf().subject())) {
                return Optional.of("the provider signed for another model");
            }
        }
        return difference(json, toJson()).map(place -> place + " differs from what the provider signed");
    }

    /** Where a parsed value differs from a computed one, as a JSON pointer. A number may be spelt in another way. */
    public static Optional<String> difference(JsonNode parsed, JsonNode computed) {
        return difference(parsed, tree(new String(MarketJson.write(computed).toArray(), UTF_8)), "");
    }

    private static Optional<String> difference(JsonNode given, JsonNode expected, String place) {
        if (given.isObject() && expected.isObject()) {
            Set<String> keys = new TreeSet<>();
            given.fieldNames().forEachRemaining(keys::add);
            expected.fieldNames().forEachRemaining(keys::add);
            return keys.stream()
                    .flatMap(key -> difference(given.path(key), expected.path(key), place + "/" + key).stream())
                    .findFirst();
        }
        if (given.isArray() && expected.isArray()) {
            return IntStream.range(0, Math.max(given.size(), expected.size()))
                    .boxed()
                    .flatMap(i -> difference(given.path(i), expected.path(i), place + "/" + i).stream())
                    .findFirst();
        }
        boolean same = given.isNumber() && expected.isNumber()
                ? given.decimalValue().compareTo(expected.decimalValue()) == 0
                : given.equals(expected);
        return same ? Optional.empty() : Optional.of(place);
    }
}
