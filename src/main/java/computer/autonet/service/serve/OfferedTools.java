package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.grammar.GrammarRule;
import computer.autonet.ml.grammar.SchemaCompiler;
import computer.autonet.ml.grammar.SchemaException;
import computer.autonet.port.language.OutputGrammar;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The tools that a chat's next message may call.
 *
 * @param definitions what the chat template shows
 * @param arguments the rule of the arguments of each tool that may be called
 * @param content the rule of a message without calls, if {@code response_format} sets one
 */
record OfferedTools(
        ToolCallFormat format,
        ArrayNode definitions,
        Map<String, GrammarRule> arguments,
        boolean required,
        boolean parallel,
        Optional<GrammarRule> content) {
    static final int MAX_TOOLS = 128;

    private static final Pattern NAME = Pattern.compile("[\\w.:-]{1,128}");

    /** Empty if no tool can be called. With {@code ignoreOptional}, that includes a model without tools that need not call one. */
    static Optional<OfferedTools> read(
            RequestFields fields, CompletionModel model, boolean ignoreOptional, Optional<GrammarRule> content) {
        Optional<JsonNode> choice = fields.optional("tool_choice");
        Optional<String> named = choice.filter(
                        given -> given.path("type").asText().equals("function"))
                .map(given -> given.at("/function/name").asText());
        String mode =
                named.isPresent() ? "required" : choice.map(JsonNode::asText).orElse("auto");
        if (!mode.matches("auto|none|required")) {
            throw ApiError.invalid("tool_choice", "auto, none, required, or a function");
        }
        boolean required = mode.equals("required");
        if (fields.optional("tools")
                .filter(given -> !given.isContainerNode() || !given.isEmpty())
                .isEmpty()) {
            if (required) {
                throw ApiError.invalid("tool_choice", "auto or none when there are no 'tools'");
            }
            return Optional.empty();
        }
        if (mode.equals("none")
                || (ignoreOptional && !required && model.toolFormat().isEmpty())) {
            return Optional.empty();
        }
        ToolCallFormat format = model.toolFormat()
                .orElseThrow(() -> ApiError.unsupported(
                        "tools",
                        "they need a model that runs on this server and has tools in its chat template; leave them out"
                                + (required ? "" : ", or start the server with --ignore-optional-tools")));
        List<JsonNode> tools = fields.list("tools", MAX_TOOLS);
        ArrayNode definitions = definitions(tools);
        return Optional.of(new OfferedTools(
                format,
                definitions,
                arguments(tools, definitions, named),
                required,
                fields.optional("parallel_tool_calls").isEmpty() || fields.flag("parallel_tool_calls"),
                content));
    }

    /** The name in the object of a function or a call. It needs no escaping in JSON. */
    static String name(RequestFields function, String path) {
        JsonNode name = function.required("name");
        if (!name.isTextual() || !NAME.matcher(name.asText()).matches()) {
            throw ApiError.invalid(path + ".name", "1 to 128 letters, digits and _.:-");
        }
        return name.asText();
    }

    private static ArrayNode definitions(List<JsonNode> tools) {
        ArrayNode definitions = JsonNodeFactory.instance.arrayNode();
        Set<String> names = new HashSet<>();
        for (JsonNode tool : tools) {
            String path = "tools[" + definitions.size() + "]";
            RequestFields fields = RequestFields.nested(tool, path);
            if (!fields.required("type").asText().equals("function")) {
                throw ApiError.invalid(path + ".type", "function");
            }
            RequestFields function = RequestFields.nested(fields.required("function"), path + ".function");
            String name = name(function, path + ".function");
            if (!names.add(name)) {
                throw ApiError.invalid(path + ".function.name", "different from the other tools' names");
            }
            ObjectNode definition = definitions
                    .addObject()
                    .put("type", "function")
                    .putObject("function")
                    .put("name", name)
                    .put("description", function.text("description").orElse(""));
            definition.putObject("parameters").put("type", "object").putObject("properties");
            function.optional("parameters").ifPresent(schema -> definition.set("parameters", schema));
            function.flag("strict");
            function.refuseUnread();
        }
        return definitions;
    }

    private static Map<String, GrammarRule> arguments(
            List<JsonNode> tools, ArrayNode definitions, Optional<String> named) {
        var strict = new SchemaCompiler();
        var lenient = SchemaCompiler.lenient();
        Map<String, GrammarRule> arguments = new LinkedHashMap<>();
        for (int i = 0; i < definitions.size(); i++) {
            JsonNode function = definitions.get(i).get("function");
            String name = function.get("name").asText();
            JsonNode schema = function.get("parameters");
            // The strict compiler also refuses what is no schema at all.
            boolean isStrict =
                    tools.get(i).at("/function/strict").asBoolean() || !(schema.isObject() || schema.isBoolean());
            try {
                if (named.orElse(name).equals(name)) {
                    arguments.put(name, (isStrict ? strict : lenient).arguments(schema));
                }
            } catch (SchemaException e) {
                throw ApiError.schema("tools[" + i + "].function.parameters", e);
            }
        }
        if (arguments.isEmpty()) {
            throw ApiError.invalid("tool_choice.function.name", "the name of one of the 'tools'");
        }
        return arguments;
    }

    OutputGrammar grammar() {
        GrammarRule message = required
                ? format.calls(arguments, parallel)
                : content.map(json -> GrammarRule.choice(json, format.markedCalls(arguments, parallel)))
                        .orElseGet(() -> format.textOrCalls(arguments, parallel));
        return message.toGrammar(format.specialTokens());
    }

    /** Within formatted content, a marker is only text. */
    ToolCallParser newParser() {
        return content.isPresent() && !required
                ? new ToolCallParser(Optional.empty(), Optional.of(format.marker()))
                : new ToolCallParser(Optional.of(format.marker()), format.unmarkedStart());
    }
}
