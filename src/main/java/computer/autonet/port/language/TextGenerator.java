package computer.autonet.port.language;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A language model with its tokenizer and chat template. Equal arguments give the same bits on every machine (LLAMA-05).
 * Methods block, may be called concurrently, and refuse bad input with a {@link GenerationException}.
 */
public interface TextGenerator extends AutoCloseable {
    /** The most tokens of a prompt and its completion together. */
    int contextLength();

    int vocabularySize();

    /** The heap that a running generation needs for each token of its prompt and completion. */
    long cacheBytesPerToken();

    boolean hasChatTemplate();

    /** Tokenizes a raw prompt, which may spell out special tokens. */
    int[] encode(String text);

    /** The prompt for the assistant's next message. A special token that a message spells out stays text. */
    int[] encodeChat(List<ChatTurn> chat);

    /** The text of these tokens, without special ones. */
    String decode(int[] ids);

    /** The UTF-8 bytes of a token, which may be part of a character; none for a special token. */
    byte[] tokenBytes(int id);

    /**
     * Continues a prompt.
     *
     * @param cancelled polled before each token, and between parts of a long prompt
     * @param listener gets each token on the calling thread
     */
    GeneratedText generate(
            int[] prompt, GenerationSettings settings, BooleanSupplier cancelled, Consumer<GeneratedToken> listener);

    default GeneratedText generate(int[] prompt, GenerationSettings settings) {
        return generate(prompt, settings, () -> false, token -> {});
    }

    /** A view that generates only one of these texts, and then stops. Its log probabilities are among the allowed tokens. */
    TextGenerator restrictedTo(List<String> texts);

    /** Frees the tokenizer. No other call may be running. */
    @Override
    void close();
}
