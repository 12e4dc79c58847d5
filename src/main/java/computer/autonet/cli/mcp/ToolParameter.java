package computer.autonet.cli.mcp;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A tool's argument with its JSON Schema. */
record ToolParameter(String name, Map<String, Object> schema) {
    static ToolParameter text(String name, String description) {
        return of(name, description, Map.of("type", "string", "minLength", 1));
    }

    static ToolParameter matching(String name, String pattern, String description) {
        return of(name, description, Map.of("type", "string", "pattern", pattern));
    }

    /** A string, because a JSON number would be rounded. */
    static ToolParameter amount(String name, String description) {
        return matching(name, "^[0-9]{1,20}(\\.[0-9]{1,18})?$", description + " In ATN, such as \"0.5\".");
    }

    static ToolParameter choice(String name, String description, String... values) {
        return of(name, description, Map.of("type", "string", "enum", List.of(values)));
    }

    static ToolParameter integer(String name, int least, int most, String description) {
        return of(name, description, Map.of("type", "integer", "minimum", least, "maximum", most));
    }

    static ToolParameter list(String name, String itemType, String description) {
        return of(name, description, Map.of("type", "array", "items", Map.of("type", itemType)));
    }

    /** Sorted, so that every start gives a model the same prompt. */
    static ToolParameter of(String name, String description, Map<String, Object> type) {
        Map<String, Object> schema = new TreeMap<>(type);
        schema.put("description", description);
        return new ToolParameter(name, schema);
    }
}
