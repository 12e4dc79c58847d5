package computer.autonet.ml.language;

import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationException.Reason;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.ToolChat;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A view of an open language model, which checks requests and passes them to the batch that all views share.
 *
 * @param cacheOwner whose prefix cache this view uses, if any
 */
record LlamaGenerator(
        BatchRunner batch,
        ChatTokenizer tokenizer,
        Set<Integer> endTokens,
        ConstraintVocabulary vocabulary,
        Optional<OutputGrammar> grammar,
        Optional<String> cacheOwner)
        implements TextGenerator {
    /** Far above any real text's average. A longer prompt is refused without being tokenized. */
    private static final int MAX_CHARS_PER_TOKEN = 32;

    static LlamaGenerator of(BatchRunner batch, ChatTokenizer tokenizer, Set<Integer> endTokens) {
        var vocabulary = new ConstraintVocabulary(
                batch.decoder().shape().vocabulary(),
                tokenizer::bytes,
                text -> tokenizer.encode(text, false),
                endTokens);
        return new LlamaGenerator(batch, tokenizer, endTokens, vocabulary, Optional.empty(), Optional.empty());
    }

    @Override
    public TextGenerator restrictedTo(OutputGrammar allowed) {
        return new LlamaGenerator(batch, tokenizer, endTokens, vocabulary, Optional.of(allowed), cacheOwner);
    }

    @Override
    public LlamaGenerator withPrefixCache(String owner) {
        return new LlamaGenerator(batch, tokenizer, endTokens, vocabulary, grammar, Optional.of(owner));
    }

    @Override
    public int contextLength() {
        return batch.decoder().shape().positions();
    }

    @Override
    public int vocabularySize() {
        return batch.decoder().shape().vocabulary();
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
        CompletionTask task = completion(prompt, settings);
        List<GeneratedToken> tokens = new ArrayList<>();
        boolean complete = batch.run(task, cancelled, token -> {
            tokens.add(token);
            listener.accept(token);
        });
        return result(task, tokens, complete);
    }

    @Override
    public List<GeneratedText> generateAll(List<Prompt> prompts, BooleanSupplier cancelled) {
        List<CompletionTask> tasks = prompts.stream()
                .map(prompt -> completion(prompt.tokens(), prompt.settings()))
                .toList();
        if (tasks.size() > 1) {
            // The rows of a file may share the start of their prompts, but none continues another's reply.
            tasks.forEach(DecodingTask::cacheOnlyPrompt);
        }
        boolean complete = batch.runAll(tasks, cancelled);
        List<GeneratedText> results = new ArrayList<>();
        for (CompletionTask task : tasks) {
            List<GeneratedToken> tokens = new ArrayList<>();
            while (task.hasResult()) {
                tokens.add(task.takeResult());
            }
            results.add(result(task, tokens, complete));
        }
        return results;
    }

    private static GeneratedText result(CompletionTask task, List<GeneratedToken> tokens, boolean complete) {
        return new GeneratedText(
                tokens.stream().map(GeneratedToken::text).collect(Collectors.joining()),
                tokens,
                complete ? task.finish() : Finish.CANCELLED);
    }

    @Override
    public void check(Prompt prompt) {
        requireTokens(prompt.tokens(), contextLength() - 1);
        if (!prompt.settings().adjustments().bias().keySet().stream().allMatch(this::isToken)) {
            throw outOfRange(Reason.SETTINGS_INVALID, "a token id of the logit bias");
        }
    }

    CompletionTask completion(int[] prompt, GenerationSettings settings) {
        check(new Prompt(prompt, settings));
        return new CompletionTask(
                prompt,
                cacheOwner,
                settings,
                Math.min(settings.maxTokens(), contextLength() - prompt.length),
                grammar.map(vocabulary::constrain),
                tokenizer::bytes,
                endTokens);
    }

    @Override
    public List<GeneratedToken> score(int[] prompt, int topLogprobs, BooleanSupplier cancelled) {
        requireTokens(prompt, contextLength());
        List<GeneratedToken> tokens = new ArrayList<>();
        if (prompt.length > 1) {
            batch.run(new ScoringTask(prompt, cacheOwner, topLogprobs), cancelled, tokens::add);
        }
        return tokens;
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
        batch.close();
        tokenizer.close();
    }
}
