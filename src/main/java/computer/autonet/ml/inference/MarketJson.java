package computer.autonet.ml.inference;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.port.market.MarketModel;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Reads requests strictly and writes answers canonically. Providers are slashed for other bytes, so neither may change (MARKET-12). */
public final class MarketJson {
    /** Jackson's own number writer is used because {@code Float.toString} differs between JDK 17 and later ones. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private MarketJson() {}

    public static ObjectNode object() {
        return JSON.createObjectNode();
    }

    public static Bytes write(JsonNode value) {
        try {
            return Bytes.of(JSON.writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree has a JSON form", e);
        }
    }

    /** A missing node if the bytes are not JSON. */
    public static JsonNode read(Bytes json) {
        try {
            return JSON.readTree(json.toArray());
        } catch (IOException e) {
            return JSON.missingNode();
        }
    }

    /** Parses the digits again, because rounding to a double first can give another float. */
    public static float toFloat(JsonNode number) {
        return number.isNumber() ? Float.parseFloat(NumberOutput.toString(number.doubleValue(), true)) : Float.NaN;
    }

    static JsonNode requireObject(JsonNode value, String what, String... keys) {
        require(value.isObject(), what + " is not a JSON object", "see the request format in docs/inference/market.md");
        value.fieldNames()
                .forEachRemaining(key -> require(
                        List.of(keys).contains(key),
                        what + " has the key '" + key + "'",
                        "this model takes " + String.join(", ", keys)));
        return value;
    }

    /** A missing list counts as empty. */
    static List<JsonNode> items(JsonNode list, String what, int min, int max) {
        require(
                (list.isArray() || list.isMissingNode()) && list.size() >= min && list.size() <= max,
                what + " is not a list of the right length",
                "give " + (min == max ? min : min + " to " + max) + " items");
        return IntStream.range(0, list.size()).mapToObj(list::get).toList();
    }

    static String text(JsonNode value, String what) {
        require(
                value.isTextual() && UTF_8.newEncoder().canEncode(value.textValue()),
                what + " is not a Unicode string",
                "give one");
        return value.textValue();
    }

    static void require(boolean condition, String problem, String remedy) {
        if (!condition) {
            throw invalid(problem, remedy);
        }
    }

    static MarketModel.InvalidRequestException invalid(String problem, String remedy) {
        return new MarketModel.InvalidRequestException("INPUT_INVALID", problem, remedy);
    }
}
