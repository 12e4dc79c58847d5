package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.grammar.ToolCallFormat;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.ToolChat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Generates text in this process. */
record LocalCompletionModel(TextGenerator generator, ChatConventions conventions) implements CompletionModel {
    /** A server has at most one API key, so all its clients share one prefix cache. */
    LocalCompletionModel(TextGenerator generator) {
        this(generator.withPrefixCache(""), new ChatConventions(generator));
    }

    @Override
    public Optional<ToolCallFormat> toolFormat() {
        return conventions.toolFormat();
    }

    @Override
    public boolean switchesReasoning() {
        return conventions.switchesReasoning();
    }

    @Override
    public boolean hasSpecialReasoningTags() {
        return conventions.hasSpecialTags();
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
            // A batch with a bad prompt fails before its stream begins.
            generator.check(ids, GenerationSettings.greedy(1));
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
        public Prompt restrictedTo(ReplyGrammar grammar) {
            return new LocalPrompt(generator.restrictedTo(grammar.toGrammar()), ids, text);
        }

        @Override
        public boolean opensReasoning() {
            return conventions.opensReasoning(ids);
        }

        @Override
        public Prompt withReasoningClosed() {
            return opensReasoning() ? new LocalPrompt(view, conventions.closeReasoning(ids), Optional.empty()) : this;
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
