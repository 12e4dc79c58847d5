package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.table.CorpusChat;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.service.serve.BatchCompletions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes the bodies that the server's endpoints get for the inputs of a file. */
final class RequestBodies {
    private static final String MESSAGES = "messages";
    private static final String CONTENT = "content";

    private RequestBodies() {}

    /**
     * A batch line's body, with the job's system message. Batch lines also have some forms that the server refuses.
     *
     * @param dropped receives the names of the fields of messages that no model sees
     */
    static ObjectNode ofLine(BatchLines.Request line, Optional<String> system, Consumer<String> dropped) {
        ObjectNode body = line.body().deepCopy().put("store", false);
        switch (line.url()) {
            case BatchCompletions.CHAT -> {
                if (body.get(MESSAGES) instanceof ArrayNode messages) {
                    messages.forEach(message -> simplify(message, dropped));
                    addSystem(messages, system);
                }
            }
            case BatchCompletions.COMPLETIONS -> {
                if (body.hasNonNull("max_completion_tokens")) {
                    body.set("max_tokens", body.remove("max_completion_tokens"));
                }
                if (body.path("logprobs").isBoolean() && !body.get("logprobs").booleanValue()) {
                    body.remove("logprobs");
                }
            }
            default ->
                system.filter(text -> !body.hasNonNull("instructions") && !beginsWithSystem(body.path("input")))
                        .ifPresent(text -> body.put("instructions", text));
        }
        return body;
    }

    private static void simplify(JsonNode given, Consumer<String> dropped) {
        if (!(given instanceof ObjectNode message)) {
            return;
        }
        String known = "role|content|tool_calls"
                + switch (message.path("role").asText()) {
                    case "assistant" -> "|reasoning|reasoning_content";
                    case "tool" -> "|tool_call_id";
                    default -> "";
                };
        List<String> others = message.propertyStream()
                .filter(field ->
                        !field.getKey().matches(known) && !field.getValue().isNull())
                .map(Map.Entry::getKey)
                .toList();
        others.forEach(dropped);
        message.remove(others);
        JsonNode content = message.path(CONTENT);
        if (content.isArray() && content.isEmpty()) {
            message.put(CONTENT, "");
        }
        for (JsonNode part : content.isArray() ? content : List.of(content)) {
            if (part instanceof ObjectNode object && part.path("text").isTextual()) {
                object.put("type", "text");
            }
        }
    }

    /** Whether a body's prompt or last message is blank. */
    static boolean asksNothing(JsonNode body) {
        JsonNode messages = body.path(MESSAGES);
        return Stream.of(
                        body.path("prompt"),
                        body.path("input"),
                        messages.path(messages.size() - 1).path(CONTENT))
                .anyMatch(text -> text.isTextual() && text.asText().isBlank());
    }

    private static boolean beginsWithSystem(JsonNode messages) {
        return messages.path(0).path("role").asText().matches("system|developer");
    }

    private static void addSystem(ArrayNode messages, Optional<String> system) {
        if (!messages.isEmpty() && !beginsWithSystem(messages)) {
            system.ifPresent(
                    text -> messages.insertObject(0).put("role", "system").put(CONTENT, text));
        }
    }

    /** A record's chat with its calls, and with its tools if it {@code offersTools}. */
    static ObjectNode ofToolChat(CorpusChat chat, Optional<String> system, boolean offersTools) {
        ArrayNode messages = chat.messages(chat.size());
        for (JsonNode message : messages) {
            for (JsonNode call : message.path("tool_calls")) {
                ObjectNode function = call.withObjectProperty("function");
                function.put("arguments", function.path("arguments").toString());
            }
        }
        addSystem(messages, system);
        ObjectNode body = MarketJson.object().set(MESSAGES, messages);
        return offersTools ? body.set("tools", chat.tools()) : body;
    }

    /** Adds the choices or the schema. A choice is the next word of a plain prompt, so it gets a space unless the prompt has one. */
    static ObjectNode restrict(ObjectNode body, PromptSettings settings) {
        String prompt = body.path("prompt").asText(" ");
        String space = prompt.equals(prompt.stripTrailing()) ? " " : "";
        settings.choices()
                .forEach(choice -> body.withObjectProperty("structured_outputs")
                        .withArrayProperty("choice")
                        .add(space + choice));
        // A choice has no more tokens than bytes, and may need an end token. A lower limit reserves less of the budget.
        settings.choices().stream()
                .mapToInt(choice -> choice.getBytes(StandardCharsets.UTF_8).length + 2)
                .max()
                .ifPresent(longest -> body.put(
                        "max_tokens", Math.min(longest, settings.generation().maxTokens())));
        settings.schemaTree()
                .ifPresent(schema -> body.putObject("response_format")
                        .put("type", "json_schema")
                        .putObject("json_schema")
                        .set("schema", schema));
        return body;
    }
}
