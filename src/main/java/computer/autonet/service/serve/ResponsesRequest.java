package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Translates a request to {@code /v1/responses} into the chat completion that answers it. */
final class ResponsesRequest {
    /** The parameters with the same name and meaning in both. */
    private static final List<String> SHARED = List.of(
            "temperature",
            "top_p",
            "top_k",
            "min_p",
            "repetition_penalty",
            "frequency_penalty",
            "presence_penalty",
            "seed",
            "stream",
            "parallel_tool_calls",
            ChatPrompt.VARIABLES);

    private ResponsesRequest() {}

    static RequestFields asChat(RequestFields fields, ResponsesInput.Items items) {
        if (fields.optional("conversation").isPresent()) {
            throw ApiError.unsupported(
                    "conversation", "use 'previous_response_id', or send all earlier items in 'input'");
        }
        ObjectNode chat = JsonNodeFactory.instance.objectNode();
        chat.set("messages", ResponsesInput.messages(fields, items));
        SHARED.forEach(name -> fields.optional(name).ifPresent(value -> chat.set(name, value)));
        fields.integer("max_output_tokens", 1, Integer.MAX_VALUE).ifPresent(limit -> chat.put("max_tokens", limit));
        fields.optional("tools").ifPresent(tools -> {
            if (!tools.isArray()) {
                throw ApiError.invalid("tools", "a list");
            }
            tools.forEach(tool -> chat.withArrayProperty("tools").add(nestedByType(tool)));
        });
        fields.optional("tool_choice").ifPresent(choice -> chat.set("tool_choice", nestedByType(choice)));
        fields.optional("text").map(text -> RequestFields.nested(text, "text")).ifPresent(text -> {
            text.optional("format").ifPresent(format -> chat.set(ResponseFormat.FIELD, nestedByType(format)));
            text.ignore("verbosity");
            text.refuseUnread();
        });
        fields.optional("reasoning")
                .map(given -> RequestFields.nested(given, "reasoning"))
                .ifPresent(reasoning -> {
                    reasoning.optional("effort").ifPresent(effort -> chat.set(ChatPrompt.EFFORT, effort));
                    reasoning.ignore("summary", "generate_summary");
                    reasoning.refuseUnread();
                });
        fields.ignoreLabels();
        fields.ignore("store", "stream_options", "prompt_cache_retention", "prompt_cache_options");
        fields.ignoreIf(
                value -> value.asText().matches("false|0|disabled"), "background", "top_logprobs", "truncation");
        // Stateless clients ask for this in order to send reasoning back, which they can do with its plain text.
        fields.ignoreIf(
                value -> value.isArray()
                        && value.valueStream().allMatch(item -> item.asText().equals("reasoning.encrypted_content")),
                "include");
        fields.refuseUnread();
        return RequestFields.of(chat);
    }

    /** Turns {@code {"type": T, ...}} into {@code {"type": T, T: {...}}}. No chat template shows a tool's output schema. */
    private static JsonNode nestedByType(JsonNode flat) {
        if (!(flat instanceof ObjectNode object)) {
            return flat;
        }
        String type = flat.path("type").asText();
        ObjectNode nested = object.objectNode().put("type", type);
        nested.putObject(type).<ObjectNode>setAll(object).remove(List.of("type", "output_schema"));
        return nested;
    }

    /** The name that the client knows for a parameter of the chat completion. */
    static String originalName(String parameter) {
        return parameter
                .replaceFirst("^messages(\\[.*)?$", "input")
                .replaceFirst("^(tools\\[\\d+]|tool_choice)\\.function", "$1")
                .replaceFirst("^response_format(\\.json_schema)?", "text.format")
                .replaceFirst("^reasoning_effort$", "reasoning.effort");
    }
}
