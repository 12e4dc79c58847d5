package computer.autonet.ml.language;

import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.OutputGrammar;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/** Continues a prompt, one token for each row of logits (LLAMA-05). */
final class CompletionTask extends DecodingTask {
    private final TokenSampler sampler;
    private final StreamedText text;
    private final Optional<GrammarConstraint> constraint;
    private final IntFunction<byte[]> tokenBytes;
    private final Set<Integer> endTokens;
    private int remaining;
    private volatile Finish finish = Finish.CANCELLED;

    CompletionTask(
            int[] prompt,
            Optional<String> cacheOwner,
            GenerationSettings settings,
            int limit,
            Optional<GrammarConstraint> constraint,
            IntFunction<byte[]> tokenBytes,
            Set<Integer> endTokens) {
        super(prompt.clone(), cacheOwner);
        this.sampler = new TokenSampler(settings, prompt);
        this.text = new StreamedText(settings.stop());
        this.remaining = limit;
        this.constraint = constraint;
        this.tokenBytes = constraint.isPresent() ? constraint.get()::bytes : tokenBytes;
        this.endTokens = endTokens;
    }

    @Override
    int firstWanted() {
        return tokens().length - 1;
    }

    @Override
    void accept(float[] logits) {
        try {
            constraint.ifPresent(grammar -> grammar.mask(logits));
        } catch (OutputGrammar.LimitException e) {
            end(Finish.GRAMMAR_LIMIT);
            return;
        }
        TokenSampler.Choice choice = sampler.next(logits);
        boolean complete = constraint.isPresent() && constraint.get().advance(choice.id());
        boolean endToken = endTokens.contains(choice.id());
        remaining--;
        boolean last = endToken || complete || remaining == 0;
        String added = text.append(endToken ? new byte[0] : tokenBytes.apply(choice.id()), last);
        emit(new GeneratedToken(choice.id(), added, choice.logprob(), choice.top()));
        if (text.stopped() || complete) {
            end(Finish.STOP);
        } else if (last) {
            end(endToken ? Finish.END : Finish.LENGTH);
        } else {
            append(choice.id());
        }
    }

    private void end(Finish reason) {
        constraint.ifPresent(GrammarConstraint::release);
        finish = reason;
        end();
    }

    Finish finish() {
        return finish;
    }
}
