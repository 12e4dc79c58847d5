package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.grammar.CallableTools;
import computer.autonet.ml.grammar.SchemaException;
import computer.autonet.ml.grammar.ToolCallFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The tools that a chat's next message may call.
 *
 * @param definitions what the chat template shows
 * @param formatted whether the text of a message without calls has a format
 */
record OfferedTools(ArrayNode definitions, CallableTools callable, boolean formatted) {
    /** Empty if no tool can be called. With {@code ignoreOptional}, that includes a model without tools that need not call one. */
    static Optional<OfferedTools> read(
            RequestFields fields, CompletionModel model, boolean ignoreOptional, boolean formatted) {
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
                        "they need a model that has tools in its chat template; leave them out"
                                + (required ? "" : ", or start the server with --ignore-optional-tools")));
        List<JsonNode> tools = fields.list("tools", CallableTools.MAX_TOOLS);
        ArrayNode definitions = definitions(tools);
        var callable = new CallableTools(
                format,
                required,
                fields.optional("parallel_tool_calls").isEmpty() || fields.flag("parallel_tool_calls"));
        addCallable(callable, tools, definitions, named);
        return Optional.of(new OfferedTools(definitions, callable, formatted));
    }

    boolean required() {
        return callable.required();
    }

    /** The name in the object of a function or a call. */
    static String name(RequestFields function, String path) {
        JsonNode name = function.required("name");
        if (!name.isTextual() || !CallableTools.NAME.matcher(name.asText()).matches()) {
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

    private static void addCallable(
            CallableTools callable, List<JsonNode> tools, ArrayNode definitions, Optional<String> named) {
        for (int i = 0; i < definitions.size(); i++) {
            JsonNode function = definitions.get(i).get("function");
            String name = function.get("name").asText();
            try {
                if (named.orElse(name).equals(name)) {
                    callable.add(
                            name,
                            function.get("parameters"),
                            tools.get(i).at("/function/strict").asBoolean());
                }
            } catch (SchemaException e) {
                throw ApiError.schema("tools[" + i + "].function.parameters", e);
            }
        }
        if (callable.isEmpty()) {
            throw ApiError.invalid("tool_choice.function.name", "the name of one of the 'tools'");
        }
    }

    /** Within formatted content, a marker is only text. */
    ToolCallParser newParser() {
        ToolCallFormat format = callable.format();
        return formatted && !required()
                ? new ToolCallParser(Optional.empty(), Optional.of(format.marker()))
                : new ToolCallParser(Optional.of(format.marker()), format.unmarkedStart());
    }
}
