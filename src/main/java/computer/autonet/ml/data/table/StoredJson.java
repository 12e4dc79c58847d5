package computer.autonet.ml.data.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.table.parquet.TypedText;
import computer.autonet.ml.data.table.parquet.UnsetField;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Restores the JSON of chats that were stored in columns (LLAMA-06). Arrow gives every object the keys of all objects in its
 * column, with null as their value. This padding also survives an export to JSON Lines. No method changes its arguments.
 */
final class StoredJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The keywords of JSON Schema whose value may be or contain null. */
    private static final Set<String> LITERALS = Set.of("default", "const", "enum", "examples", "example");

    private StoredJson() {}

    /** Parses the values of Parquet's JSON type, and any messages that the fields with the keys {@code chats} hold as text. */
    static JsonNode decoded(JsonNode record, List<String> chats) {
        JsonNode copy =
                mapScalars(record, value -> value instanceof TypedText text && text.isJson() ? parsed(text) : value);
        if (copy instanceof ObjectNode fields) {
            for (var field : fields.properties()) {
                if (chats.contains(Cells.columnKey(field.getKey()))) {
                    field.setValue(messages(field.getValue()));
                }
            }
        }
        return copy;
    }

    private static JsonNode messages(JsonNode field) {
        JsonNode list = parsed(field);
        List<JsonNode> messages = list.valueStream().map(StoredJson::parsed).toList();
        return list.isArray() && !messages.isEmpty() && messages.stream().allMatch(JsonNode::isObject)
                ? NODES.arrayNode().addAll(messages)
                : field;
    }

    private static JsonNode parsed(JsonNode value) {
        JsonNode json = value.isTextual() ? RecordFile.parse(value.asText()) : value;
        return json.isMissingNode() ? value : json;
    }

    /** With Parquet's numbers and booleans as such, and not as the text of cells. */
    private static JsonNode typed(JsonNode json) {
        return mapScalars(
                json,
                value -> value instanceof TypedText text
                                && (text.cellType().isNumber() || text.cellType() == CellType.BOOLEAN)
                        ? parsed(text)
                        : value);
    }

    /** The result of a tool, without padding. */
    static JsonNode result(JsonNode content) {
        return without(typed(content), UnsetField.class::isInstance);
    }

    /** A tool's parameters, without padding. A null where JSON Schema allows none shows that a JSON file is padded. */
    static JsonNode schema(JsonNode schema) {
        return without(typed(schema), hasInvalidNull(schema) ? JsonNode::isNull : UnsetField.class::isInstance);
    }

    private static boolean hasInvalidNull(JsonNode schema) {
        return schema.isArray()
                ? schema.valueStream().anyMatch(StoredJson::hasInvalidNull)
                : schema.propertyStream()
                        .filter(field -> !LITERALS.contains(field.getKey()))
                        .map(Map.Entry::getValue)
                        .anyMatch(value -> value.isNull() || hasInvalidNull(value));
    }

    /**
     * A call's arguments, without padding. A null that the tool does not declare shows that a JSON file is padded. A required
     * argument stays, even if it is null.
     *
     * @param schema the tool's parameters; missing if the chat does not define the tool
     */
    static JsonNode arguments(JsonNode arguments, JsonNode schema) {
        JsonNode declared = schema.path("properties");
        boolean padded = declared.isObject()
                && arguments
                        .propertyStream()
                        .anyMatch(each -> each.getValue().isNull() && !declared.has(each.getKey()));
        Predicate<JsonNode> isPadding = padded ? JsonNode::isNull : UnsetField.class::isInstance;
        Set<String> required =
                schema.path("required").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        ObjectNode own = NODES.objectNode();
        typed(arguments).forEachEntry((name, value) -> {
            if (required.contains(name) || !isPadding.test(value)) {
                own.set(name, without(value, isPadding));
            }
        });
        return own;
    }

    private static JsonNode without(JsonNode json, Predicate<JsonNode> isPadding) {
        return copy(json, isPadding, UnaryOperator.identity());
    }

    private static JsonNode mapScalars(JsonNode json, UnaryOperator<JsonNode> change) {
        return copy(json, value -> false, change);
    }

    /** Leaves out fields, but never the items of a list. */
    private static JsonNode copy(JsonNode json, Predicate<JsonNode> leftOut, UnaryOperator<JsonNode> change) {
        if (json.isArray()) {
            return NODES.arrayNode()
                    .addAll(json.valueStream()
                            .map(item -> copy(item, leftOut, change))
                            .toList());
        }
        if (!json.isObject()) {
            return change.apply(json);
        }
        ObjectNode object = NODES.objectNode();
        json.forEachEntry((key, value) -> {
            if (!leftOut.test(value)) {
                object.set(key, copy(value, leftOut, change));
            }
        });
        return object;
    }
}
