package computer.autonet.service.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the lines of an OpenAI batch file into rows. A setting that a line omits comes from {@code defaults}. */
record OpenAiRequests(boolean generates, PromptSettings defaults, CustomIds ids) {
    static final String CHAT = "/v1/chat/completions";
    static final String COMPLETIONS = "/v1/completions";
    static final String EMBEDDINGS = "/v1/embeddings";

    private static final int MAX_TEXTS = 2_048;
    private static final int MAX_CHOICES = 32;
    private static final Set<String> LABELS = Set.of(
            "model",
            "user",
            "metadata",
            "store",
            "service_tier",
            "prompt_cache_key",
            "safety_identifier",
            "parallel_tool_calls");
    private static final Set<String> SAMPLING =
            Set.of("max_tokens", "max_completion_tokens", "temperature", "top_p", "seed", "stop", "n");

    /** Unsupported parameters, and the JSON with which each changes nothing. */
    private static final Map<String, String> NEUTRAL = Map.of(
            "frequency_penalty",
            "0(\\.0)?",
            "presence_penalty",
            "0(\\.0)?",
            "stream",
            "false",
            "logprobs",
            "false",
            "echo",
            "false",
            "best_of",
            "1",
            "tools",
            "\\[]",
            "logit_bias",
            "\\{}",
            "response_format",
            "\\{\"type\":\"text\"}");

    /** The first lines may be the bad ones. */
    static boolean areIn(DataFile file) {
        return TextLines.first(file, 10).stream()
                .map(line -> MarketJson.read(Bytes.of(line.getBytes(UTF_8))))
                .anyMatch(line -> line.has("custom_id") && line.has("body"));
    }

    /** What the response repeats or depends on. */
    static Map<String, String> echoed(JsonNode line) {
        return Map.of(
                "custom_id", line.path("custom_id").asText(""),
                "url", line.path("url").asText(""),
                "model", line.at("/body/model").asText(""),
                "encoding_format", line.at("/body/encoding_format").asText(""));
    }

    /** {@code index} is the line's position among the inputs. */
    List<BatchRow> rows(JsonNode line, long number, long index) {
        require(
                line.path("custom_id").isTextual() && line.path("body").isObject(),
                "it is not a JSON object with a custom_id and a body",
                "give one request on each line");
        ids.add(line.get("custom_id").asText(), number);
        require(line.path("method").asText("POST").equals("POST"), "the method is not POST", "give POST");
        List<String> urls = generates ? List.of(CHAT, COMPLETIONS) : List.of(EMBEDDINGS);
        String url = line.path("url").asText();
        require(
                urls.contains(url),
                "this model does not answer the url " + Cells.quote(url),
                "give " + String.join(" or ", urls));
        return generates ? completions(line.get("body"), url.equals(CHAT), index) : embeddings(line.get("body"));
    }

    private static List<BatchRow> embeddings(JsonNode body) {
        requireKnown(body, "input", Set.of("encoding_format"));
        require(
                body.path("encoding_format").asText("float").matches("float|base64"),
                "encoding_format is unknown",
                "give float or base64");
        List<String> texts = texts(body, "input");
        require(
                !texts.isEmpty() && texts.size() <= MAX_TEXTS,
                "input has " + texts.size() + " texts",
                "give 1 to " + MAX_TEXTS);
        return texts.stream().map(TextTask::embeddingRow).toList();
    }

    private List<BatchRow> completions(JsonNode body, boolean chat, long index) {
        requireKnown(body, chat ? "messages" : "prompt", SAMPLING);
        GenerationSettings usual = defaults.generation();
        int choices = number(body, "n", JsonNode::isInt).asInt(1);
        var settings = new PromptSettings(
                false,
                defaults.system(),
                new GenerationSettings(
                        number(body, "max_completion_tokens", JsonNode::isInt)
                                .asInt(number(body, "max_tokens", JsonNode::isInt)
                                        .asInt(usual.maxTokens())),
                        number(body, "temperature", JsonNode::isNumber).asDouble(usual.temperature()),
                        number(body, "top_p", JsonNode::isNumber).asDouble(usual.topP()),
                        number(body, "seed", value -> value.isInt() || value.isLong())
                                .asLong(usual.seed() + index * choices),
                        body.hasNonNull("stop") ? texts(body, "stop") : usual.stop(),
                        0));
        List<ChatTurn> turns =
                body.path("messages").valueStream().map(OpenAiRequests::turn).toList();
        List<String> prompts = chat ? List.of("") : texts(body, "prompt");
        require(
                !prompts.isEmpty() && choices >= 1 && choices <= MAX_CHOICES / prompts.size(),
                "the number of prompts or n is out of range",
                "ask for 1 to " + MAX_CHOICES + " choices");
        return prompts.stream()
                .flatMap(prompt -> IntStream.range(0, choices).mapToObj(i -> settings.row(prompt, turns, i)))
                .toList();
    }

    private static ChatTurn turn(JsonNode message) {
        String role = message.path("role").asText();
        require(
                role.matches("system|developer|user|assistant")
                        && message.path("tool_calls").isEmpty(),
                "a message has tools or an unknown role",
                "give system, developer, user or assistant messages");
        List<JsonNode> parts = items(message.path("content"))
                .map(part -> part.isObject() ? part.path("text") : part)
                .toList();
        require(
                parts.stream().allMatch(JsonNode::isTextual),
                "a message's content is not text",
                "give a string or a list of text parts");
        return new ChatTurn(
                role.equals("developer") ? "system" : role,
                parts.stream().map(JsonNode::asText).collect(Collectors.joining("\n")));
    }

    private static List<String> texts(JsonNode body, String key) {
        require(
                items(body.path(key)).allMatch(JsonNode::isTextual),
                key + " is not text",
                "give a string or a list of strings");
        return items(body.path(key)).map(JsonNode::asText).toList();
    }

    private static Stream<JsonNode> items(JsonNode value) {
        return value.isArray() ? value.valueStream() : Stream.of(value);
    }

    private static JsonNode number(JsonNode body, String key, Predicate<JsonNode> valid) {
        require(
                !body.hasNonNull(key) || valid.test(body.get(key)),
                key + " is not a number of the right type",
                "correct it");
        return body.path(key);
    }

    private static void requireKnown(JsonNode body, String input, Set<String> settings) {
        body.forEachEntry((key, value) -> {
            boolean known = key.equals(input) || settings.contains(key) || LABELS.contains(key);
            if (!known && !value.isNull()) {
                require(
                        value.toString().matches(NEUTRAL.getOrDefault(key, "")),
                        "the parameter " + Cells.quote(key) + " is not supported",
                        "leave it out");
            }
        });
    }

    private static void require(boolean condition, String problem, String remedy) {
        if (!condition) {
            throw new UserError("INPUT_INVALID", problem, remedy);
        }
    }
}
