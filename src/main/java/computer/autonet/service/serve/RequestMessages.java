package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.grammar.CallableTools;
import computer.autonet.ml.grammar.ToolCallFormat;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.ToolChat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks a request's {@code messages}, and puts them into the form that the model's chat template reads. */
final class RequestMessages {
    static final int MAX_MESSAGES = 2_048;
    static final String REASONING = "reasoning_content";

    private final CompletionModel model;
    private final ArrayNode messages = JsonNodeFactory.instance.arrayNode();

    /** The ids that the template sees, by the ids of the calls so far. */
    private final Map<String, String> callIds = new HashMap<>();

    private RequestMessages(CompletionModel model) {
        this.model = model;
    }

    static CompletionModel.Prompt prompt(
            RequestFields fields, CompletionModel model, Optional<OfferedTools> tools, ObjectNode variables) {
        var chat = new RequestMessages(model);
        fields.list("messages", MAX_MESSAGES).forEach(chat::add);
        if (tools.isEmpty() && chat.callIds.isEmpty() && variables.isEmpty()) {
            return model.chat(chat.messages
                    .valueStream()
                    .map(message -> new ChatTurn(
                            message.get("role").asText(), message.get("content").asText()))
                    .toList());
        }
        return model.chat(new ToolChat(
                chat.messages.toString(),
                tools.map(offered -> offered.definitions().toString()).orElse("[]"),
                variables.toString()));
    }

    private void add(JsonNode given) {
        String path = "messages[" + messages.size() + "]";
        RequestFields fields = RequestFields.nested(given, path);
        String role = fields.required("role").asText();
        boolean result = role.equals("tool") && model.toolFormat().isPresent();
        if (!result && !role.matches("system|developer|user|assistant")) {
            throw ApiError.invalid(
                    path + ".role", "system, developer, user or assistant, or tool if the model has tools");
        }
        ObjectNode message = messages.addObject().put("role", role.equals("developer") ? "system" : role);
        boolean calls = role.equals("assistant")
                && !given.path("tool_calls").isEmpty()
                && model.toolFormat().isPresent();
        fields.ignore("content", "name", "annotations", "parsed");
        fields.ignoreIf(value -> calls || value.isEmpty(), "tool_calls");
        fields.ignoreIf(value -> result, "tool_call_id");
        if (role.equals("assistant")) {
            // Templates show earlier reasoning between the tool calls of one task. Some clients use the shorter name.
            Optional<String> reasoning = fields.text("reasoning");
            fields.text(REASONING).or(() -> reasoning).ifPresent(text -> message.put(REASONING, text));
        }
        fields.refuseUnread();
        message.put(
                "content",
                (calls || message.has(REASONING)) && fields.optional("content").isEmpty() ? "" : content(fields, path));
        if (calls) {
            List<JsonNode> list = fields.list("tool_calls", CallableTools.MAX_TOOLS);
            for (int i = 0; i < list.size(); i++) {
                addCall(message, list.get(i), path + ".tool_calls[" + i + "]");
            }
        }
        if (result) {
            String id = callIds.get(fields.required("tool_call_id").asText());
            if (id == null) {
                throw ApiError.invalid(path + ".tool_call_id", "the id of a call in an earlier message");
            }
            message.put("tool_call_id", id);
        }
    }

    private static String content(RequestFields fields, String path) {
        List<String> parts = new ArrayList<>();
        for (JsonNode part : fields.list("content", MAX_MESSAGES)) {
            JsonNode text = part.path("type").asText().equals("text") ? part.path("text") : part;
            if (!text.isTextual()) {
                throw ApiError.invalid(path + ".content", "a string or a list of text parts");
            }
            parts.add(text.asText());
        }
        return String.join("\n", parts);
    }

    /** Calls are numbered, so that the prompt does not depend on random ids, and any client's ids suit Mistral's templates. */
    private void addCall(ObjectNode message, JsonNode given, String path) {
        RequestFields call = RequestFields.nested(given, path);
        RequestFields function = RequestFields.nested(call.required("function"), path + ".function");
        String name = OfferedTools.name(function, path + ".function");
        String arguments = arguments(function, path + ".function");
        int number = callIds.size() + 1;
        String id = callIds.computeIfAbsent(call.required("id").asText(), unused -> ToolChat.callId(number));
        ToolCallFormat format = model.toolFormat().orElseThrow();
        if (format == ToolCallFormat.HERMES_IN_CONTENT) {
            message.put(
                    "content", ToolChat.withTaggedCall(message.get("content").asText(), name, arguments));
        } else {
            message.withArrayProperty("tool_calls")
                    .addObject()
                    .put("id", id)
                    .put("type", "function")
                    .putObject("function")
                    .put("name", name)
                    .put("arguments", arguments);
        }
    }

    /** The arguments of an earlier call. */
    static String arguments(RequestFields function, String path) {
        String arguments =
                function.text("arguments").filter(text -> !text.isBlank()).orElse("{}");
        try {
            RequestFields.parse(arguments.getBytes(UTF_8));
        } catch (ApiError e) {
            throw ApiError.invalid(path + ".arguments", "the text of a JSON object");
        }
        return arguments;
    }
}
