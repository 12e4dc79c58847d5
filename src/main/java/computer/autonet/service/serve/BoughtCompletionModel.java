package computer.autonet.service.serve;

import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.protocol.process.Job;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** Buys the generations of one request, with a local server's defaults. A stream begins when its text is complete. */
final class BoughtCompletionModel extends BatchLineModel {
    /**
     * A row reserves its whole token limit. So a reply that may fill the context is first bought with this limit, and again only if
     * it reaches it.
     */
    static final int FIRST_TOKENS = 1_024;

    private final PromptTokenizer tokenizer;
    private final boolean extended;

    BoughtCompletionModel(Job job, RowSeller seller, BuyingRequest request) {
        super(
                job,
                defaults(job.tokenizer().orElseThrow()),
                0,
                request.splitsText(),
                order -> buy(order, seller, request));
        tokenizer = job.tokenizer().orElseThrow();
        extended = job.mayExtend();
    }

    private static GenerationSettings defaults(PromptTokenizer tokenizer) {
        return new GenerationSettings(
                tokenizer.contextLength(),
                tokenizer.defaultTemperature(),
                tokenizer.defaultTopP(),
                ThreadLocalRandom.current().nextLong(),
                List.of(),
                0);
    }

    private static Result buy(Order order, RowSeller seller, BuyingRequest request) {
        Function<Order, RowSeller.Sold> purchase =
                each -> request.buy(cancelled -> seller.generate(each.row(), cancelled));
        boolean limited =
                order.replyTokens() > 2 * FIRST_TOKENS && GenerationJson.maxSearchTokens(order.request()) == 0;
        RowSeller.Sold sold = purchase.apply(
                limited
                        ? new Order(
                                order.request().deepCopy().put("max_tokens", FIRST_TOKENS),
                                order.promptTokens(),
                                FIRST_TOKENS)
                        : order);
        Result first = read(order, sold);
        if (limited && first.truncated() && first.completionTokens() >= FIRST_TOKENS) {
            sold = purchase.apply(order);
        }
        request.use(sold);
        return read(order, sold);
    }

    private static Result read(Order order, RowSeller.Sold sold) {
        try {
            return order.result(sold.outputs().get(0));
        } catch (IllegalArgumentException e) {
            throw ApiError.bought("ANSWER_INVALID", "a provider's list of tokens is malformed", "ask again");
        }
    }

    @Override
    public int defaultTextTokens() {
        return DEFAULT_TEXT_TOKENS;
    }

    @Override
    public SamplingControls defaultControls() {
        return extended ? tokenizer.defaultControls() : SamplingControls.NONE;
    }

    @Override
    void noteOverlong(GenerationException error) {
        throw error;
    }

    @Override
    RuntimeException plainOnly() {
        return new ApiError(
                400,
                "unsupported_parameter",
                null,
                "this market sells only plain text, without token ids, schemas, tools, penalties or reasoning settings;"
                        + " leave them out, or start the server with the model instead of --market");
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
