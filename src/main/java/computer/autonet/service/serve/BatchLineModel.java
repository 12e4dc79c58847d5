package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.grammar.ToolCallFormat;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.language.ToolChat;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The model behind one line of a batch job. It tokenizes here, and turns each generation into a market's request. */
sealed class BatchLineModel implements CompletionModel permits BoughtCompletionModel {
    /**
     * A request for the market.
     *
     * @param promptTokens empty if the prompt could not be tokenized here
     * @param replyTokens the most that it generates, or reads to compare its choices
     */
    record Order(ObjectNode request, OptionalInt promptTokens, int replyTokens) {
        private static final int BYTES_PER_TOKEN = 16;
        private static final int BYTES_PER_LISTED_TOKEN = 96;

        BatchRow row() {
            Bytes input = MarketJson.write(request);
            int reply = Math.min(replyTokens, ExampleSchema.MAX_TOKENS);
            // A token has at least one byte.
            int prompt = promptTokens.orElse(
                    input.size() + (request.has("messages") ? BatchCompletions.TEMPLATE_TOKENS : 0));
            int perToken = request.has("logprobs")
                    ? BYTES_PER_LISTED_TOKEN * (1 + request.get("logprobs").asInt())
                    : BYTES_PER_TOKEN;
            return new BatchRow(input, prompt + reply, perToken * (reply == 0 ? prompt : reply), Bytes.EMPTY);
        }

        /** Reads the answer of MARKET-12, or throws an IllegalArgumentException. */
        Result result(Bytes output) {
            JsonNode answer = MarketJson.read(output);
            String text = answer.required("text").asText();
            return new Result(
                    text,
                    request.has("logprobs")
                            ? parseTokens(answer.required("tokens"))
                            : List.of(new Token(text, Bytes.EMPTY, 0, List.of())),
                    GenerationJson.isCut(answer),
                    answer.required("prompt_tokens").asInt(),
                    answer.required("completion_tokens").asInt());
        }

        private static List<Token> parseTokens(JsonNode tokens) {
            return tokens.valueStream()
                    .map(token -> new Token(
                            token.path("text").asText(),
                            Bytes.of(Base64.getDecoder()
                                    .decode(token.required("bytes").asText())),
                            token.required("logprob").asDouble(),
                            parseTokens(token.path("top"))))
                    .toList();
        }
    }

    /**
     * What is the same for all lines of a job.
     *
     * @param tokenizer empty if only the members of a project may read it
     * @param conventions need the tokenizer
     * @param mayExtend whether the market can be one with extended requests
     */
    record Job(
            Optional<PromptTokenizer> tokenizer, Supplier<Optional<ChatConventions>> conventions, boolean mayExtend) {}

    private final Job job;
    private final GenerationSettings defaults;
    private final long index;
    private final boolean splitsText;
    private final Function<Order, Result> market;
    private Optional<GenerationException> overlong = Optional.empty();

    /**
     * @param index of the line among the job's inputs, from which its seeds follow
     * @param splitsText whether listeners need the text of each token
     */
    BatchLineModel(
            Job job, GenerationSettings defaults, long index, boolean splitsText, Function<Order, Result> market) {
        this.job = job;
        this.defaults = defaults;
        this.index = index;
        this.splitsText = splitsText;
        this.market = market;
    }

    /** The error of a prompt that was ordered although it exceeds the context. */
    Optional<GenerationException> overlong() {
        return overlong;
    }

    @Override
    public boolean hasChatTemplate() {
        return job.tokenizer.map(PromptTokenizer::hasChatTemplate).orElse(true);
    }

    @Override
    public int defaultChatTokens() {
        return defaults.maxTokens();
    }

    @Override
    public int defaultTextTokens() {
        return defaults.maxTokens();
    }

    @Override
    public long defaultSeed(int samples) {
        return defaults.seed() + index * samples;
    }

    @Override
    public List<String> defaultStop() {
        return defaults.stop();
    }

    @Override
    public double defaultTemperature() {
        return defaults.temperature();
    }

    @Override
    public double defaultTopP() {
        return defaults.topP();
    }

    @Override
    public Optional<ToolCallFormat> toolFormat() {
        return job.conventions.get().flatMap(ChatConventions::toolFormat);
    }

    @Override
    public boolean switchesReasoning() {
        return job.conventions.get().filter(ChatConventions::switchesReasoning).isPresent();
    }

    @Override
    public boolean hasSpecialReasoningTags() {
        return job.mayExtend
                && job.conventions.get().filter(ChatConventions::hasSpecialTags).isPresent();
    }

