package computer.autonet.service.train;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.support.JsonMappers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds a JSON object of measurements. A model's record names each of them by its JSON pointer (PROV-04). */
public final class Figures {
    private static final Pattern NEXT_WORD = Pattern.compile(" (.)");

    private final ObjectNode json = JsonMappers.JSON.createObjectNode();

    /** Adds a number, a boolean, a text or nested figures. The name {@code log loss} gives the key {@code logLoss}. */
    public Figures with(String name, Object value) {
        json.set(key(name), node(value));
        return this;
    }

    /** Leaves out an undefined value. */
    public Figures with(String name, Optional<?> value) {
        value.ifPresent(known -> with(name, known));
        return this;
    }

    public Figures with(String name, List<Figures> rows) {
        json.putArray(key(name)).addAll(rows.stream().map(Figures::json).toList());
        return this;
    }

    /** The finite numbers among its own values, by key. */
    public Map<String, Double> numbers() {
        Map<String, Double> numbers = new LinkedHashMap<>();
        json.forEachEntry((key, value) -> {
            if (value.isNumber() && Double.isFinite(value.doubleValue())) {
                numbers.put(key, value.doubleValue());
            }
        });
        return numbers;
    }

    public ObjectNode json() {
        return json;
    }

    private JsonNode node(Object value) {
        if (value instanceof Figures nested) {
            return nested.json;
        }
        if (value instanceof Boolean flag) {
            return json.booleanNode(flag);
        }
        if (value instanceof Double || value instanceof Float) {
            return json.numberNode(Double.parseDouble(value.toString()));
        }
        return value instanceof Number whole ? json.numberNode(whole.longValue()) : json.textNode(value.toString());
    }

    private static String key(String name) {
        return NEXT_WORD.matcher(name).replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }
}
