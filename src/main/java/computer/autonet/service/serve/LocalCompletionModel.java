package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.ToolChat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Generates text in this process.
 *
 * @param specialTags the reasoning tags by id, if they are special tokens
 */
record LocalCompletionModel(
        TextGenerator generator,
        Optional<ToolCallFormat> toolFormat,
        boolean switchesReasoning,
        Map<Integer, String> specialTags)
        implements CompletionModel {
    /** Enough for a start tag and the space after it, even with one token for each byte. */
    private static final int TAG_TOKENS = 16;

    /** A server has at most one API key, so all its clients share one prefix cache. */
    LocalCompletionModel(TextGenerator generator) {
        this(
                generator.withPrefixCache(""),
                ToolCallFormat.of(generator::renderChat),
                readsThinkingVariable(generator),
                findSpecialTags(generator));
    }

    private static Map<Integer, String> findSpecialTags(TextGenerator generator) {
        int first = generator.encode("").length;
        int[] ids = generator.encode(ReasoningMode.START_TAG + ReasoningMode.END_TAG);
        return ids.length == first + 2
                        && ids[first] != ids[first + 1]
                        && generator
                                .decode(Arrays.copyOfRange(ids, first, ids.length))
                                .isEmpty()
                ? Map.of(ids[first], ReasoningMode.START_TAG, ids[first + 1], ReasoningMode.END_TAG)
                : Map.of();
    }

    @Override
    public boolean hasSpecialReasoningTags() {
        return !specialTags.isEmpty();
    }

    private static boolean readsThinkingVariable(TextGenerator generator) {
        try {
            return !renderProbe(generator, true).equals(renderProbe(generator, false));
        } catch (GenerationException noUsableTemplate) {
            return false;
        }
    }

    private static String renderProbe(TextGenerator generator, boolean thinking) {
        return generator.renderChat(new ToolChat(
                "[" + ToolCallFormat.PROBE_QUESTION + "]",
                "[]",
                "{\"" + ChatPrompt.THINKING + "\": " + thinking + "}"));
    }

    @Override
    public boolean hasChatTemplate() {
        return generator.hasChatTemplate();
    }

    @Override
    public int defaultChatTokens() {
        return generator.contextLength();
    }

    @Override
    public double defaultTemperature() {
        return generator.defaultTemperature();
    }

    @Override
    public double defaultTopP() {
        return generator.defaultTopP();
    }

    @Override
    public SamplingControls defaultControls() {
        return generator.defaultControls();
    }

    @Override
    public void requireLocal(String parameter) {}

    @Override
    public Prompt chat(List<ChatTurn> turns) {
        return tokens(generator.encodeChat(turns));
    }

    @Override
    public Prompt chat(ToolChat chat) {
        return tokens(generator.encodeChat(chat));
    }

    @Override
    public Prompt text(String text) {
        return new LocalPrompt(generator, generator.encode(text), Optional.of(text));
    }

    @Override
    public Prompt tokens(int[] ids) {
        return new LocalPrompt(generator, ids, Optional.empty());
    }

    private final class LocalPrompt implements Prompt {
        private final TextGenerator view;
        private final int[] ids;
        private final Optional<String> text;

        LocalPrompt(TextGenerator view, int[] ids, Optional<String> text) {
            this.view = view;
            this.ids = ids;
            this.text = text;
            // A cancelled generation only checks its prompt. So a batch with a bad one fails before its stream begins.
            generator.generate(ids, GenerationSettings.greedy(1), () -> true, token -> {});
        }

        @Override
        public Result generate(
                GenerationSettings settings, boolean logprobs, BooleanSupplier cancelled, Consumer<Token> listener) {
            List<Token> tokens = new ArrayList<>();
            GeneratedText result = view.generate(ids, settings, cancelled, generated -> {
                Token token = token(generated);
                tokens.add(token);
                listener.accept(token);
            });
            return new Result(
                    result.text(), tokens, result.finish() == GeneratedText.Finish.LENGTH, ids.length, tokens.size());
        }

        @Override
        public Prompt restrictedTo(OutputGrammar grammar) {
            return new LocalPrompt(generator.restrictedTo(grammar), ids, text);
        }

        /** A tag before the last special token belongs to a message. */
        @Override
        public boolean opensReasoning() {
            int from = ids.length;
            while (from > Math.max(0, ids.length - TAG_TOKENS) && isText(ids[from - 1])) {
                from--;
            }
            String tail =
                    generator.decode(Arrays.copyOfRange(ids, from, ids.length)).stripTrailing();
            return hasSpecialReasoningTags()
                    ? tail.isEmpty() && from > 0 && ReasoningMode.START_TAG.equals(specialTags.get(ids[from - 1]))
                    : tail.endsWith(ReasoningMode.START_TAG);
        }

        @Override
        public Prompt withReasoningClosed() {
            if (!opensReasoning()) {
                return this;
            }
            IntStream end = IntStream.of(generator.encode("\n" + ReasoningMode.END_TAG + "\n\n"))
                    .filter(id -> isText(id) || specialTags.containsKey(id));
            return new LocalPrompt(
                    view, IntStream.concat(IntStream.of(ids), end).toArray(), Optional.empty());
        }

        private boolean isText(int id) {
            return generator.tokenBytes(id).length > 0;
        }

        @Override
        public Echo echo(boolean logprobs, int top, BooleanSupplier cancelled) {
            List<Token> tokens = new ArrayList<>();
            if (logprobs) {
                tokens.add(token(new GeneratedToken(ids[0], "", Double.NaN, List.of())));
                generator.score(ids, top, cancelled).forEach(scored -> tokens.add(token(scored)));
            }
            return new Echo(text.orElseGet(() -> generator.decode(ids)), tokens, ids.length);
        }
    }

    private Token token(GeneratedToken token) {
        return new Token(
                token.text(),
                Bytes.of(generator.tokenBytes(token.id())),
                token.logprob(),
                token.top().stream()
                        .map(candidate -> new Token(
                                "", Bytes.of(generator.tokenBytes(candidate.id())), candidate.logprob(), List.of()))
                        .toList());
    }

    @Override
    public void close() {
        generator.close();
    }
}
