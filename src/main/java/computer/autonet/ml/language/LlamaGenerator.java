package computer.autonet.ml.language;

import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.WholeChoices;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A view of an open language model, which checks requests and passes them to the batch that all views share. */
final class LlamaGenerator extends DecoderTokenizer implements TextGenerator {
    private final BatchRunner batch;
    private final Set<Integer> endTokens;
    private final ConstraintVocabulary vocabulary;
    private final ChoiceVocabulary choices;
    private final Optional<OutputGrammar> grammar;

    /** Whose prefix cache this view uses, if any. */
    private final Optional<String> cacheOwner;

    private LlamaGenerator(
            BatchRunner batch,
            ChatTokenizer tokenizer,
            Set<Integer> endTokens,
            ConstraintVocabulary vocabulary,
            ChoiceVocabulary choices,
            Optional<OutputGrammar> grammar,
            Optional<String> cacheOwner) {
        super(tokenizer, batch.decoder().shape());
        this.batch = batch;
        this.endTokens = endTokens;
        this.vocabulary = vocabulary;
        this.choices = choices;
        this.grammar = grammar;
        this.cacheOwner = cacheOwner;
    }

    BatchRunner batch() {
        return batch;
    }

    static LlamaGenerator of(BatchRunner batch, ChatTokenizer tokenizer, Set<Integer> endTokens) {
        var vocabulary = new ConstraintVocabulary(
                batch.decoder().shape().vocabulary(),
                tokenizer::bytes,
                text -> tokenizer.encode(text, false),
                endTokens);
        var choices = new ChoiceVocabulary(
                batch.decoder().shape().vocabulary(), tokenizer::bytes, tokenizer::encodeText, endTokens);
        return new LlamaGenerator(batch, tokenizer, endTokens, vocabulary, choices, Optional.empty(), Optional.empty());
    }

    @Override
    public TextGenerator restrictedTo(OutputGrammar allowed) {
        return new LlamaGenerator(batch, tokenizer, endTokens, vocabulary, choices, Optional.of(allowed), cacheOwner);
    }

    @Override
    public LlamaGenerator withPrefixCache(String owner) {
        return new LlamaGenerator(batch, tokenizer, endTokens, vocabulary, choices, grammar, Optional.of(owner));
    }

    @Override
    public GeneratedText generate(
            int[] prompt, GenerationSettings settings, BooleanSupplier cancelled, Consumer<GeneratedToken> listener) {
        DecodingTask task = task(new Prompt(prompt, settings, Optional.empty(), Optional.empty()));
        List<GeneratedToken> tokens = new ArrayList<>();
        boolean complete = batch.run(task, cancelled, token -> {
            tokens.add(token);
            listener.accept(token);
        });
        return result(task, tokens, complete);
    }

    @Override
    public List<GeneratedText> generateAll(List<Prompt> prompts, BooleanSupplier cancelled) {
        List<DecodingTask> tasks = prompts.stream().map(this::task).toList();
        if (tasks.size() > 1) {
            // The rows of a file may share the start of their prompts, but none continues another's reply.
            tasks.forEach(DecodingTask::cacheOnlyPrompt);
            tasks.forEach(DecodingTask::markAsRow);
            DecodingTask.sharePrefixes(tasks);
        }
        boolean complete = batch.runAll(tasks, cancelled);
        List<GeneratedText> results = new ArrayList<>();
        for (DecodingTask task : tasks) {
            List<GeneratedToken> tokens = new ArrayList<>();
            while (task.hasResult()) {
                tokens.add(task.takeResult());
            }
            results.add(result(task, tokens, complete));
        }
        return results;
    }

    private static GeneratedText result(DecodingTask task, List<GeneratedToken> tokens, boolean complete) {
        if (task instanceof ChoiceTask choice) {
            return choice.result(complete);
        }
        return new GeneratedText(
                tokens.stream().map(GeneratedToken::text).collect(Collectors.joining()),
                tokens,
                complete ? ((CompletionTask) task).finish() : Finish.CANCELLED);
    }

    /** A choice is searched also if its tokens are claimed, because they say nothing about the other choices. */
    DecodingTask task(Prompt prompt) {
        GenerationSettings settings = prompt.settings();
        if (prompt.grammar().or(() -> grammar).orElse(null) instanceof WholeChoices whole
                && settings.stop().isEmpty()
                && settings.adjustments().equals(LogitAdjustments.NONE)) {
            check(prompt.tokens(), settings);
            var search = new ChoiceSearch(
                    choices.tokenize(whole.texts()),
                    settings,
                    replyLimit(prompt.tokens(), settings),
                    whole.maxSearchTokens());
            return new ChoiceTask(prompt.tokens(), cacheOwner, search);
        }
        return completion(prompt);
    }

    private int replyLimit(int[] prompt, GenerationSettings settings) {
        return Math.min(settings.maxTokens(), contextLength() - prompt.length);
    }

    CompletionTask completion(Prompt prompt) {
        CompletionTask task =
                completion(prompt.tokens(), prompt.settings(), prompt.grammar().or(() -> grammar));
        prompt.expected()
                .ifPresent(reply -> task.expect(Arrays.stream(reply)
                        .takeWhile(id -> id >= 0 && id < vocabularySize())
                        .toArray()));
        return task;
    }

    CompletionTask completion(int[] prompt, GenerationSettings settings) {
        return completion(prompt, settings, grammar);
    }

    private CompletionTask completion(int[] prompt, GenerationSettings settings, Optional<OutputGrammar> allowed) {
        check(prompt, settings);
        return new CompletionTask(
                prompt,
                cacheOwner,
                settings,
                replyLimit(prompt, settings),
                allowed.map(vocabulary::constrain),
                tokenizer::bytes,
                endTokens);
    }

    @Override
    public List<GeneratedToken> score(int[] prompt, int topLogprobs, BooleanSupplier cancelled) {
        checkScored(prompt);
        List<GeneratedToken> tokens = new ArrayList<>();
        if (prompt.length > 1) {
            batch.run(new ScoringTask(prompt, cacheOwner, topLogprobs), cancelled, tokens::add);
        }
        return tokens;
    }

    @Override
    public void close() {
        batch.close();
        super.close();
    }
}
