package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.training.ModelManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes and reads requests for text. Only a function with extended requests knows the {@link #EXTENDED_KEYS} (LLAMA-21). */
public final class GenerationJson {
    public static final int MAX_BYTES = 1 << 20;

    private static final String SETTING = "requests";
    private static final int DEFAULT_MAX_TOKENS = 128;
    private static final int MAX_BIASES = 1_024;

    private static final List<String> PLAIN_KEYS =
            List.of("prompt", "messages", "max_tokens", "temperature", "top_p", "seed", "stop", "logprobs");
    private static final List<String> EXTENDED_KEYS = List.of(
            "tokens",
            "score",
            "grammar",
            "frequency_penalty",
            "presence_penalty",
            "logit_bias",
            "top_k",
            "min_p",
            "repetition_penalty");

    /**
     * A checked request.
     *
     * @param scores whether it asks for the log probabilities of its prompt, instead of a continuation
     * @param grammar not yet compiled
     * @param expected the tokens of a reply that is being checked
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Call(
            int[] prompt,
            GenerationSettings settings,
            boolean listsTokens,
            boolean scores,
            Optional<JsonNode> grammar,
            Optional<int[]> expected) {
        Call expecting(int[] reply) {
            return new Call(prompt, settings, listsTokens, scores, grammar, Optional.of(reply));
        }
    }

    private GenerationJson() {}

    /** The manifest of the function that also answers extended requests. */
    public static ModelManifest extended(ModelManifest manifest) {
        return manifest.withSetting(SETTING, "3");
    }

    public static boolean isExtended(ModelManifest manifest) {
        return manifest.settings().containsKey(SETTING);
    }

    static ModelManifest plain(ModelManifest manifest) {
        return manifest.withoutSetting(SETTING);
    }

    /** Whether only the {@link #extended(ModelManifest)} function answers it. */
    public static boolean isExtended(JsonNode request) {
        return EXTENDED_KEYS.stream().anyMatch(request::has);
    }

    /** The part of a request that gives its prompt. */
    public static ObjectNode text(String prompt) {
        return MarketJson.object().put("prompt", prompt);
    }

    /** The same for a chat. */
    public static ObjectNode chat(List<ChatTurn> turns) {
        ObjectNode prompt = MarketJson.object();
        ArrayNode messages = prompt.putArray("messages");
        turns.forEach(turn -> messages.addObject().put("role", turn.role()).put("content", turn.content()));
        return prompt;
    }

    /** The same for a prompt that the buyer has tokenized. */
    public static ObjectNode tokens(int[] ids) {
        ObjectNode prompt = MarketJson.object();
        IntStream.of(ids).forEach(prompt.putArray("tokens")::add);
        return prompt;
    }

    /** Asks for a continuation. Journals identify a job by these bytes, so settings that change nothing are left out. */
    public static ObjectNode generation(
            ObjectNode prompt, GenerationSettings settings, boolean listsTokens, Optional<ReplyGrammar> grammar) {
        ObjectNode request = MarketJson.object()
                .put("max_tokens", settings.maxTokens())
                .put("temperature", settings.temperature())
                .put("top_p", settings.topP())
                .put("seed", settings.seed());
        settings.stop().forEach(stop -> request.withArrayProperty("stop").add(stop));
        if (listsTokens) {
            request.put("logprobs", settings.topLogprobs());
        }
        LogitAdjustments adjustments = settings.adjustments();
        putUnless(0, request, "frequency_penalty", adjustments.frequencyPenalty());
        putUnless(0, request, "presence_penalty", adjustments.presencePenalty());
        new TreeMap<>(adjustments.bias())
                .forEach((id, bias) -> request.withObjectProperty("logit_bias").put(id.toString(), bias));
        if (settings.controls().topK() != 0) {
            request.put("top_k", settings.controls().topK());
        }
        putUnless(0, request, "min_p", settings.controls().minP());
        putUnless(1, request, "repetition_penalty", settings.controls().repetitionPenalty());
        grammar.ifPresent(allowed -> request.set("grammar", allowed.toJson()));
        return request.setAll(prompt);
    }

    private static void putUnless(double neutral, ObjectNode request, String key, double value) {
        if (value != neutral) {
            request.put(key, value);
        }
    }

    /** Asks for the log probability of each of a prompt's tokens but the first, with {@code top} alternatives. */
    public static ObjectNode scoring(ObjectNode prompt, int top) {
        return MarketJson.object().put("score", true).put("logprobs", top).setAll(prompt);
    }

    /** The most tokens after the prompt that the search for a choice can charge; 0 without choices (LLAMA-23). */
    public static int maxSearchTokens(JsonNode request) {
        return ReplyGrammar.maxSearchTokens(request.path("grammar"));
    }

    /** Whether an answer has ended at a limit. */
    public static boolean isCut(JsonNode answer) {
        return answer.required("finish").asText().matches("length|grammar_limit");
    }

    /** Throws for a request that has no answer, except for the prompt's length and tokens, and for its grammar. */
    static Call parse(Bytes json, PromptTokenizer model, boolean extended) {
        JsonNode request = MarketJson.requireObject(
                MarketJson.read(json),
                "the request",
                Stream.concat(PLAIN_KEYS.stream(), extended ? EXTENDED_KEYS.stream() : Stream.empty())
                        .toArray(String[]::new));
        GenerationSettings settings = settings(request);
        boolean scores = request.has("score");
        MarketJson.require(
                !scores || (request.get("score").booleanValue() && !request.has("grammar")),
                "score is not true, or stands beside a grammar",
                "leave it out");
        return new Call(
                prompt(request, model),
                settings,
                scores || request.has("logprobs"),
                scores,
                Optional.ofNullable(request.get("grammar")),
                Optional.empty());
    }

    private static int[] prompt(JsonNode request, PromptTokenizer model) {
        MarketJson.require(
                Stream.of("prompt", "messages", "tokens").filter(request::has).count() == 1,
                "the request needs one prompt",
                "give either prompt or messages");
        if (request.has("prompt")) {
            return model.encode(MarketJson.text(request.get("prompt"), "prompt"));
        }
        if (request.has("tokens")) {
            List<JsonNode> ids = MarketJson.items(request.get("tokens"), "tokens", 0, MAX_BYTES);
            MarketJson.require(ids.stream().allMatch(JsonNode::isInt), "a token is not an integer", "give its id");
            return ids.stream().mapToInt(JsonNode::intValue).toArray();
        }
        return model.encodeChat(MarketJson.items(request.get("messages"), "messages", 1, model.contextLength()).stream()
                .map(turn -> MarketJson.requireObject(turn, "a message", "role", "content"))
                .map(turn -> new ChatTurn(
                        MarketJson.text(turn.path("role"), "role"), MarketJson.text(turn.path("content"), "content")))
                .toList());
    }

    private static GenerationSettings settings(JsonNode request) {
        return new GenerationSettings(
                number(request, "max_tokens", JsonNode::isInt).asInt(DEFAULT_MAX_TOKENS),
                decimal(request, "temperature", 0),
                decimal(request, "top_p", 1),
                number(request, "seed", value -> value.isInt() || value.isLong())
                        .asLong(0),
                MarketJson.items(request.path("stop"), "stop", 0, GenerationSettings.MAX_STOP_STRINGS).stream()
                        .map(stop -> MarketJson.text(stop, "stop"))
                        .toList(),
                number(request, "logprobs", JsonNode::isInt).asInt(0),
                new LogitAdjustments(
                        decimal(request, "frequency_penalty", 0),
                        decimal(request, "presence_penalty", 0),
                        biases(request.path("logit_bias"))),
                new SamplingControls(
                        number(request, "top_k", JsonNode::isInt).asInt(0),
                        decimal(request, "min_p", 0),
                        decimal(request, "repetition_penalty", 1)));
    }

    private static Map<Integer, Double> biases(JsonNode given) {
        String remedy = "map at most " + MAX_BIASES + " token ids to numbers";
        MarketJson.require(
                given.isMissingNode() || (given.isObject() && given.size() <= MAX_BIASES),
                "logit_bias is not a small object",
                remedy);
        Map<Integer, Double> biases = new HashMap<>();
        given.forEachEntry((id, bias) -> {
            MarketJson.require(id.matches("0|[1-9]\\d{0,8}") && bias.isNumber(), "a logit bias is malformed", remedy);
            biases.put(Integer.valueOf(id), bias.asDouble());
        });
        return biases;
    }

    private static double decimal(JsonNode request, String key, double otherwise) {
        return number(request, key, JsonNode::isNumber).asDouble(otherwise);
    }

    private static JsonNode number(JsonNode request, String key, Predicate<JsonNode> valid) {
        MarketJson.require(
                !request.has(key) || valid.test(request.get(key)),
                key + " is not a number of the right type",
                "see docs/inference/market.md");
        return request.path(key);
    }
}
