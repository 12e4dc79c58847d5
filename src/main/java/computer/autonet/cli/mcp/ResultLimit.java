package computer.autonet.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.base.TerminalText;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Keeps the text of local tools' results within what clients pass to a model: commonly 25,000 tokens, at two digits a token. */
final class ResultLimit {
    static final int MAX_CHARS = 40_000;
    static final int NONE = Integer.MAX_VALUE;

    /** More would fill a model's context. */
    static final int MAX_PREDICTIONS = 100;

    private ResultLimit() {}

    /** @param whole limits only the number of predictions, as for a call that lists its rows, whose caller chose the size */
    static AgentTool applyTo(AgentTool tool, boolean whole) {
        return new AgentTool(
                tool.name(),
                tool.description(),
                tool.effect(),
                tool.quotes(),
                tool.required(),
                tool.optional(),
                arguments -> fit((ObjectNode) tool.handler().call(arguments), NONE),
                arguments -> whole || arguments.json(DataTools.ROWS).isPresent() ? NONE : MAX_CHARS);
    }

    /** Gives up whole rows first, which {@code omitted} counts, and then the ends of the largest values, which {@code shortened} names. */
    static ObjectNode fit(ObjectNode result, int maxChars) {
        if (result.get("predictions") instanceof ArrayNode rows) {
            fitPredictions(result, rows, maxChars);
        }
        while (size(result) > maxChars) {
            Set<String> places = new TreeSet<>();
            result.path("shortened").forEach(place -> places.add(place.asText()));
            result.remove("shortened");
            Map.Entry<String, JsonNode> field = largest(result);
            places.add(field.getKey());
            field.setValue(shorter(field.getValue()));
            places.forEach(result.putArray("shortened")::add);
        }
        return result;
    }

    private static void fitPredictions(ObjectNode result, ArrayNode rows, int maxChars) {
        int total = rows.size() + result.path("omitted").asInt();
        while (rows.size() > MAX_PREDICTIONS) {
            rows.remove(rows.size() - 1);
        }
        result.put("omitted", total);
        int excess = size(result) - maxChars;
        while (excess > 0 && rows.size() > 1) {
            excess -= size(rows.remove(rows.size() - 1));
        }
        if (rows.size() < total) {
            result.put("omitted", total - rows.size());
        } else {
            result.remove("omitted");
        }
    }

    /** Drops the last quarter of a list, a text or a map of small values. Any other object keeps its fields. */
    private static JsonNode shorter(JsonNode value) {
        if (value instanceof ArrayNode list) {
            return list.size() == 1
                    ? list.arrayNode().add(shorter(list.get(0)))
                    : list.arrayNode()
                            .addAll(list.valueStream()
                                    .limit(list.size() * 3L / 4)
                                    .toList());
        }
        if (value instanceof ObjectNode object) {
            Map.Entry<String, JsonNode> field = largest(object);
            if (size(field.getValue()) > Math.max(MAX_CHARS / 100, size(object) / 8)) {
                return object.set(field.getKey(), shorter(field.getValue()));
            }
            return object.retain(object.propertyStream()
                    .limit(object.size() * 3L / 4)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet()));
        }
        int[] text = value.asText().codePoints().toArray();
        return TextNode.valueOf(new String(text, 0, text.length / 4 * 3));
    }

    private static Map.Entry<String, JsonNode> largest(ObjectNode object) {
        return Collections.max(object.properties(), Comparator.comparingInt(field -> size(field.getValue())));
    }

    private static int size(JsonNode value) {
        return TerminalText.escape(value.toString()).length();
    }
}
