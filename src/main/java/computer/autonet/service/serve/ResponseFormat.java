package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Supports {@code response_format} for JSON schemas with few instances: objects of enums and booleans. */
final class ResponseFormat {
    private static final int MAX_INSTANCES = 1_024;
    private static final int MAX_CHARS = 4_096;
    private static final Set<String> KEYWORDS =
            Set.of("type", "properties", "required", "additionalProperties", "enum", "title", "description", "$schema");

    private ResponseFormat() {}

    /** The model, restricted to the format that the request asks for. */
    static CompletionModel apply(RequestFields fields, CompletionModel model) {
        return fields.optional("response_format")
                .filter(format -> !format.path("type").asText().equals("text"))
                .map(format -> {
                    JsonNode schema = format.at("/json_schema/schema");
                    require(format.path("type").asText().equals("json_schema") && schema.has("properties"));
                    return model.restrictedTo(instances(schema));
                })
                .orElse(model);
    }

    private static List<String> instances(JsonNode schema) {
        require(schema.propertyStream().map(Map.Entry::getKey).allMatch(KEYWORDS::contains));
        if (schema.has("enum")) {
            require(schema.get("enum").isArray() && !schema.get("enum").isEmpty() && !schema.has("properties"));
            return schema.get("enum").valueStream().map(JsonNode::toString).toList();
        }
        if (schema.path("type").asText().equals("boolean")) {
            return List.of("true", "false");
        }
        require(schema.path("properties").isObject());
        List<String> members = List.of("");
        for (Map.Entry<String, JsonNode> property : schema.get("properties").properties()) {
            List<String> values = instances(property.getValue());
            require((long) members.size() * values.size() <= MAX_INSTANCES);
            members = members.stream()
                    .flatMap(earlier -> values.stream().map(value -> append(earlier, property.getKey(), value)))
                    .toList();
        }
        return members.stream().map(text -> "{" + text + "}").toList();
    }

    private static String append(String members, String name, String value) {
        require(members.length() + name.length() + value.length() <= MAX_CHARS);
        return (members.isEmpty() ? "" : members + ", ") + JsonNodeFactory.instance.textNode(name) + ": " + value;
    }

    private static void require(boolean supported) {
        if (!supported) {
            throw new ApiError(
                    400,
                    "unsupported_parameter",
                    "response_format",
                    "this 'response_format' is not supported; give a json_schema for an object of enums and booleans, with at most "
                            + MAX_INSTANCES + " combinations of " + MAX_CHARS + " characters");
        }
    }
}
