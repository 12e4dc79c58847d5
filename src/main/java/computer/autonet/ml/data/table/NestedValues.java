package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Builds the tree of an object while a reader walks through it with {@link #nextValue}. Numbers are those of {@link CorpusFile}. */
final class NestedValues extends JsonParserDelegate {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ObjectNode root = NODES.objectNode();
    private final Deque<JsonNode> open = new ArrayDeque<>();

    /** The parser is at the object's start. */
    NestedValues(JsonParser json) {
        super(json);
        open.push(root);
    }

    ObjectNode tree() {
        return root;
    }

    @Override
    public JsonToken nextValue() throws IOException {
        JsonToken token = super.nextValue();
        if (token.isStructEnd()) {
            open.pop();
            return token;
        }
        JsonNode value = switch (token) {
            case START_OBJECT -> NODES.objectNode();
            case START_ARRAY -> NODES.arrayNode();
            case VALUE_NULL -> NODES.nullNode();
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(getBooleanValue());
            case VALUE_NUMBER_INT -> NODES.numberNode(getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> isNaN() ? NODES.textNode(getText()) : NODES.numberNode(getDecimalValue());
            default -> NODES.textNode(getText());
        };
        if (open.element() instanceof ObjectNode object) {
            object.set(currentName(), value);
        } else {
            ((ArrayNode) open.element()).add(value);
        }
        if (token.isStructStart()) {
            open.push(value);
        }
        return token;
    }
}
