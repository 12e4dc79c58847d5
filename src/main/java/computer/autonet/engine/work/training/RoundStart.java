package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.WeightedSteps;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The models that a round begins with, and the arithmetic of its updates (WORK-28).
 *
 * @param base the latest published model
 * @param start the base extrapolated by the outer momentum; solvers train from it, and updates are relative to it
 * @param cipher of the project's models and updates
 */
public record RoundStart(TaskTerms terms, Parameters base, Parameters start, BlobCipher cipher) {
    public static CompletionStage<RoundStart> load(
            TaskTerms terms, BlobCipher cipher, Function<BlobId, CompletionStage<Parameters>> model) {
        CompletionStage<Parameters> latest = model.apply(terms.base());
        int momentum = Recipes.optimization(terms).momentumMicros();
        return latest.thenCombine(
                terms.previous().map(model).orElse(latest),
                (base, previous) -> new RoundStart(terms, base, OuterMomentum.start(base, previous, momentum), cipher));
    }

    long updateBytes() {
        return Recipes.updateFormat(terms).updateSize(start.count());
    }

    /** The encoded update; empty unless the ciphertext holds the bytes that the solver revealed. */
    public Optional<byte[]> open(Update update, byte[] ciphertext) {
        return ParticipantContext.open(update, ciphertext, cipher);
    }

    /** The parameters that an update stands for; empty if it is malformed. */
    public Optional<Parameters> decode(byte[] update) {
        try {
            return Optional.of(Recipes.updateFormat(terms).decodeUpdate(start, update));
        } catch (MalformedParameters e) {
            return Optional.empty();
        }
    }

    /** The round's model. Without updates it is the base, which also resets the momentum. */
    Parameters average(List<Identity> order, Function<Identity, Parameters> update) {
        return order.isEmpty() ? base : terms.aggregationRule().aggregate(start, order, update);
    }

    /** The model of a decided round: under a bounty the weighted steps (FIT-05), and otherwise the average. */
    public Parameters nextModel(TaskResult result, Function<Identity, Parameters> update) {
        return result.report()
                .flatMap(RoundReport::bounty)
                .map(fit -> WeightedSteps.apply(terms.safeguardsOrNone().aggregation(), base, fit.weights(), update))
                .orElseGet(() ->
                        average(result.averaged().stream().map(Update::solver).toList(), update));
    }
}
