package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the instructions and input items of the Responses API into chat messages. */
final class ResponsesInput {
    /** A conversation, whose first {@code earlier} items come from the previous response. */
    record Items(List<JsonNode> all, int earlier) {}

    private final ArrayNode messages = JsonNodeFactory.instance.arrayNode();
    private final Set<String> callIds = new HashSet<>();

    private ResponsesInput() {}

    static ArrayNode messages(RequestFields fields, Items items) {
        var input = new ResponsesInput();
        fields.text("instructions")
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> input.newMessage("system").put("content", text));
        for (int i = 0; i < items.all.size(); i++) {
            input.add(
                    items.all.get(i),
                    i < items.earlier ? "previous_response_id" : "input[" + (i - items.earlier) + "]");
        }
        return input.messages;
    }

    private void add(JsonNode given, String path) {
        RequestFields item = RequestFields.nested(given, path);
        switch (item.text("type").orElse("message")) {
            case "message" -> addMessage(item, path);
            case "reasoning" ->
                item.optional("content")
                        .map(content -> text(content, path + ".content"))
                        .filter(text -> !text.isEmpty())
                        .ifPresent(text -> newMessage("assistant").put(RequestMessages.REASONING, text));
            case "function_call" -> addCall(item, path);
            case "function_call_output" -> {
                String id = item.required("call_id").asText();
                if (!callIds.contains(id)) {
                    throw ApiError.invalid(path + ".call_id", "the id of an earlier function_call");
                }
                newMessage("tool")
                        .put("tool_call_id", id)
                        .put("content", text(item.required("output"), path + ".output"));
            }
            default ->
                throw ApiError.invalid(
                        path + ".type", "message, reasoning, function_call, function_call_output or item_reference");
        }
    }

    private void addMessage(RequestFields item, String path) {
        String role = item.required("role").asText();
        if (!role.matches("system|developer|user|assistant")) {
            throw ApiError.invalid(path + ".role", "system, developer, user or assistant");
        }
        boolean continues =
                role.equals("assistant") && last().path("content").asText().isEmpty();
        (continues ? assistantTurn() : newMessage(role))
                .put("content", text(item.required("content"), path + ".content"));
    }

    private void addCall(RequestFields item, String path) {
        String id = item.required("call_id").asText();
        callIds.add(id);
        assistantTurn()
                .withArrayProperty("tool_calls")
                .addObject()
                .put("id", id)
                .putObject("function")
                .put("name", OfferedTools.name(item, path))
                .put("arguments", RequestMessages.arguments(item, path));
    }

    /** The reasoning, text and calls of one turn are separate items, but one message. */
    private ObjectNode assistantTurn() {
        return last().path("role").asText().equals("assistant") ? (ObjectNode) last() : newMessage("assistant");
    }

    private JsonNode last() {
        return messages.path(messages.size() - 1);
    }

    private ObjectNode newMessage(String role) {
        return messages.addObject().put("role", role).put("content", "");
    }

    private static String text(JsonNode content, String path) {
        return (content.isArray() ? content.valueStream() : Stream.of(content))
                .map(part -> {
                    JsonNode text = part.path("type").asText().endsWith("text") ? part.path("text") : part;
                    if (!text.isTextual()) {
                        throw ApiError.invalid(path, "a string or a list of text parts");
                    }
                    return text.asText();
                })
                .collect(Collectors.joining("\n"));
    }
}
