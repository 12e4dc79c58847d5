package computer.autonet.ml.language;

import computer.autonet.ml.tensor.NextToken;
import computer.autonet.port.language.GeneratedToken;
import java.util.Arrays;
import java.util.Optional;

/** Computes the log probabilities of a prompt of at least two tokens. */
final class ScoringTask extends DecodingTask {
    private final int[] prompt;
    private final int topLogprobs;
    private int scored;

    ScoringTask(int[] prompt, Optional<String> cacheOwner, int topLogprobs) {
        super(Arrays.copyOf(prompt, prompt.length - 1), cacheOwner);
        this.prompt = prompt.clone();
        this.topLogprobs = topLogprobs;
    }

    @Override
    int firstWanted() {
        return scored;
    }

    @Override
    boolean isGreedy() {
        return false;
    }

    @Override
    void accept(NextToken row) {
        var logprobs = new Logprobs(((NextToken.Logits) row).values());
        int id = prompt[++scored];
        emit(new GeneratedToken(id, "", logprobs.of(id), logprobs.top(topLogprobs)));
        if (scored == prompt.length - 1) {
            end();
        }
    }
}
