package computer.autonet.service.serve;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.http.JsonBody;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.ContentTypes;

/** The fields of a JSON request. It remembers which were read, so that no parameter is silently ignored. Null means absent. */
public final class RequestFields {
    /** Bounds the parsed tree, which is many times as large as its text. */
    private static final int MAX_JSON_TOKENS = 1_000_000;

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(MAX_JSON_TOKENS)
                            .build())
                    .build())
            .build();

    private final JsonNode object;
    private final String prefix;
    private final Set<String> read = new HashSet<>();

    private RequestFields(JsonNode object, String prefix) {
        this.object = object;
        this.prefix = prefix;
    }

    static RequestFields of(JsonNode request) {
        return new RequestFields(request, "");
    }

    public static RequestFields parse(byte[] body) {
        try {
            return new RequestFields(JSON.readTree(JsonBody.text(body, ContentTypes.APPLICATION_JSON)), "");
        } catch (Problem e) {
            throw new ApiError(400, "invalid_json", null, e.detail() + "; " + e.remedy());
        } catch (JsonProcessingException e) {
            throw new ApiError(
                    413,
                    "request_too_large",
                    null,
                    "the body has more than " + MAX_JSON_TOKENS + " JSON tokens; send a smaller batch");
        }
    }

    /** JSON that the server has kept from earlier requests, under the limit of a new one. */
    static JsonNode reread(byte[] stored) {
        try {
            return JSON.readTree(stored);
        } catch (IOException e) {
            throw ApiError.contextExceeded(
                    "input", "the earlier items have more than " + MAX_JSON_TOKENS + " JSON tokens; send fewer");
        }
    }

    /** An object within a request, which errors call by its {@code path}. */
    public static RequestFields nested(JsonNode object, String path) {
        if (!object.isObject()) {
            throw ApiError.invalid(path, "an object");
        }
        return new RequestFields(object, path + ".");
    }

    public Optional<JsonNode> optional(String name) {
        read.add(name);
        return Optional.ofNullable(object.get(name)).filter(value -> !value.isNull());
    }

    public JsonNode required(String name) {
        return optional(name)
                .orElseThrow(() -> new ApiError(
                        400, "missing_required_parameter", prefix + name, "'" + prefix + name + "' is required"));
    }

    private Optional<JsonNode> checked(String name, Predicate<JsonNode> valid, String expected) {
        Optional<JsonNode> value = optional(name);
        if (value.isPresent() && !valid.test(value.get())) {
            throw ApiError.invalid(prefix + name, expected);
        }
        return value;
    }

    public Optional<String> text(String name) {
        return checked(name, JsonNode::isTextual, "a string").map(JsonNode::asText);
    }

    boolean flag(String name) {
        return checked(name, JsonNode::isBoolean, "true or false")
                .map(JsonNode::asBoolean)
                .orElse(false);
    }

    Optional<Double> number(String name, Number min, Number max) {
        return checked(
                        name,
                        value -> isBetween(value, min.doubleValue(), max.doubleValue()),
                        "a number from " + min + " to " + max)
                .map(JsonNode::asDouble);
    }

    Optional<Integer> integer(String name, int min, int max) {
        return checked(
                        name,
                        value -> value.canConvertToExactIntegral() && isBetween(value, min, max),
                        "an integer from " + min + " to " + max)
                .map(JsonNode::asInt);
    }

    Optional<Long> int64(String name) {
        return checked(name, value -> value.canConvertToExactIntegral() && value.canConvertToLong(), "a 64-bit integer")
                .map(JsonNode::asLong);
    }

    private static boolean isBetween(JsonNode value, double min, double max) {
        return value.isNumber() && value.asDouble() >= min && value.asDouble() <= max;
    }

    /** A required list; a single value counts as a list of one. */
    List<JsonNode> list(String name, int max) {
        JsonNode value = required(name);
        if (!value.isArray()) {
            return List.of(value);
        }
        if (value.isEmpty() || value.size() > max) {
            throw ApiError.invalid(prefix + name, "a list of 1 to " + max + " items");
        }
        return value.valueStream().toList();
    }

    /** Accepts fields that do not influence the answer. */
    void ignore(String... names) {
        read.addAll(List.of(names));
    }

    /** Accepts the fields with which clients label a generation. */
    void ignoreLabels() {
        ignore("user", "metadata", "safety_identifier", "prompt_cache_key", "service_tier");
    }

    /** Accepts unsupported fields at the value that turns them off, which many clients always send. */
    void ignoreIf(Predicate<JsonNode> neutral, String... names) {
        Stream.of(names).filter(name -> neutral.test(object.path(name))).forEach(read::add);
    }

    public void refuseUnread() {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (!read.contains(field.getKey()) && !field.getValue().isNull()) {
                String name = prefix + field.getKey();
                throw new ApiError(
                        400,
                        "unsupported_parameter",
                        name,
                        "the parameter " + ApiError.quote(name) + " is not supported; leave it out");
            }
        }
    }
}
