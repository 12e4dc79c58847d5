package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A checked request for chat or text completions.
 *
 * @param samples the number of choices for each prompt
 */
record CompletionRequest(
        List<CompletionModel.Prompt> prompts,
        int samples,
        GenerationSettings settings,
        boolean logprobs,
        boolean stream,
        boolean streamUsage) {
    private static final int MAX_CHOICES = 16;
    private static final int MAX_MESSAGES = 2_048;

    /** OpenAI's default for text completions. */
    private static final int DEFAULT_TEXT_TOKENS = 16;

    static CompletionRequest chat(RequestFields fields, CompletionModel model) {
        List<ChatTurn> turns = new ArrayList<>();
        for (JsonNode message : fields.list("messages", MAX_MESSAGES)) {
            turns.add(turn(message, "messages[" + turns.size() + "]"));
        }
        Optional<Integer> top = fields.integer("top_logprobs", 0, GenerationSettings.MAX_TOP_LOGPROBS);
        boolean logprobs = fields.flag("logprobs");
        if (!logprobs && top.orElse(0) > 0) {
            throw ApiError.invalid("logprobs", "true when 'top_logprobs' is given");
        }
        int maxTokens = tokenLimit(
                fields, "max_completion_tokens", tokenLimit(fields, "max_tokens", model.defaultChatTokens()));
        return read(fields, List.of(model.chat(turns)), maxTokens, logprobs, top.orElse(0));
    }

    static CompletionRequest text(RequestFields fields, CompletionModel model) {
        JsonNode prompt = fields.required("prompt");
        List<JsonNode> prompts = prompt.path(0).isNumber() ? List.of(prompt) : fields.list("prompt", MAX_CHOICES);
        Optional<Integer> top = fields.integer("logprobs", 0, GenerationSettings.MAX_TOP_LOGPROBS);
        return read(
                fields,
                prompts.stream().map(each -> prompt(each, model)).toList(),
                tokenLimit(fields, "max_tokens", DEFAULT_TEXT_TOKENS),
                top.isPresent(),
                top.orElse(0));
    }

    private static int tokenLimit(RequestFields fields, String name, int otherwise) {
        return fields.integer(name, 1, Integer.MAX_VALUE).orElse(otherwise);
    }

    private static CompletionRequest read(
            RequestFields fields, List<CompletionModel.Prompt> prompts, int maxTokens, boolean logprobs, int top) {
        var settings = new GenerationSettings(
                maxTokens,
                fields.number("temperature", 0, 2).orElse(1.0),
                fields.number("top_p", 0, 1).orElse(1.0),
                fields.int64("seed").orElseGet(() -> ThreadLocalRandom.current().nextLong()),
                fields.optional("stop").map(CompletionRequest::stopStrings).orElse(List.of()),
                top);
        var request = new CompletionRequest(
                prompts,
                fields.integer("n", 1, MAX_CHOICES / prompts.size()).orElse(1),
                settings,
                logprobs,
                fields.flag("stream"),
                fields.optional("stream_options")
                        .map(options ->
                                RequestFields.nested(options, "stream_options").flag("include_usage"))
                        .orElse(false));
        fields.ignore(
                "user", "metadata", "safety_identifier", "prompt_cache_key", "service_tier", "parallel_tool_calls");
        fields.ignoreIf(value -> value.isNumber() && value.asDouble() == 0, "frequency_penalty", "presence_penalty");
        fields.ignoreIf(value -> value.isContainerNode() && value.isEmpty(), "logit_bias", "tools");
        fields.ignoreIf(value -> value.isBoolean() && !value.asBoolean(), "echo", "store");
        fields.ignoreIf(value -> value.asText().matches("none|auto"), "tool_choice");
        fields.ignoreIf(value -> value.asText().equals("1"), "best_of");
        fields.refuseUnread();
        return request;
    }

    private static List<String> stopStrings(JsonNode stop) {
        List<JsonNode> items = stop.isArray() ? stop.valueStream().toList() : List.of(stop);
        if (items.size() > GenerationSettings.MAX_STOP_STRINGS
                || items.stream()
                        .anyMatch(item -> !item.isTextual()
                                || item.asText().isEmpty()
                                || item.asText().length() > GenerationSettings.MAX_STOP_LENGTH)) {
            throw ApiError.invalid(
                    "stop",
                    "at most " + GenerationSettings.MAX_STOP_STRINGS + " strings of 1 to "
                            + GenerationSettings.MAX_STOP_LENGTH + " characters");
        }
        return items.stream().map(JsonNode::asText).toList();
    }

    private static CompletionModel.Prompt prompt(JsonNode prompt, CompletionModel model) {
        if (prompt.isTextual()) {
            return model.text(prompt.asText());
        }
        if (!prompt.isArray() || !prompt.valueStream().allMatch(JsonNode::isInt)) {
            throw ApiError.invalid("prompt", "text or token ids");
        }
        return model.tokens(prompt.valueStream().mapToInt(JsonNode::asInt).toArray());
    }

    private static ChatTurn turn(JsonNode message, String path) {
        RequestFields fields = RequestFields.nested(message, path);
        String role = fields.required("role").asText();
        if (!role.matches("system|developer|user|assistant")) {
            throw ApiError.invalid(path + ".role", "system, developer, user or assistant");
        }
        fields.ignore("content", "name", "annotations");
        fields.ignoreIf(JsonNode::isEmpty, "tool_calls");
        fields.refuseUnread();
        List<String> parts = new ArrayList<>();
        for (JsonNode part : fields.list("content", MAX_MESSAGES)) {
            JsonNode text = part.path("type").asText().equals("text") ? part.path("text") : part;
            if (!text.isTextual()) {
                throw ApiError.invalid(path + ".content", "a string or a list of text parts");
            }
            parts.add(text.asText());
        }
        return new ChatTurn(role.equals("developer") ? "system" : role, String.join("\n", parts));
    }

    /** Each further sample of a prompt takes the next seed. */
    GenerationSettings settingsOf(int sample) {
        return new GenerationSettings(
                settings.maxTokens(),
                settings.temperature(),
                settings.topP(),
                settings.seed() + sample,
                settings.stop(),
                settings.topLogprobs());
    }
}
