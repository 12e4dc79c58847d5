package computer.autonet.port.language;

import java.util.List;

/** A language model's tokenizer, chat template and limits, without its weights. Bad input gives a {@link GenerationException}. */
public interface PromptTokenizer extends AutoCloseable {
    /** The most tokens of a prompt and its completion together. */
    int contextLength();

    int vocabularySize();

    boolean hasChatTemplate();

    /** The temperature that the model's makers recommend, or else 1. */
    double defaultTemperature();

    /** The top-p that the model's makers recommend, or else 1. */
    double defaultTopP();

    /** The top-k and repetition penalty that the model's makers recommend. */
    default SamplingControls defaultControls() {
        return SamplingControls.NONE;
    }

    /** Tokenizes a raw prompt, which may spell out special tokens. */
    int[] encode(String text);

    /** The prompt for the assistant's next message. A special token that a message spells out stays text. */
    int[] encodeChat(List<ChatTurn> chat);

    /** As {@link #encodeChat(List)}, with tools and their calls and results. */
    int[] encodeChat(ToolChat chat);

    /** The text that {@link #encodeChat(ToolChat)} tokenizes. */
    String renderChat(ToolChat chat);

    /** The text of these tokens, without special ones. */
    String decode(int[] ids);

    /** The UTF-8 bytes of a token, which may be part of a character; none for a special token. */
    byte[] tokenBytes(int id);

    /** Throws what a generation would throw for this prompt on any machine. */
    void check(int[] prompt, GenerationSettings settings);

    /** The same for a prompt that is only scored, and so may fill the context. */
    void checkScored(int[] prompt);

    /** Frees the tokenizer. No other call may be running. */
    @Override
    void close();
}
