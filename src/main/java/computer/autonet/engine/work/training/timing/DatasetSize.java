package computer.autonet.engine.work.training.timing;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The size of a data set, from which a participant estimates its work (OWNED-13). The unit is an example of the cost that
 * the manifest declares, so a long text counts as several.
 *
 * @param shard the largest shard
 * @param validation the validation shard
 * @param total all shards and the validation shard
 * @param stepFactor how many times longer than a timed step a step on the costliest shard takes; at least 1
 */
public record DatasetSize(double shard, double validation, double total, double stepFactor) {
    public static final DatasetSize NONE = new DatasetSize(0, 0, 0, 1);

    /**
     * The costs of a shard's examples.
     *
     * @param drawn the mean cost of a drawn example. Steps may prefer one level of tasks (GRPO-06), so it is the costliest level's
     */
    public record Costs(double sum, double max, double drawn) {}

    /** The size of these sets, under a seed that the network draws. */
    public static DatasetSize of(ModelDefinition model, List<? extends Examples> shards, Examples validation) {
        return of(shards.stream().map(shard -> costs(model, shard)).toList(), costs(model, validation), false);
    }

    /** The size of one training set, without validation. */
    public static DatasetSize ofShard(ModelDefinition model, Examples shard) {
        return of(List.of(costs(model, shard)), new Costs(0, 0, 0), false);
    }

    /** With a held-out set of that size, and without the training set unless the participant {@code trains}. */
    public DatasetSize withValidation(int examples, boolean trains) {
        return trains
                ? new DatasetSize(shard, examples, shard + examples, stepFactor)
                : new DatasetSize(0, examples, examples, 1);
    }

    /** @param ownerChoosesSeed if so, it can arrange that the longest texts are drawn */
    public static DatasetSize of(List<Costs> shards, Costs validation, boolean ownerChoosesSeed) {
        return new DatasetSize(
                shards.stream().mapToDouble(Costs::sum).max().orElseThrow(),
                validation.sum(),
                shards.stream().mapToDouble(Costs::sum).sum() + validation.sum(),
                shards.stream()
                        .mapToDouble(costs -> ownerChoosesSeed ? costs.max() : costs.drawn())
                        .reduce(1, Math::max));
    }

    public static Costs costs(ModelDefinition model, Examples examples) {
        if (model instanceof ModelManifest manifest
                && examples instanceof EncodedExamples texts
                && manifest.schema().input().textPart().isPresent()) {
            IntToLongFunction cost = ModelFamily.named(manifest.family()).costByLength(manifest);
            Collection<DoubleSummaryStatistics> levels = IntStream.range(0, texts.count())
                    .boxed()
                    .collect(Collectors.groupingBy(
                            i -> manifest.schema().hasRewards() ? texts.level(i) : 1,
                            Collectors.summarizingDouble(i ->
                                    (double) cost.applyAsLong(texts.tokens(i).length) / manifest.costPerExample())))
                    .values();
            return new Costs(
                    levels.stream().mapToDouble(DoubleSummaryStatistics::getSum).sum(),
                    levels.stream().mapToDouble(DoubleSummaryStatistics::getMax).reduce(0, Math::max),
                    levels.stream()
                            .mapToDouble(DoubleSummaryStatistics::getAverage)
                            .reduce(0, Math::max));
        }
        return new Costs(examples.count(), 1, 1);
    }
}
