package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of a batch job with the server's own endpoints. An endpoint runs twice: first to learn which generations it
 * needs, which become the job's rows, and later with their outputs. For one thread at a time.
 */
public final class BatchCompletions implements AutoCloseable {
    public static final String CHAT = ApiRoutes.CHAT;
    public static final String COMPLETIONS = ApiRoutes.COMPLETIONS;
    public static final String RESPONSES = ApiRoutes.RESPONSES;

    /** Tokens that a chat template may add to a request's bytes. */
    public static final int TEMPLATE_TOKENS = 256;

    private static final CompletionModel.Result UNKNOWN = new CompletionModel.Result("", List.of(), false, 0, 0);

    /**
     * The rows of one input.
     *
     * @param extended whether they need the function with extended requests
     * @param error the error that the input is known to get
     */
    public record Plan(List<BatchRow> rows, boolean extended, Optional<CodedException> error) {}

    private final BatchLineModel.Job job;
    private @Nullable ChatConventions conventions;

    /** It takes over the {@code tokenizer}. Without one, or without {@code mayExtend}, only plain prompts have rows. */
    public BatchCompletions(Optional<PromptTokenizer> tokenizer, boolean mayExtend) {
        job = new BatchLineModel.Job(tokenizer, () -> tokenizer.map(this::conventionsOf), mayExtend);
    }

    private ChatConventions conventionsOf(PromptTokenizer tokenizer) {
        if (conventions == null) {
            conventions = new ChatConventions(tokenizer);
        }
        return conventions;
    }

    /** Empty without a tokenizer. */
    public Optional<Boolean> hasChatTemplate() {
        return job.tokenizer().map(PromptTokenizer::hasChatTemplate);
    }

    public boolean showsTools() {
        return job.conventions().get().flatMap(ChatConventions::toolFormat).isPresent();
    }

    /** The row that continues a text, or else a chat, with nothing added to the settings. */
    public Plan plan(String text, List<ChatTurn> turns, GenerationSettings settings) {
        return plan(
                settings,
                0,
                false,
                model -> (turns.isEmpty() ? model.text(text) : model.chat(turns))
                        .generate(settings, false, () -> false, token -> {}));
    }

    /**
     * The rows of a request.
     *
     * @param defaults supply what the body omits
     * @param index of the input, from which its default seeds follow
     * @throws CodedException if the server would refuse the request
     */
    public Plan plan(String url, ObjectNode body, GenerationSettings defaults, long index) {
        return plan(defaults, index, url.equals(RESPONSES), model -> run(url, body, model, new LineSink(0)));
    }

    private Plan plan(GenerationSettings defaults, long index, boolean splitsText, Consumer<BatchLineModel> use) {
        List<BatchLineModel.Order> orders = new ArrayList<>();
        var model = new BatchLineModel(job, defaults, index, splitsText, order -> {
            orders.add(order);
            return UNKNOWN;
        });
        use.accept(model);
        Optional<CodedException> error = model.overlong().map(Function.identity());
        List<BatchRow> rows =
                orders.stream().map(order -> row(order, error.isPresent())).toList();
        if (rows.stream().anyMatch(row -> row.input().size() > GenerationJson.MAX_BYTES)) {
            throw error.orElseGet(() -> new UserError(
                    "TOO_LARGE",
                    "the prompt and its schemas have more than " + GenerationJson.MAX_BYTES + " bytes",
                    "shorten them"));
        }
        return new Plan(rows, orders.stream().anyMatch(order -> GenerationJson.isExtended(order.request())), error);
    }

    private BatchRow row(BatchLineModel.Order order, boolean failing) {
        BatchRow row = order.row();
        return failing && order.promptTokens().isEmpty()
                ? new BatchRow(row.input(), job.tokenizer().orElseThrow().contextLength(), 0, Bytes.EMPTY)
                : row;
    }

    /** The response to a planned request. Its ids follow from {@code line} and its time is 0, so every run gives the same bytes. */
    public ObjectNode answer(String url, ObjectNode body, GenerationSettings defaults, long line, List<Bytes> outputs) {
        Iterator<Bytes> rest = outputs.iterator();
        var sink = new LineSink(line);
        run(
                url,
                body,
                new BatchLineModel(job, defaults, 0, url.equals(RESPONSES), order -> result(order, rest.next())),
                sink);
        return sink.body.put("model", body.path("model").asText(""));
    }

    private static CompletionModel.Result result(BatchLineModel.Order order, Bytes output) {
        try {
            return order.result(output);
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    "ANSWER_INVALID",
                    "a provider's list of tokens is malformed",
                    "find the false answers by running the command again with --check 100%",
                    e);
        }
    }

    private static void run(String url, ObjectNode body, CompletionModel model, ResponseSink sink) {
        RequestFields fields = RequestFields.of(body);
        fields.ignore("model");
        try {
            if (fields.flag("stream")) {
                throw ApiError.unsupported("stream", "a file has whole answers, so leave it out");
            }
            if (url.equals(RESPONSES)) {
                ResponsesEndpoint.answer(ServedModel.of("", model), fields, new ResponseStore(0), sink);
            } else {
                CompletionEndpoint.answer(ServedModel.of("", model), url.equals(CHAT), fields, sink);
            }
        } catch (ApiError e) {
            throw coded(e, body);
        }
    }

    private static CodedException coded(ApiError error, JsonNode body) {
        if (error.getCause() instanceof GenerationException cause) {
            return cause;
        }
        boolean outOfRange = error.parameter()
                .filter(name -> name.matches("temperature|top_p|max_tokens|max_completion_tokens")
                        ? body.path(name).isNumber()
                        : name.equals("stop"))
                .isPresent();
        String message = String.valueOf(error.getMessage());
        return new UserError(
                outOfRange ? "SETTINGS_INVALID" : "INPUT_INVALID",
                message.contains("; ") ? message : message + "; correct it",
                error);
    }

    @Override
    public void close() {
        job.tokenizer().ifPresent(PromptTokenizer::close);
    }

    private static final class LineSink implements ResponseSink {
        private final long line;
        private final ObjectNode body = MarketJson.object();
        private int ids;

        LineSink(long line) {
            this.line = line;
        }

        @Override
        public boolean isDisconnected() {
            return false;
        }

        @Override
        public String newId(String prefix) {
            int part = ids++;
            return prefix + line + (part == 0 ? "" : "_" + part);
        }

        @Override
        public long epochSecond() {
            return 0;
        }

        @Override
        public void send(JsonNode answer) {
            body.setAll((ObjectNode) answer);
        }

        @Override
        public void sendEvent(JsonNode event) {
            throw new IllegalStateException("a batch line is not streamed");
        }

        @Override
        public void sendEvent(String type, ObjectNode event) {
            sendEvent(event);
        }

        @Override
        public void endEvents() {}
    }
}
