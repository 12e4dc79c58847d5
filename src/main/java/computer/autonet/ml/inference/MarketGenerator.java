package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.inference.GenerationJson.Call;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.SavedModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Answers requests for text. A unit is one token of the prompt or the completion. */
public final class MarketGenerator implements MarketModel {
    private static final int BYTES_PER_TOKEN = 16;

    /** Bounds the memory of a piece's grammars. Rows beyond this {@link ReplyGrammar#size} wait until the earlier ones have ended. */
    private static final long MAX_COMPILED_SIZE = 2_000_000;

    /** Errors that lie in a row. Any other is a limit of this machine or release, and declines the whole piece. */
    private static final Set<String> ROW_FAULTS =
            Set.of("INPUT_INVALID", "PROMPT_INVALID", "SETTINGS_INVALID", "CONTEXT_EXCEEDED");

    private final TextGenerator generator;

    /** Whether it answers the requests of LLAMA-21. */
    private final boolean extended;

    /** Whether every reply has its token ids (LLAMA-22). */
    private final boolean listsIds;

    private MarketGenerator(TextGenerator generator, boolean extended, boolean listsIds) {
        this.listsIds = listsIds;
        this.generator = generator;
        this.extended = extended;
    }

    static MarketModel open(SavedModel model, ModelLoader loader, BlobOrigin origin) {
        var plain = new SavedModel(
                GenerationJson.plain(model.manifest()), model.frozen(), model.preprocessing(), model.parameters());
        return new MarketGenerator(
                loader.generator(plain, origin),
                GenerationJson.isExtended(model.manifest()),
                MarketFunction.Model.travelsPacked(model.manifest()));
    }

    /** Answers plain and extended requests with a model that is open already. Closing the result closes that. */
    public static MarketModel of(TextGenerator generator) {
        return new MarketGenerator(generator, true, false);
    }

    /** Takes over an open language model, and answers as its {@link GenerationJson#extended} function does. */
    public static MarketModel extended(MarketModel model) {
        if (model instanceof SpotCheckedModel both) {
            return both.map(MarketGenerator::extended);
        }
        var plain = (MarketGenerator) model;
        return new MarketGenerator(plain.generator, true, plain.listsIds);
    }

    @Override
    public boolean batches() {
        return true;
    }

    @Override
    public MarketModel forBuyer(String buyer) {
        return new MarketGenerator(generator.withPrefixCache(buyer), extended, listsIds);
    }

    @Override
    public boolean checksInOnePass() {
        return listsIds;
    }

