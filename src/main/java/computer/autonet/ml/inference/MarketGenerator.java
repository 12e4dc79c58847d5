package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Answers requests for text. A unit is one token of the prompt or the completion. */
record MarketGenerator(TextGenerator generator) implements MarketModel {
    private static final int DEFAULT_MAX_TOKENS = 128;
    private static final int MAX_ROW_BYTES = 1 << 20;
    private static final int BYTES_PER_TOKEN = 16;

    /** Errors that lie in a row. Any other is a limit of this machine or release, and declines the whole piece. */
    private static final Set<String> ROW_FAULTS =
            Set.of("INPUT_INVALID", "PROMPT_INVALID", "SETTINGS_INVALID", "CONTEXT_EXCEEDED");

    private record Call(TextGenerator.Prompt prompt, boolean listsTokens) {}

    @Override
    public boolean batches() {
        return true;
    }

    @Override
    public MarketModel forBuyer(String buyer) {
        return new MarketGenerator(generator.withPrefixCache(buyer));
    }

    @Override
    public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        try {
            if (Pieces.isPiece(request)) {
                return answerPiece(Pieces.rows(request, Pieces.MAX_PROMPTS), maxUnits, cancelled);
            }
            Call call = parse(request);
            Pieces.requireUnits(maxUnits(call), maxUnits);
            return generate(List.of(call), cancelled).next();
        } catch (GenerationException e) {
            if (e.reason() == GenerationException.Reason.CACHE_FULL) {
                // A limit of this machine, which says nothing about the request.
                throw e;
            }
            throw new InvalidRequestException(e.code(), e.problem(), e.remedy());
        }
    }

    /** FUNC-03: a row is a request of its own. An invalid one costs a unit. */
    private Output answerPiece(List<Bytes> rows, int maxUnits, BooleanSupplier cancelled) {
        List<Call> calls = new ArrayList<>();
        Map<Integer, String> errors = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            try {
                MarketJson.require(rows.get(i).size() <= MAX_ROW_BYTES, "the row is too long", "shorten it");
                Call call = parse(rows.get(i));
                generator.check(call.prompt());
                calls.add(call);
            } catch (GenerationException | InvalidRequestException e) {
                if (!ROW_FAULTS.contains(e.code())) {
                    throw e;
                }
                errors.put(i, e.code());
            }
        }
        Pieces.requireUnits(
                errors.size() + calls.stream().mapToLong(this::maxUnits).sum(), maxUnits);
        Pieces.requireFits(calls.stream().mapToLong(this::reservedBytes).sum());
        Iterator<Output> outputs = generate(calls, cancelled);
        List<Pieces.Row> results = new ArrayList<>();
        int units = errors.size();
        for (int i = 0; i < rows.size(); i++) {
            if (errors.containsKey(i)) {
                results.add(Pieces.Row.error(errors.get(i)));
            } else {
                Output output = outputs.next();
                results.add(Pieces.Row.of(output.bytes()));
                units += output.units();
            }
        }
        return new Output(Pieces.answer(results), units);
    }

    private Call parse(Bytes json) {
        JsonNode request = MarketJson.requireObject(
                MarketJson.read(json),
                "the request",
                "prompt",
                "messages",
                "max_tokens",
                "temperature",
                "top_p",
                "seed",
                "stop",
                "logprobs");
        GenerationSettings settings = settings(request);
        return new Call(new TextGenerator.Prompt(prompt(request), settings), request.has("logprobs"));
    }

    private long maxUnits(Call call) {
        return Math.min(
                generator.contextLength(),
                (long) call.prompt().tokens().length + call.prompt().settings().maxTokens());
    }

    /** Bounds the tokens and candidates that a piece holds in memory. */
    private long reservedBytes(Call call) {
        return (maxUnits(call) - call.prompt().tokens().length)
                * (1 + call.prompt().settings().topLogprobs())
                * BYTES_PER_TOKEN;
    }

    private Iterator<Output> generate(List<Call> calls, BooleanSupplier cancelled) {
        List<GeneratedText> texts =
                generator.generateAll(calls.stream().map(Call::prompt).toList(), cancelled);
        return IntStream.range(0, calls.size())
                .mapToObj(i -> output(calls.get(i), texts.get(i)))
                .iterator();
    }

    private Output output(Call call, GeneratedText result) {
        if (result.finish() == GeneratedText.Finish.CANCELLED) {
            throw new CancellationException("the generation took too long");
        }
        int promptTokens = call.prompt().tokens().length;
        ObjectNode answer = MarketJson.object()
                .put("text", result.text())
                .put("finish", result.finish().name().toLowerCase(Locale.ROOT))
                .put("prompt_tokens", promptTokens)
                .put("completion_tokens", result.tokens().size());
        if (call.listsTokens()) {
            addTokens(result, answer.putArray("tokens"));
        }
        return new Output(
                MarketJson.write(answer), promptTokens + result.tokens().size());
    }

    private int[] prompt(JsonNode request) {
        MarketJson.require(
                request.has("prompt") != request.has("messages"),
                "the request needs one prompt",
                "give either prompt or messages");
        if (request.has("prompt")) {
            return generator.encode(MarketJson.text(request.get("prompt"), "prompt"));
        }
        return generator.encodeChat(
                MarketJson.items(request.get("messages"), "messages", 1, generator.contextLength()).stream()
                        .map(turn -> MarketJson.requireObject(turn, "a message", "role", "content"))
                        .map(turn -> new ChatTurn(
                                MarketJson.text(turn.path("role"), "role"),
                                MarketJson.text(turn.path("content"), "content")))
                        .toList());
    }

    private static GenerationSettings settings(JsonNode request) {
        return new GenerationSettings(
                number(request, "max_tokens", JsonNode::isInt).asInt(DEFAULT_MAX_TOKENS),
                number(request, "temperature", JsonNode::isNumber).asDouble(0),
                number(request, "top_p", JsonNode::isNumber).asDouble(1),
                number(request, "seed", value -> value.isInt() || value.isLong())
                        .asLong(0),
                MarketJson.items(request.path("stop"), "stop", 0, GenerationSettings.MAX_STOP_STRINGS).stream()
                        .map(stop -> MarketJson.text(stop, "stop"))
                        .toList(),
                number(request, "logprobs", JsonNode::isInt).asInt(0));
    }

    private static JsonNode number(JsonNode request, String key, Predicate<JsonNode> valid) {
        MarketJson.require(
                !request.has(key) || valid.test(request.get(key)),
                key + " is not a number of the right type",
                "see docs/market.md");
        return request.path(key);
    }

    private void addTokens(GeneratedText result, ArrayNode tokens) {
        for (GeneratedToken token : result.tokens()) {
            ArrayNode top = addToken(tokens, token.id(), token.logprob())
                    .put("text", token.text())
                    .putArray("top");
            token.top().forEach(candidate -> addToken(top, candidate.id(), candidate.logprob()));
        }
    }

    private ObjectNode addToken(ArrayNode list, int id, double logprob) {
        return list.addObject()
                .put("id", id)
                .put("bytes", generator.tokenBytes(id))
                .put("logprob", logprob);
    }

    @Override
    public void close() {
        generator.close();
    }
}