    @Override
    public Prompt chat(List<ChatTurn> turns) {
        return plain(GenerationJson.chat(turns), tokenizer -> tokenizer.encodeChat(turns));
    }

    @Override
    public Prompt text(String text) {
        return plain(GenerationJson.text(text), tokenizer -> tokenizer.encode(text));
    }

    @Override
    public Prompt chat(ToolChat chat) {
        return tokens(tokenizer().encodeChat(chat));
    }

    @Override
    public Prompt tokens(int[] ids) {
        tokenizer().check(ids, defaults);
        return new OrderedPrompt(GenerationJson.tokens(ids), Optional.of(ids), Optional.empty());
    }

    /** Release 0.5 sent overlong prompts too, and a job continues that release's journal only if it has the same rows. */
    private Prompt plain(ObjectNode prompt, Function<PromptTokenizer, int[]> encode) {
        Optional<int[]> ids = Optional.empty();
        try {
            Optional<int[]> encoded = job.tokenizer.map(encode);
            encoded.ifPresent(tokens -> tokenizer().check(tokens, defaults));
            ids = encoded;
        } catch (GenerationException e) {
            if (e.reason() != GenerationException.Reason.CONTEXT_EXCEEDED) {
                throw e;
            }
            noteOverlong(e);
        }
        return new OrderedPrompt(prompt, ids, Optional.empty());
    }

    void noteOverlong(GenerationException error) {
        overlong = Optional.of(error);
    }

    private PromptTokenizer tokenizer() {
        return job.tokenizer.orElseThrow(this::plainOnly);
    }

    RuntimeException plainOnly() {
        return new UserError(
                "INPUT_INVALID",
                "this market sells only plain text, without choices, schemas, tools, penalties or reasoning settings",
                "name the model with --model instead of --market");
    }

    private Result buy(ObjectNode request, Optional<int[]> ids, int replyTokens) {
        if (GenerationJson.isExtended(request)) {
            if (!job.mayExtend) {
                throw plainOnly();
            }
            if (overlong.isPresent()) {
                throw overlong.get();
            }
        }
        return market.apply(new Order(
                request,
                ids.stream().mapToInt(tokens -> tokens.length).findAny(),
                Math.max(replyTokens, GenerationJson.maxSearchTokens(request))));
    }

    private final class OrderedPrompt implements Prompt {
        private final ObjectNode prompt;
        private final Optional<int[]> ids;
        private final Optional<ReplyGrammar> grammar;

        OrderedPrompt(ObjectNode prompt, Optional<int[]> ids, Optional<ReplyGrammar> grammar) {
            this.prompt = prompt;
            this.ids = ids;
            this.grammar = grammar;
        }

        @Override
        public Result generate(
                GenerationSettings settings, boolean logprobs, BooleanSupplier cancelled, Consumer<Token> listener) {
            ids.ifPresent(tokens -> tokenizer().check(tokens, settings));
            int room = ids.map(tokens -> tokenizer().contextLength() - tokens.length)
                    .orElse(Integer.MAX_VALUE);
            Result result = buy(
                    GenerationJson.generation(prompt, settings, logprobs || splitsText, grammar),
                    ids,
                    Math.min(room, settings.maxTokens()));
            result.tokens().forEach(listener);
            return result;
        }

        @Override
        public Prompt restrictedTo(ReplyGrammar allowed) {
            return new OrderedPrompt(prompt, ids, Optional.of(allowed));
        }

        @Override
        public boolean opensReasoning() {
            return ids.filter(tokens -> job.conventions.get().orElseThrow().opensReasoning(tokens))
                    .isPresent();
        }

        @Override
        public Prompt withReasoningClosed() {
            return opensReasoning()
                    ? tokens(job.conventions.get().orElseThrow().closeReasoning(ids.orElseThrow()))
                    : this;
        }

        @Override
        public Echo echo(boolean logprobs, int top, BooleanSupplier cancelled) {
            int[] known = ids.orElseThrow(
                    () -> overlong.<RuntimeException>map(error -> error).orElseGet(BatchLineModel.this::plainOnly));
            List<Token> tokens = new ArrayList<>();
            if (logprobs) {
                tokens.add(new Token("", Bytes.of(tokenizer().tokenBytes(known[0])), Double.NaN, List.of()));
                tokens.addAll(buy(GenerationJson.scoring(prompt, top), ids, 0).tokens());
            }
            return new Echo(
                    prompt.has("prompt")
                            ? prompt.get("prompt").asText()
                            : tokenizer().decode(known),
                    tokens,
                    known.length);
        }
    }
}
