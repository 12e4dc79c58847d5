package computer.autonet.engine.work.training;

import computer.autonet.base.Identity;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.AggregationRule;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.scoring.Gains;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Chooses which replayed updates are averaged, by their effect on the validation shard (OWNED-15).
 *
 * @param validate measures a model on the validation shard
 */
record AverageSelector(
        Law law,
        AggregationRule rule,
        Parameters base,
        SortedMap<Identity, Parameters> updates,
        Function<Parameters, CompletionStage<Trainer.Measured>> validate) {
    /** The averaged solvers, and the measurements of the base and of their average. */
    record Selection(List<Identity> averaged, Trainer.Measured before, Trainer.Measured after) {}

    /** @param slots the solvers of all updates, in the order of their slots */
    CompletionStage<Selection> select(List<Identity> slots) {
        return validate.apply(base)
                .thenCompose(before -> average(slots, before)
                        .thenCompose(all -> isHarmless(all)
                                ? CompletableFuture.completedFuture(all)
                                : withoutHarmful(slots, before)));
    }

    /** JEPA-07: averages all updates, for a model whose targets move and whose loss may rise while it improves. */
    CompletionStage<Selection> selectAll(List<Identity> slots) {
        return validate.apply(base).thenCompose(before -> average(slots, before));
    }

    private CompletionStage<Selection> withoutHarmful(List<Identity> slots, Trainer.Measured before) {
        return Sequentially.each(slots, solver -> average(List.of(solver), before))
                .thenCompose(singles -> average(
                        singles.stream()
                                .filter(this::isHarmless)
                                .flatMap(single -> single.averaged().stream())
                                .toList(),
                        before))
                .thenApply(rest -> isHarmless(rest) ? rest : new Selection(List.of(), before, before));
    }

    private CompletionStage<Selection> average(List<Identity> solvers, Trainer.Measured before) {
        return validate.apply(rule.aggregate(base, updates, solvers))
                .thenApply(after -> new Selection(solvers, before, after));
    }

    private boolean isHarmless(Selection selection) {
        return new Gains(law, List.of(selection.before().losses()))
                .isHarmless(List.of(selection.after().losses()));
    }
}
