package computer.autonet.ml.grammar;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The tools that a reply may call, each with the rule of its arguments. All are added before it is used. */
public final class CallableTools {
    public static final int MAX_TOOLS = 128;

    /** Such a name needs no escaping in JSON. */
    public static final Pattern NAME = Pattern.compile("[\\w.:-]{1,128}");

    private final ToolCallFormat format;
    private final boolean required;
    private final boolean parallel;
    private final SchemaCompiler strict = new SchemaCompiler();
    private final SchemaCompiler lenient = SchemaCompiler.lenient();
    private final Map<String, GrammarRule> arguments = new LinkedHashMap<>();
    private final ArrayNode tools = JsonNodeFactory.instance.arrayNode();

    /** A {@code required} call leaves no room for text. With {@code parallel} a reply may have several calls. */
    public CallableTools(ToolCallFormat format, boolean required, boolean parallel) {
        this.format = format;
        this.required = required;
        this.parallel = parallel;
    }

    /** @throws SchemaException if a strict tool's schema is not supported, or if it is no schema at all */
    public void add(String name, JsonNode schema, boolean isStrict) {
        boolean isSchema = schema.isObject() || schema.isBoolean();
        arguments.put(name, (isStrict || !isSchema ? strict : lenient).arguments(schema));
        tools.addObject().put("name", name).put("strict", isStrict).set("parameters", schema);
    }

    public ToolCallFormat format() {
        return format;
    }

    public boolean required() {
        return required;
    }

    public boolean isEmpty() {
        return tools.isEmpty();
    }

    /** The rule of a reply, whose text without calls may have a format. */
    GrammarRule rule(Optional<ContentFormat> content) {
        return required
                ? format.calls(arguments, parallel)
                : content.map(text -> GrammarRule.choice(text.rule, format.markedCalls(arguments, parallel)))
                        .orElseGet(() -> format.textOrCalls(arguments, parallel));
    }

    long size() {
        return strict.size() + lenient.size();
    }

    ObjectNode toJson() {
        return tools.objectNode()
                .put("format", ReplyGrammar.spelling(format))
                .put("required", required)
                .put("parallel", parallel)
                .set("tools", tools);
    }

    /** Reads {@link #toJson}. */
    static CallableTools parse(JsonNode json) {
        var parsed = new CallableTools(
                ReplyGrammar.constant(ToolCallFormat.values(), json.path("format")),
                json.path("required").asBoolean(),
                json.path("parallel").asBoolean());
        ReplyGrammar.require(json.path("tools").size() <= MAX_TOOLS);
        for (JsonNode tool : json.path("tools")) {
            String name = tool.path("name").asText();
            ReplyGrammar.require(NAME.matcher(name).matches() && !parsed.arguments.containsKey(name));
            parsed.add(name, tool.path("parameters"), tool.path("strict").asBoolean());
        }
        ReplyGrammar.require(!parsed.isEmpty());
        return parsed;
    }
}
