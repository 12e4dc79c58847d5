package computer.autonet.ml.language;

import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationException.Reason;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.ToolChat;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Tokenizes prompts, and checks them against a decoder's context and vocabulary. */
sealed class DecoderTokenizer implements PromptTokenizer permits LlamaGenerator {
    /** Far above any real text's average. A longer prompt is refused without being tokenized. */
    private static final int MAX_CHARS_PER_TOKEN = 32;

    final ChatTokenizer tokenizer;
    private final DecoderShape shape;

    DecoderTokenizer(ChatTokenizer tokenizer, DecoderShape shape) {
        this.tokenizer = tokenizer;
        this.shape = shape;
    }

    @Override
    public int contextLength() {
        return shape.positions();
    }

    @Override
    public int vocabularySize() {
        return shape.vocabulary();
    }

    @Override
    public boolean hasChatTemplate() {
        return tokenizer.hasTemplate();
    }

    @Override
    public double defaultTemperature() {
        return tokenizer.samplingDefaults().temperature().orElse(1.0);
    }

    @Override
    public double defaultTopP() {
        return tokenizer.samplingDefaults().topP().orElse(1.0);
    }

    @Override
    public SamplingControls defaultControls() {
        return tokenizer.samplingDefaults().controls();
    }

    @Override
    public int[] encode(String text) {
        requireShort(text.length());
        return tokenizer.encode(text, true);
    }

    @Override
    public int[] encodeChat(List<ChatTurn> chat) {
        if (chat.isEmpty()) {
            throw new GenerationException(Reason.PROMPT_INVALID, "the chat has no messages", "give at least one");
        }
        requireShort(chat.stream()
                .mapToLong(turn -> 1L + turn.role().length() + turn.content().length())
                .sum());
        return tokenizer.encodeChat(chat, true);
    }

    @Override
    public int[] encodeChat(ToolChat chat) {
        requireShort((long) chat.messages().length()
                + chat.tools().length()
                + chat.variables().length());
        return tokenizer.encodeChat(chat);
    }

    @Override
    public String renderChat(ToolChat chat) {
        return tokenizer.renderChat(chat);
    }

    private void requireShort(long characters) {
        if (characters > (long) MAX_CHARS_PER_TOKEN * contextLength()) {
            throw tooLong(characters + " characters");
        }
    }

    private GenerationException tooLong(String size) {
        return new GenerationException(
                Reason.CONTEXT_EXCEEDED,
                "the prompt has " + size + ", and the model's context holds " + contextLength()
                        + " tokens including the reply",
                "shorten the prompt");
    }

    @Override
    public String decode(int[] ids) {
        var bytes = new ByteArrayOutputStream();
        Arrays.stream(ids).mapToObj(tokenizer::bytes).forEach(bytes::writeBytes);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] tokenBytes(int id) {
        return tokenizer.bytes(id);
    }

    @Override
    public void check(int[] prompt, GenerationSettings settings) {
        requireTokens(prompt, contextLength() - 1);
        if (!settings.adjustments().bias().keySet().stream().allMatch(this::isToken)) {
            throw outOfRange(Reason.SETTINGS_INVALID, "a token id of the logit bias");
        }
    }

    @Override
    public void checkScored(int[] prompt) {
        requireTokens(prompt, contextLength());
    }

    private void requireTokens(int[] prompt, int maxLength) {
        if (prompt.length == 0) {
            throw new GenerationException(Reason.PROMPT_INVALID, "the prompt is empty", "give some text to continue");
        }
        if (prompt.length > maxLength) {
            throw tooLong(prompt.length + " tokens");
        }
        if (!Arrays.stream(prompt).allMatch(this::isToken)) {
            throw outOfRange(Reason.PROMPT_INVALID, "a token id");
        }
    }

    private boolean isToken(int id) {
        return id >= 0 && id < vocabularySize();
    }

    private GenerationException outOfRange(Reason reason, String what) {
        return new GenerationException(reason, what + " is out of range", "use 0 to " + (vocabularySize() - 1));
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
