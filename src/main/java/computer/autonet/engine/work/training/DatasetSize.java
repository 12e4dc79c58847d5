package computer.autonet.engine.work.training;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.VerificationPolicy;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The size of an owner's data set, from which a participant estimates its work (OWNED-13). The unit is an example of the cost that
 * the manifest declares, so a long text counts as several.
 *
 * @param shard the largest shard
 * @param validation the validation shard
 * @param stepFactor how many times longer than a timed step a step on the costliest shard takes; at least 1
 */
public record DatasetSize(double shard, double validation, double stepFactor) {
    public static final DatasetSize NONE = new DatasetSize(0, 0, 1);

    /** Multiply-adds per millisecond that are assumed of any machine: a fraction of what one core does. */
    private static final long FORWARD_SPEED = 5_000_000;

    /** @param ownerChoosesSeed if so, it can arrange that the longest texts are drawn */
    static DatasetSize of(
            List<DoubleSummaryStatistics> shards, DoubleSummaryStatistics validation, boolean ownerChoosesSeed) {
        return new DatasetSize(
                shards.stream()
                        .mapToDouble(DoubleSummaryStatistics::getSum)
                        .max()
                        .orElseThrow(),
                validation.getSum(),
                shards.stream()
                        .mapToDouble(costs -> ownerChoosesSeed ? costs.getMax() : costs.getAverage())
                        .reduce(1, Math::max));
    }

    /** The costs of a shard's examples. */
    static DoubleSummaryStatistics costs(ModelDefinition model, Examples examples) {
        if (model instanceof ModelManifest manifest
                && examples instanceof EncodedExamples texts
                && manifest.schema().input().textPart().isPresent()) {
            IntToLongFunction cost = ModelFamily.named(manifest.family()).costByLength(manifest);
            return IntStream.range(0, texts.count())
                    .mapToDouble(i -> (double) cost.applyAsLong(texts.tokens(i).length) / manifest.costPerExample())
                    .summaryStatistics();
        }
        return new DoubleSummaryStatistics(examples.count(), 1, 1, examples.count());
    }

    /**
     * The time for a round's forward passes. A frozen encoder makes one over the examples that a training draws, which timed steps do
     * not show, and trees pass over the shard. A seat may also validate the base, each group of updates and two averages (OWNED-15).
     */
    public long forwardMillis(ProjectTerms terms, Role role) {
        Recipe recipe = terms.recipe();
        boolean encodes = Recipes.model(recipe) instanceof ModelManifest manifest
                && !manifest.frozen().isEmpty()
                && !(manifest.schema().target() instanceof ExampleSchema.NextToken);
        double encoded = encodes ? Math.min(shard, stepFactor * recipe.steps() * recipe.batch()) : 0;
        VerificationPolicy verification = RoundPolicies.verification(terms);
        int replays = verification.seatsReplay() ? terms.solvers() : 1;
        double examples = role == Role.SOLVER
                ? encoded
                : replays * encoded + (AverageSelector.groups(verification, terms.solvers()) + 3) * validation;

        long boosting = (role == Role.SOLVER ? 1 : replays)
                * BoostingTime.millis(Recipes.model(recipe), (long) shard, recipe.steps());
        return boosting + (long) (examples * terms.recipe().forwardCost() / FORWARD_SPEED);
    }
}
