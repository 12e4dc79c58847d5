package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.ReasoningMode;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.SamplingControls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A checked request for chat or text completions.
 *
 * @param samples the number of choices for each prompt
 * @param echo whether each choice begins with its prompt
 * @param generates false if only the echo is wanted; {@code settings} then has no meaningful token limit
 */
record CompletionRequest(
        List<CompletionModel.Prompt> prompts,
        int samples,
        GenerationSettings settings,
        boolean logprobs,
        boolean echo,
        boolean generates,
        Optional<ChatPrompt> chatPrompt,
        boolean stream,
        boolean streamUsage) {
    /** LangChain sends batches of 20 prompts. */
    private static final int MAX_CHOICES = 32;

    private static final int MAX_BIASES = 1_024;

    /** An answer is built in memory, and a prompt that is scored once is repeated in each of its choices. */
    private static final int MAX_ECHOED_LOGPROBS = 1 << 19;

    /** The parameters that differ between the two endpoints. */
    private record Task(
            List<CompletionModel.Prompt> prompts,
            int maxTokens,
            Optional<Integer> topLogprobs,
            boolean echo,
            Optional<ChatPrompt> chatPrompt) {}

    static CompletionRequest chat(RequestFields fields, CompletionModel model, boolean ignoreOptionalTools) {
        ChatPrompt chat = ChatPrompt.read(fields, model, ignoreOptionalTools);
        int top = fields.integer("top_logprobs", 0, GenerationSettings.MAX_TOP_LOGPROBS)
                .orElse(0);
        boolean logprobs = fields.flag("logprobs");
        if (!logprobs && top > 0) {
            throw ApiError.invalid("logprobs", "true when 'top_logprobs' is given");
        }
        int maxTokens = tokenLimit(
                fields, "max_completion_tokens", tokenLimit(fields, "max_tokens", model.defaultChatTokens()));
        return read(
                fields,
                model,
                new Task(
                        List.of(chat.prompt()),
                        maxTokens,
                        logprobs ? Optional.of(top) : Optional.empty(),
                        false,
                        Optional.of(chat)));
    }

    static CompletionRequest text(RequestFields fields, CompletionModel model) {
        Optional<ContentFormat> format = ResponseFormat.read(fields);
        JsonNode prompt = fields.required("prompt");
        List<JsonNode> prompts = prompt.path(0).isNumber() ? List.of(prompt) : fields.list("prompt", MAX_CHOICES);
        boolean echo = fields.flag("echo");
        return read(
                fields,
                model,
                new Task(
                        prompts.stream()
                                .map(each -> restrict(prompt(each, model), format))
                                .toList(),
                        fields.integer("max_tokens", echo ? 0 : 1, Integer.MAX_VALUE)
                                .orElseGet(model::defaultTextTokens),
                        fields.integer("logprobs", 0, GenerationSettings.MAX_TOP_LOGPROBS),
                        echo,
                        Optional.empty()));
    }

    private static CompletionModel.Prompt restrict(CompletionModel.Prompt prompt, Optional<ContentFormat> format) {
        return format.map(ReplyGrammar::of).map(prompt::restrictedTo).orElse(prompt);
    }

    private static int tokenLimit(RequestFields fields, String name, int otherwise) {
        return fields.integer(name, 1, Integer.MAX_VALUE).orElse(otherwise);
    }

    private static CompletionRequest read(RequestFields fields, CompletionModel model, Task task) {
        double temperature = fields.number("temperature", 0, 2).orElseGet(model::defaultTemperature);
        // A repeatable request keeps its text across releases, and earlier ones did not apply these defaults.
        boolean repeatable = temperature == 0 || fields.optional("seed").isPresent();
        int samples =
                fields.integer("n", 1, MAX_CHOICES / task.prompts().size()).orElse(1);
        var settings = new GenerationSettings(
                Math.max(1, task.maxTokens()),
                temperature,
                fields.number("top_p", 0, 1).orElseGet(model::defaultTopP),
                fields.int64("seed").orElseGet(() -> model.defaultSeed(samples)),
                fields.optional("stop").map(CompletionRequest::stopStrings).orElseGet(model::defaultStop),
                task.topLogprobs().orElse(0),
                new LogitAdjustments(
                        penalty(fields, "frequency_penalty"),
                        penalty(fields, "presence_penalty"),
                        fields.optional("logit_bias")
                                .map(CompletionRequest::biases)
                                .orElse(Map.of())),
                controls(fields, repeatable ? SamplingControls.NONE : model.defaultControls()));
        var request = new CompletionRequest(
                task.prompts(),
                samples,
                settings,
                task.topLogprobs().isPresent(),
                task.echo(),
                task.maxTokens() > 0,
                task.chatPrompt(),
                fields.flag("stream"),
                fields.optional("stream_options")
                        .map(options ->
                                RequestFields.nested(options, "stream_options").flag("include_usage"))
                        .orElse(false));
        fields.ignoreLabels();
        fields.ignore("parallel_tool_calls", "verbosity", "prompt_cache_retention", "prompt_cache_options");
        fields.ignoreIf(value -> value.toString().equals("[\"text\"]"), "modalities");
        fields.ignoreIf(value -> value.isContainerNode() && value.isEmpty(), "tools");
        fields.ignoreIf(value -> value.isBoolean() && !value.asBoolean(), "echo", "store");
        fields.ignoreIf(value -> value.asText().matches("none|auto"), "tool_choice");
        fields.ignoreIf(value -> value.asText().equals("1"), "best_of");
        fields.refuseUnread();
        if (request.echo && request.logprobs && request.echoedLogprobs() > MAX_ECHOED_LOGPROBS) {
            throw ApiError.invalid(
                    "logprobs",
                    "lower, or the prompts and 'n' fewer: an echo lists at most " + MAX_ECHOED_LOGPROBS
                            + " log probabilities");
        }
        return request;
    }

    /** Clients of vLLM turn top-k off with -1. */
    private static SamplingControls controls(RequestFields fields, SamplingControls defaults) {
        return new SamplingControls(
                Math.max(0, fields.integer("top_k", -1, Integer.MAX_VALUE).orElse(defaults.topK())),
                fields.number("min_p", 0, 1).orElse(defaults.minP()),
                fields.number("repetition_penalty", SamplingControls.MIN_PENALTY, SamplingControls.MAX_PENALTY)
                        .orElse(defaults.repetitionPenalty()));
    }

    private long echoedLogprobs() {
        long tokens = prompts.stream()
                .mapToLong(prompt -> prompt.echo(false, 0, () -> false).promptTokens())
                .sum();
        return tokens * samples * (1 + settings.topLogprobs());
    }

    private static double penalty(RequestFields fields, String name) {
        return fields.number(name, -LogitAdjustments.MAX_PENALTY, LogitAdjustments.MAX_PENALTY)
                .orElse(0.0);
    }

    private static Map<Integer, Double> biases(JsonNode biases) {
        if (!(biases.isObject() || (biases.isArray() && biases.isEmpty()))
                || biases.size() > MAX_BIASES
                || biases.propertyStream()
                        .anyMatch(bias -> !bias.getKey().matches("0|[1-9]\\d{0,8}")
                                || !bias.getValue().isNumber()
                                || Math.abs(bias.getValue().asDouble()) > LogitAdjustments.MAX_BIAS)) {
            throw ApiError.invalid(
                    "logit_bias",
                    "an object that maps at most " + MAX_BIASES + " token ids to numbers from -100 to 100");
        }
        return biases.propertyStream()
                .collect(Collectors.toMap(
                        bias -> Integer.valueOf(bias.getKey()),
                        bias -> bias.getValue().asDouble()));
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

    /** Each further sample of a prompt takes the next seed. */
    GenerationSettings settingsOf(int sample) {
        return settings.withSeed(settings.seed() + sample);
    }

    ReplyParser newParser() {
        return chatPrompt
                .map(ChatPrompt::newParser)
                .orElseGet(() -> new ReplyParser(ReasoningMode.NONE, ToolCallParser.withoutCalls()));
    }
}
