package computer.autonet.ml.language;

import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationException.Reason;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The generation loop (LLAMA-05). */
record LlamaGenerator(LlamaDecoder decoder, ChatTokenizer tokenizer, Set<Integer> endTokens, List<String> allowedTexts)
        implements TextGenerator {
    /** A prompt is read in parts, which bounds both memory and the delay of a cancellation. */
    private static final int PROMPT_PART = 128;

    /** Far above any real text's average. A longer prompt is refused without being tokenized. */
    private static final int MAX_CHARS_PER_TOKEN = 32;

    LlamaGenerator(LlamaDecoder decoder, ChatTokenizer tokenizer, Set<Integer> endTokens) {
        this(decoder, tokenizer, endTokens, List.of());
    }

    @Override
    public TextGenerator restrictedTo(List<String> texts) {
        return new LlamaGenerator(decoder, tokenizer, endTokens, List.copyOf(texts));
    }

    @Override
    public int contextLength() {
        return decoder.shape().positions();
    }

    @Override
    public int vocabularySize() {
        return decoder.shape().vocabulary();
    }

    @Override
    public long cacheBytesPerToken() {
        return decoder.cacheBytesPerToken();
    }

    @Override
    public boolean hasChatTemplate() {
        return tokenizer.hasTemplate();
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
    public GeneratedText generate(
            int[] prompt, GenerationSettings settings, BooleanSupplier cancelled, Consumer<GeneratedToken> listener) {
        check(prompt);
        LlamaDecoder.Sequence sequence = decoder.newSequence();
        var sampler = new TokenSampler(settings);
        var constraint = new OutputConstraint(allowedTexts, this::tokenBytes);
        var stream = new StreamedText(settings.stop());
        int limit = Math.min(settings.maxTokens(), contextLength() - prompt.length);
        List<GeneratedToken> tokens = new ArrayList<>();
        int[] unread = prompt;
        while (!cancelled.getAsBoolean()) {
            float[] logits = sequence.append(Arrays.copyOf(unread, Math.min(PROMPT_PART, unread.length)));
            if (unread.length > PROMPT_PART) {
                unread = Arrays.copyOfRange(unread, PROMPT_PART, unread.length);
                continue;
            }
            constraint.mask(logits);
            TokenSampler.Choice choice = sampler.next(logits);
            boolean complete = constraint.advance(choice.id());
            boolean end = endTokens.contains(choice.id());
            boolean last = end || complete || tokens.size() + 1 == limit;
            var token = new GeneratedToken(
                    choice.id(),
                    stream.append(end ? new byte[0] : tokenBytes(choice.id()), last),
                    choice.logprob(),
                    choice.top());
            tokens.add(token);
            listener.accept(token);
            if (stream.stopped() || complete) {
                return result(tokens, Finish.STOP);
            }
            if (last) {
                return result(tokens, end ? Finish.END : Finish.LENGTH);
            }
            unread = new int[] {choice.id()};
        }
        return result(tokens, Finish.CANCELLED);
    }

    private void check(int[] prompt) {
        if (prompt.length == 0) {
            throw new GenerationException(Reason.PROMPT_INVALID, "the prompt is empty", "give some text to continue");
        }
        if (prompt.length >= contextLength()) {
            throw tooLong(prompt.length + " tokens");
        }
        if (Arrays.stream(prompt).anyMatch(id -> id < 0 || id >= vocabularySize())) {
            throw new GenerationException(
                    Reason.PROMPT_INVALID, "a token id is out of range", "use 0 to " + (vocabularySize() - 1));
        }
    }

    private static GeneratedText result(List<GeneratedToken> tokens, Finish finish) {
        return new GeneratedText(
                tokens.stream().map(GeneratedToken::text).collect(Collectors.joining()), tokens, finish);
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
