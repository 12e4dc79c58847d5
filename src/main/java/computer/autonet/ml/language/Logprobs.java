package computer.autonet.ml.language;

import computer.autonet.ml.tensor.NextToken;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import java.util.ArrayList;
import java.util.List;

/** The log probabilities that one row of logits gives, with portable arithmetic only (LLAMA-05). */
final class Logprobs {
    private final float[] logits;
    private final int best;
    private final double bestLogprob;

    Logprobs(float[] logits) {
        this.logits = logits;
        NextToken.Best largest = NextToken.Best.of(logits);
        this.best = largest.id();
        this.bestLogprob = of(largest);
    }

    /** Throws MODEL_UNSUPPORTED if the row had no best token. */
    static double of(NextToken.Best best) {
        if (best.equals(NextToken.Best.OVERFLOW)) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "the model's logits overflow",
                    "train it again with a smaller --learning-rate");
        }
        return StrictMath.log(best.probability());
    }

    /** The most probable token, and the lowest id in a tie. */
    int best() {
        return best;
    }

    double of(int token) {
        return (double) logits[token] - logits[best] + bestLogprob;
    }

    /** The {@code count} most probable tokens, by falling probability and then by id. */
    List<GeneratedToken.Candidate> top(int count) {
        List<GeneratedToken.Candidate> top = new ArrayList<>();
        float least = Float.NEGATIVE_INFINITY;
        for (int id = 0; count > 0 && id < logits.length; id++) {
            if (logits[id] > least) {
                int rank = top.size();
                while (rank > 0 && logits[id] > logits[top.get(rank - 1).id()]) {
                    rank--;
                }
                top.add(rank, new GeneratedToken.Candidate(id, of(id)));
                if (top.size() >= count) {
                    top.subList(count, top.size()).clear();
                    least = logits[top.get(count - 1).id()];
                }
            }
        }
        return top;
    }
}
