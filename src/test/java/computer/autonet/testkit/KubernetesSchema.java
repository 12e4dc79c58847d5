package computer.autonet.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What one version of Kubernetes takes, by the definitions that it publishes: an object's fields by name and type. */
public final class KubernetesSchema {
    private static final String REFERENCE = "#/$defs/";

    private final JsonNode definitions;
    private final Map<String, JsonNode> kinds = new HashMap<>();

    /** @param file its JSON Schema definitions, as in the Python package kubernetes-validate */
    public KubernetesSchema(Path file) throws IOException {
        definitions = new ObjectMapper().readTree(file.toFile()).path("$defs");
        definitions.forEach(definition -> definition
                .path("x-kubernetes-group-version-kind")
                .forEach(kind -> kinds.put(
                        (kind.path("group").asText() + "/"
                                                + kind.path("version").asText())
                                        .replaceFirst("^/", "") + " "
                                + kind.path("kind").asText(),
                        definition)));
    }

    /** What is wrong with an object, each with its place; nothing if it is taken. */
    public List<String> problems(JsonNode object) {
        String kind =
                object.path("apiVersion").asText() + " " + object.path("kind").asText();
        JsonNode known = kinds.get(kind);
        if (known == null) {
            return List.of("there is no kind " + kind);
        }
        List<String> problems = new ArrayList<>();
        check(known, object, object.path("kind").asText(), problems);
        return problems;
    }

    private void check(JsonNode named, JsonNode value, String place, List<String> problems) {
        JsonNode schema = named;
        while (schema.has("$ref")) {
            schema = definitions.path(schema.path("$ref").asText().substring(REFERENCE.length()));
        }
        List<String> types = types(schema);
        if (value.isNull()) {
            return;
        }
        if (types.stream().noneMatch(type -> fits(type, value))) {
            problems.add(place + " is " + value + ", no " + String.join(" or ", types));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                check(schema.path("items"), value.get(i), place + "[" + i + "]", problems);
            }
        } else if (value.isObject()) {
            fields(schema, value, place, problems);
        }
    }

    /** The alternatives of a schema. A nullable type is written as {@code [type, "null"]}. */
    private static List<String> types(JsonNode schema) {
        if (schema.has("oneOf")) {
            return schema.path("oneOf")
                    .valueStream()
                    .flatMap(alternative -> types(alternative).stream())
                    .toList();
        }
        JsonNode type = schema.path("type");
        return List.of((type.isArray() ? type.path(0) : type).asText());
    }

    private static boolean fits(String type, JsonNode value) {
        return switch (type) {
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber();
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            case "array" -> value.isArray();
            case "object" -> value.isObject();
            default -> true;
        };
    }

    private void fields(JsonNode schema, JsonNode value, String place, List<String> problems) {
        schema.path("required").forEach(field -> {
            if (!value.has(field.asText())) {
                problems.add(place + " has no " + field.asText());
            }
        });
        value.properties().forEach(field -> {
            JsonNode known = schema.path("properties").path(field.getKey());
            if (!known.isMissingNode()) {
                check(known, field.getValue(), place + "." + field.getKey(), problems);
            } else if (schema.path("additionalProperties").isObject()) {
                check(schema.path("additionalProperties"), field.getValue(), place + "." + field.getKey(), problems);
            } else if (schema.has("properties")) {
                problems.add(place + "." + field.getKey() + " is unknown");
            }
        });
    }
}
