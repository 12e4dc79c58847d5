package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.grammar.ToolCallFormat;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.ToolChat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A language model behind the completion endpoints. It throws a {@code GenerationException} for a prompt that it cannot answer. */
interface CompletionModel extends AutoCloseable {
    int DEFAULT_TEXT_TOKENS = 16;

    /**
     * A generated token, or one that could have been.
     *
     * @param text the text that became final with it
     * @param logprob NaN for the first token of a prompt
     */
    record Token(String text, Bytes bytes, double logprob, List<Token> top) {}

    /**
     * A finished generation.
     *
     * @param truncated whether it reached the token limit or the end of the context
     */
    record Result(String text, List<Token> tokens, boolean truncated, int promptTokens, int completionTokens) {}

    /** The text of a prompt, and its tokens if their log probabilities were asked for. */
    record Echo(String text, List<Token> tokens, int promptTokens) {}

    /** A prompt that is ready to be continued. */
    interface Prompt {
        /** Without {@code logprobs}, only the text of the tokens is meaningful. */
        Result generate(
                GenerationSettings settings, boolean logprobs, BooleanSupplier cancelled, Consumer<Token> listener);

        /** A view that generates only texts of this grammar. */
        Prompt restrictedTo(ReplyGrammar grammar);

        /** Whether the prompt ends with the tag that opens reasoning, as DeepSeek-R1's does. */
        default boolean opensReasoning() {
            return false;
        }

        /** This prompt, followed by the end tag if it {@link #opensReasoning}. */
        default Prompt withReasoningClosed() {
            return this;
        }

        /** Scores the tokens only if {@code logprobs}, and lists {@code top} alternatives for each. */
        Echo echo(boolean logprobs, int top, BooleanSupplier cancelled);
    }

    boolean hasChatTemplate();

    /** The token limit of a chat request that sets none. */
    int defaultChatTokens();

    /** The same for a text completion: OpenAI's default. */
    default int defaultTextTokens() {
        return DEFAULT_TEXT_TOKENS;
    }

    /** The first seed of a request that sets none, and that takes this many in a row. */
    default long defaultSeed(int samples) {
        return ThreadLocalRandom.current().nextLong();
    }

    /** The stop strings of a request that sets none. */
    default List<String> defaultStop() {
        return List.of();
    }

    /** The temperature of a request that sets none. */
    default double defaultTemperature() {
        return 1;
    }

    /** The top-p of a request that sets none. */
    default double defaultTopP() {
        return 1;
    }

    /** Empty if the model cannot call tools. */
    default Optional<ToolCallFormat> toolFormat() {
        return Optional.empty();
    }

    /** What the model's makers recommend. */
    default SamplingControls defaultControls() {
        return SamplingControls.NONE;
    }

    /** Whether the chat template reads {@link ChatPrompt#THINKING}. */
    default boolean switchesReasoning() {
        return false;
    }

    /** Whether the reasoning tags are special tokens, which appear in a text only if its grammar spells them. */
    default boolean hasSpecialReasoningTags() {
        return false;
    }

    Prompt chat(List<ChatTurn> turns);

    /** Tools and calls need a {@link #toolFormat}. */
    Prompt chat(ToolChat chat);

    Prompt text(String text);

    Prompt tokens(int[] ids);

    @Override
    default void close() {}
}
