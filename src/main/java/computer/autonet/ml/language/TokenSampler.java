package computer.autonet.ml.language;

import computer.autonet.ml.tensor.RowSoftmax;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Chooses tokens greedily or by nucleus sampling (Holtzman et al., 2020), with portable arithmetic only (LLAMA-05). */
final class TokenSampler {
    /** Lower temperatures count as 0; their inverse could overflow. */
    private static final double MIN_TEMPERATURE = 1e-6;

    record Choice(int id, double logprob, List<GeneratedToken.Candidate> top) {}

    private final GenerationSettings settings;
    private final SplittableRandom random;

    TokenSampler(GenerationSettings settings) {
        this.settings = settings;
        this.random = new SplittableRandom(settings.seed());
    }

    Choice next(float[] logits) {
        for (float logit : logits) {
            if (!Float.isFinite(logit)) {
                throw new GenerationException(
                        GenerationException.Reason.MODEL_UNSUPPORTED,
                        "the model's logits overflow",
                        "train it again with a smaller --learning-rate");
            }
        }
        int best = TrainableModel.mostProbable(logits);
        double bestLogprob = StrictMath.log(RowSoftmax.of(logits, 1)[best]);
        IntToDoubleFunction logprob = token -> (double) logits[token] - logits[best] + bestLogprob;
        List<GeneratedToken.Candidate> top = new ArrayList<>();
        float[] remaining = logits.clone();
        while (top.size() < Math.min(settings.topLogprobs(), logits.length)) {
            int candidate = TrainableModel.mostProbable(remaining);
            top.add(new GeneratedToken.Candidate(candidate, logprob.applyAsDouble(candidate)));
            remaining[candidate] = Float.NEGATIVE_INFINITY;
        }
        int id = settings.temperature() < MIN_TEMPERATURE
                ? best
                : draw(RowSoftmax.of(logits, (float) (1 / settings.temperature())));
        return new Choice(id, logprob.applyAsDouble(id), top);
    }

    private int draw(float[] probabilities) {
        int[] order = settings.topP() < 1
                ? descending(probabilities)
                : IntStream.range(0, probabilities.length).toArray();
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
