package computer.autonet.ml.language;

import computer.autonet.ml.tensor.NextToken;
import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.OutputGrammar;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Continues a prompt, one token for each row of logits (LLAMA-05). */
final class CompletionTask extends DecodingTask {
    private final TokenSampler sampler;
    private final StreamedText text;
    private final Optional<GrammarConstraint> constraint;
    private final IntFunction<byte[]> tokenBytes;
    private final Set<Integer> endTokens;
    private final int promptTokens;
    private final int limit;
    private int chosen;
    private int @Nullable [] expected;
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
        this.promptTokens = prompt.length;
        this.limit = limit;
        this.constraint = constraint;
        this.tokenBytes = constraint.isPresent() ? constraint.get()::bytes : tokenBytes;
        this.endTokens = endTokens;
    }

    /** Checks a claimed reply (LLAMA-22), whose tokens must be in the vocabulary. Call it before the task is scheduled. */
    void expect(int[] reply) {
        expected = reply;
        readAhead(reply);
    }

    /** Stays one step ahead, so that a long false reply takes no more memory than the true one. */
    private void readAhead(int[] reply) {
        int end = Math.min(Math.min(reply.length, limit - 1), chosen + BatchScheduler.MAX_SCORED_TOKENS - 1);
        for (int next = tokens().length - promptTokens; next < end; next++) {
            append(reply[next]);
        }
    }

    @Override
    int firstWanted() {
        return promptTokens - 1 + chosen;
    }

    @Override
    boolean isGreedy() {
        return constraint.isEmpty() && sampler.isGreedy();
    }

    @Override
    void accept(NextToken row) {
        if (hasEnded()) {
            return;
        }
        if (row instanceof NextToken.Logits logits) {
            try {
                constraint.ifPresent(grammar -> grammar.mask(logits.values()));
            } catch (OutputGrammar.LimitException e) {
                end(Finish.GRAMMAR_LIMIT);
                return;
            }
            advance(sampler.next(logits.values()));
        } else {
            var best = (NextToken.Best) row;
            advance(new TokenSampler.Choice(best.id(), Logprobs.of(best), List.of()));
        }
    }

    private void advance(TokenSampler.Choice choice) {
        boolean complete = constraint.isPresent() && constraint.get().advance(choice.id());
        boolean endToken = endTokens.contains(choice.id());
        boolean differs = expected != null && (chosen == expected.length || expected[chosen] != choice.id());
        chosen++;
        boolean last = endToken || complete || differs || chosen == limit;
        String added = text.append(endToken ? new byte[0] : tokenBytes.apply(choice.id()), last);
        emit(new GeneratedToken(choice.id(), added, choice.logprob(), choice.top()));
        if (text.stopped() || complete) {
            end(Finish.STOP);
        } else if (last) {
            end(endToken ? Finish.END : Finish.LENGTH);
        } else if (expected != null) {
            readAhead(expected);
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
