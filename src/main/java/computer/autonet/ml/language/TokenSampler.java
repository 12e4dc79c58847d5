package computer.autonet.ml.language;

import computer.autonet.ml.tensor.kernel.RowSoftmax;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.training.TrainableModel;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Chooses tokens greedily or by nucleus sampling (Holtzman et al., 2020), with portable arithmetic only (LLAMA-05). */
final class TokenSampler {
    /** A logit that is finite, as the sampler requires, and so low that its token is never drawn. */
    static final float EXCLUDED = -1e6f;

    /** Lower temperatures count as 0; their inverse could overflow. */
    static final double MIN_TEMPERATURE = 1e-6;

    record Choice(int id, double logprob, List<GeneratedToken.Candidate> top) {}

    private final GenerationSettings settings;
    private final SplittableRandom random;

    /** How often each token has been chosen. */
    private final Map<Integer, Integer> counts = new HashMap<>();

    /** The tokens of the prompt and the answer so far. */
    private final BitSet seen = new BitSet();

    TokenSampler(GenerationSettings settings, int... prompt) {
        this.settings = settings;
        this.random = new SplittableRandom(settings.seed());
        Arrays.stream(prompt).forEach(seen::set);
    }

    /** Whether each choice is the best token of the unchanged logits, without any alternatives. */
    boolean isGreedy() {
        return settings.temperature() < MIN_TEMPERATURE && !adjusts() && settings.topLogprobs() == 0;
    }

    private boolean adjusts() {
        return !settings.adjustments().equals(LogitAdjustments.NONE)
                || settings.controls().repetitionPenalty() != 1;
    }

    /** Chooses the next token. Its log probability is that of these logits, before any adjustment. */
    Choice next(float[] logits) {
        var logprobs = new Logprobs(logits);
        float[] adjusted = logits;
        int best = logprobs.best();
        if (adjusts()) {
            adjusted = adjust(logits.clone());
            best = TrainableModel.mostProbable(adjusted);
        }
        int id = settings.temperature() < MIN_TEMPERATURE
                ? best
                : draw(RowSoftmax.of(topK(adjusted), (float) (1 / settings.temperature())));
        counts.merge(id, 1, Integer::sum);
        seen.set(id);
        return new Choice(id, logprobs.of(id), logprobs.top(settings.topLogprobs()));
    }

    private float[] adjust(float[] logits) {
        LogitAdjustments adjustments = settings.adjustments();
        adjustments.bias().forEach((id, bias) -> logits[id] = (float) (logits[id] + bias));
        float penalty = (float) settings.controls().repetitionPenalty();
        seen.stream().forEach(id -> logits[id] = logits[id] < 0 ? logits[id] * penalty : logits[id] / penalty);
        counts.forEach((id, count) -> logits[id] =
                (float) (logits[id] - (count * adjustments.frequencyPenalty() + adjustments.presencePenalty())));
        return logits;
    }

    private float[] topK(float[] logits) {
        int k = settings.controls().topK();
        if (k == 0 || k >= logits.length) {
            return logits;
        }
        var largest = new PriorityQueue<Float>();
        for (float logit : logits) {
            if (largest.size() < k) {
                largest.add(logit);
            } else if (logit > largest.element()) {
                largest.remove();
                largest.add(logit);
            }
        }
        float least = largest.element();
        float[] kept = new float[logits.length];
        for (int id = 0; id < logits.length; id++) {
            kept[id] = logits[id] < least ? EXCLUDED : logits[id];
        }
        return kept;
    }

    private int draw(float[] probabilities) {
        int[] order = settings.topP() < 1
                ? descending(probabilities)
                : IntStream.range(0, probabilities.length).toArray();
        if (settings.controls().minP() > 0) {
            // Both limits keep the most probable tokens, so without renormalizing, their order does not matter.
            double least = settings.controls().minP() * probabilities[TrainableModel.mostProbable(probabilities)];
            order = Arrays.stream(order)
                    .filter(id -> probabilities[id] >= least)
                    .toArray();
        }
        int count = 0;
        double mass = 0;
        do {
            mass += probabilities[order[count++]];
        } while (count < order.length && (settings.topP() == 1 || mass < settings.topP()));
        double left = (random.nextLong() >>> 11) * 0x1p-53 * mass;
        for (int i = 0; i < count - 1; i++) {
            left -= probabilities[order[i]];
            if (left < 0) {
                return order[i];
            }
        }
        return order[count - 1];
    }

    /** Ids by falling probability, then by id. Those left out have less than {@code 1 - topP} together. */
    private int[] descending(float[] probabilities) {
        double negligible = (1 - settings.topP()) / (2 * probabilities.length);
        return IntStream.range(0, probabilities.length)
                .filter(id -> probabilities[id] >= negligible)
                .mapToLong(id -> ((long) -Float.floatToIntBits(probabilities[id]) << Integer.SIZE) | id)
                .sorted()
                .mapToInt(key -> (int) key)
                .toArray();
    }
}
