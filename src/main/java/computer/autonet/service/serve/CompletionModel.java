package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A language model behind the completion endpoints. It throws a {@code GenerationException} for a prompt that it cannot answer. */
interface CompletionModel extends AutoCloseable {
    /**
     * A generated token, or one that could have been.
     *
     * @param text the text that became final with it
     */
    record Token(String text, Bytes bytes, double logprob, List<Token> top) {}

    /**
     * A finished generation.
     *
     * @param truncated whether it reached the token limit or the end of the context
     */
    record Result(String text, List<Token> tokens, boolean truncated, int promptTokens, int completionTokens) {}

    /** A prompt that is ready to be continued. */
    interface Prompt {
        /** Without {@code logprobs}, only the text of the tokens is meaningful. */
        Result generate(
                GenerationSettings settings, boolean logprobs, BooleanSupplier cancelled, Consumer<Token> listener);
    }

    boolean hasChatTemplate();

    /** The token limit of a chat request that sets none. */
    int defaultChatTokens();

    /** A view that generates only one of these texts. */
    default CompletionModel restrictedTo(List<String> texts) {
        throw new ApiError(
                400,
                "unsupported_parameter",
                "response_format",
                "'response_format' needs a model that runs on this server; leave it out");
    }

    Prompt chat(List<ChatTurn> turns);

    Prompt text(String text);

    Prompt tokens(int[] ids);

    @Override
    default void close() {}
}