    @Override
    public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        return answer(request, maxUnits, Optional.empty(), cancelled);
    }

    @Override
    public Output recompute(Bytes request, int maxUnits, Bytes claimed, BooleanSupplier cancelled) {
        return answer(request, maxUnits, Optional.of(claimed), cancelled);
    }

    private Output answer(Bytes request, int maxUnits, Optional<Bytes> claimed, BooleanSupplier cancelled) {
        try {
            if (Pieces.isPiece(request)) {
                return answerPiece(Pieces.rows(request, Pieces.MAX_PROMPTS), maxUnits, claimed, cancelled);
            }
            Call call = expecting(GenerationJson.parse(request, generator, extended), claimed);
            Pieces.requireUnits(maxUnits(call), maxUnits);
            return Optional.ofNullable(
                            compute(new TreeMap<>(Map.of(0, call)), cancelled).get(0))
                    .orElseThrow(() -> MarketJson.invalid("the grammar is malformed", "see docs/spec/language.md"));
        } catch (GenerationException e) {
            if (e.reason() == GenerationException.Reason.CACHE_FULL) {
                // A limit of this machine, which says nothing about the request.
                throw e;
            }
            throw new InvalidRequestException(e.code(), e.problem(), e.remedy());
        }
    }

    /** FUNC-03: a row is a request of its own. An invalid one costs a unit. */
    private Output answerPiece(List<Bytes> rows, int maxUnits, Optional<Bytes> claimed, BooleanSupplier cancelled) {
        Optional<List<Pieces.Row>> claimedRows = claimed.map(answer -> Pieces.results(answer, rows.size())
                .orElseGet(() -> Collections.nCopies(rows.size(), Pieces.Row.of(Bytes.EMPTY))));
        SortedMap<Integer, Call> calls = new TreeMap<>();
        Map<Integer, String> errors = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            try {
                int row = i;
                calls.put(
                        i,
                        expecting(
                                checked(rows.get(i)),
                                claimedRows.map(all -> all.get(row).bytes())));
            } catch (GenerationException | InvalidRequestException e) {
                if (!ROW_FAULTS.contains(e.code())) {
                    throw e;
                }
                errors.put(i, e.code());
            }
        }
        Pieces.requireUnits(
                errors.size()
                        + calls.values().stream().mapToLong(this::maxUnits).sum(),
                maxUnits);
        Pieces.requireFits(
                calls.values().stream().mapToLong(this::reservedBytes).sum());
        Map<Integer, Output> outputs = compute(calls, cancelled);
        List<Pieces.Row> results = new ArrayList<>();
        int units = 0;
        for (int i = 0; i < rows.size(); i++) {
            Output output = outputs.get(i);
            results.add(
                    output == null
                            ? Pieces.Row.error(errors.getOrDefault(i, "INPUT_INVALID"))
                            : Pieces.Row.of(output.bytes()));
            units += output == null ? 1 : output.units();
        }
        return new Output(Pieces.answer(results), units);
    }

    /**
     * LLAMA-22: a generation that stops at a token other than the claimed one lists that token, and so never has the claimed bytes.
     * A reply that lists no tokens must be generated.
     */
    private Call expecting(Call call, Optional<Bytes> claimed) {
        return claimed.filter(reply -> call.listsTokens() || listsIds)
                .map(reply -> call.expecting(ClaimedTokens.read(reply, generator.contextLength())))
                .orElse(call);
    }

    private Call checked(Bytes row) {
        MarketJson.require(row.size() <= GenerationJson.MAX_BYTES, "the row is too long", "shorten it");
        Call call = GenerationJson.parse(row, generator, extended);
        if (call.scores()) {
            generator.checkScored(call.prompt());
        } else {
            generator.check(call.prompt(), call.settings());
        }
        return call;
    }

    private long maxUnits(Call call) {
        int searched = call.grammar().map(ReplyGrammar::maxSearchTokens).orElse(0);
        return Math.max(maxLength(call), call.prompt().length + (long) searched);
    }

    private long maxLength(Call call) {
        long reply = call.scores() ? 0 : call.settings().maxTokens();
        return Math.min(generator.contextLength(), call.prompt().length + reply);
    }

    /** Bounds the tokens and candidates that a piece holds in memory. */
    private long reservedBytes(Call call) {
        long tokens = call.scores() ? call.prompt().length : maxLength(call) - call.prompt().length;
        return tokens * (1 + call.settings().topLogprobs()) * BYTES_PER_TOKEN;
    }

    /** The outputs by row. A row whose grammar does not compile has none. */
    private Map<Integer, Output> compute(SortedMap<Integer, Call> calls, BooleanSupplier cancelled) {
        Map<Integer, Output> outputs = new HashMap<>();
        Iterator<Map.Entry<Integer, Call>> rest = calls.entrySet().iterator();
        while (rest.hasNext()) {
            computeNextBatch(rest, outputs, cancelled);
        }
        return outputs;
    }

    private void computeNextBatch(
            Iterator<Map.Entry<Integer, Call>> rest, Map<Integer, Output> outputs, BooleanSupplier cancelled) {
        List<Map.Entry<Integer, Call>> batch = new ArrayList<>();
        List<TextGenerator.Prompt> prompts = new ArrayList<>();
        // By their bytes, because the order of a schema's properties matters and JSON trees ignore it.
        Map<Bytes, Optional<ReplyGrammar>> compiled = new HashMap<>();
        long size = 0;
        while (rest.hasNext() && size < MAX_COMPILED_SIZE) {
            Map.Entry<Integer, Call> row = rest.next();
            Call call = row.getValue();
            if (call.scores()) {
                outputs.put(row.getKey(), score(call, cancelled));
                continue;
            }
            Optional<ReplyGrammar> grammar = Optional.empty();
            if (call.grammar().isPresent()) {
                requireTime(!cancelled.getAsBoolean());
                JsonNode json = call.grammar().get();
                int known = compiled.size();
                grammar = compiled.computeIfAbsent(MarketJson.write(json), unseen -> ReplyGrammar.parse(json));
                if (grammar.isEmpty()) {
                    continue;
                }
                size += compiled.size() > known ? grammar.get().size() : 0;
            }
            batch.add(row);
            prompts.add(new TextGenerator.Prompt(
                    call.prompt(), call.settings(), grammar.map(ReplyGrammar::toBoundedGrammar), call.expected()));
        }
        Iterator<GeneratedText> texts =
                generator.generateAll(prompts, cancelled).iterator();
        batch.forEach(row -> outputs.put(row.getKey(), generated(row.getValue(), texts.next())));
    }

    private Output score(Call call, BooleanSupplier cancelled) {
        List<GeneratedToken> tokens =
                generator.score(call.prompt(), call.settings().topLogprobs(), cancelled);
        requireTime(tokens.size() == call.prompt().length - 1);
        return output(call, new GeneratedText("", tokens, GeneratedText.Finish.LENGTH), 0);
    }

    private Output generated(Call call, GeneratedText result) {
        requireTime(result.finish() != GeneratedText.Finish.CANCELLED);
        return output(call, result, result.tokens().size());
    }

    private static void requireTime(boolean inTime) {
        if (!inTime) {
            throw new CancellationException("the generation took too long");
        }
    }

    private Output output(Call call, GeneratedText result, int completionTokens) {
        ObjectNode answer = MarketJson.object()
                .put("text", result.text())
                .put("finish", result.finish().name().toLowerCase(Locale.ROOT))
                .put("prompt_tokens", call.prompt().length)
                .put("completion_tokens", completionTokens);
        result.search()
                .ifPresent(search ->
                        answer.put("probability", search.probability()).put("search_tokens", search.tokens()));
        if (call.listsTokens()) {
            addTokens(result, answer.putArray("tokens"));
        } else if (listsIds) {
            result.tokens().stream().mapToInt(GeneratedToken::id).forEach(answer.putArray(ClaimedTokens.IDS)::add);
        }
        int computed = result.search().map(GeneratedText.Search::tokens).orElse(completionTokens);
        return new Output(MarketJson.write(answer), call.prompt().length + computed);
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
