package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import java.util.List;

/** Next-token probabilities, one row for each context, which become the gradient of their logits in place (GRPO-04). */
public final class TokenDistributions {
    /** Keeps the logarithm of a probability that underflowed finite. */
    private static final float MIN_PROBABILITY = 1e-30f;

    /** A term {@code weight × -log p(token)} of a loss. */
    public record WeightedToken(int row, int token, float weight) {}

    private final Kernels kernels;
    private final CpuTensor logits;
    private final float[] probabilities;
    private final int width;
    private final int[] best;

    /** Overwrites the logits. */
    public TokenDistributions(CpuOps ops, CpuTensor logits) {
        Tape tape = ((CpuDecoderOps) ops.decoder()).tape();
        this.kernels = tape.kernels();
        this.logits = logits;
        this.probabilities = logits.values();
        this.width = logits.columns();
        this.best = new int[logits.rows()];
        tape.loop().run(best.length, probabilities.length, (from, to) -> {
            for (int row = from; row < to; row++) {
                normalize(row);
            }
        });
    }

    private void normalize(int row) {
        int start = row * width;
        float max = kernels.max(probabilities, start, start + width);
        int first = 0;
        while (probabilities[start + first] < max) {
            first++;
        }
        best[row] = first;
        kernels.shiftAndScale(probabilities, start, start + width, max, 1);
        RowSoftmax.normalize(kernels, probabilities, start, start + width);
    }

    /** The token with the largest logit; the first in a tie. */
    public int mostProbable(int row) {
        return best[row];
    }

    /** The first token whose cumulative probability exceeds {@code uniform}, or the most probable if rounding leaves none. */
    public int draw(int row, double uniform) {
        double left = uniform;
        for (int token = 0; token < width; token++) {
            left -= probabilities[row * width + token];
            if (left < 0) {
                return token;
            }
        }
        return best[row];
    }

    /** In nats; NaN if the logits overflowed. */
    public double logProbability(int row, int token) {
        return StrictMath.log(Math.max(MIN_PROBABILITY, probabilities[row * width + token]));
    }

    /** Gives the logits the gradient of these terms' sum, for {@link #backpropagate}. The probabilities are lost. */
    public void setLoss(List<WeightedToken> terms) {
        float[] totals = new float[best.length];
        terms.forEach(term -> totals[term.row] += term.weight);
        for (int row = 0; row < totals.length; row++) {
            kernels.shiftAndScale(probabilities, row * width, (row + 1) * width, 0, totals[row]);
        }
        terms.forEach(term -> probabilities[term.row * width + term.token] -= term.weight);
        logits.accumulate(probabilities);
    }

    /** Backpropagates the losses of all distributions of a pass, and ends it. */
    public static void backpropagate(CpuOps ops) {
        ((CpuDecoderOps) ops.decoder()).tape().backward();
    }
}
