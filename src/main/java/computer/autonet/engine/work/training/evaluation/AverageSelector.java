package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.scoring.Gains;
import computer.autonet.protocol.task.VerificationPolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Chooses which updates are averaged, by their effect on the validation shard (OWNED-15).
 *
 * @param validate measures the average of these solvers' updates on the validation shard; for no solvers, the base
 */
public record AverageSelector(Law law, Function<List<Identity>, CompletionStage<Trainer.Measured>> validate) {
    /** Keeps a seat's cost independent of the number of solvers where it replays nothing. */
    private static final int MAX_GROUPS = 4;

    /** The averaged solvers, and the measurements of the base and of their average. */
    public record Selection(List<Identity> averaged, Trainer.Measured before, Trainer.Measured after) {}

    /** Into how many groups the updates are split if their average does harm. */
    public static int groups(VerificationPolicy verification, int updates) {
        return verification.seatsReplay() ? updates : Math.min(MAX_GROUPS, updates);
    }

    /** @param slots the solvers of all updates, in the order of their slots */
    public CompletionStage<Selection> select(List<Identity> slots, int groups) {
        return selectAll(slots)
                .thenCompose(all -> isHarmless(all)
                        ? CompletableFuture.completedFuture(all)
                        : withoutHarmful(slots, groups, all.before()));
    }

    /** JEPA-07: averages all updates, for a model whose targets move and whose loss may rise while it improves. */
    CompletionStage<Selection> selectAll(List<Identity> slots) {
        return validate.apply(List.of()).thenCompose(before -> average(slots, before));
    }

    private CompletionStage<Selection> withoutHarmful(List<Identity> slots, int groups, Trainer.Measured before) {
        List<List<Identity>> parts = IntStream.range(0, groups)
                .mapToObj(i -> slots.subList(i * slots.size() / groups, (i + 1) * slots.size() / groups))
                .toList();
        return Sequentially.each(parts, part -> average(part, before))
                .thenCompose(measured -> average(
                        measured.stream()
                                .filter(this::isHarmless)
                                .flatMap(part -> part.averaged().stream())
                                .toList(),
                        before))
                .thenApply(rest -> isHarmless(rest) ? rest : new Selection(List.of(), before, before));
    }

    private CompletionStage<Selection> average(List<Identity> solvers, Trainer.Measured before) {
        return validate.apply(solvers).thenApply(after -> new Selection(solvers, before, after));
    }

    private boolean isHarmless(Selection selection) {
        return new Gains(law, List.of(selection.before().losses()))
                .isHarmless(List.of(selection.after().losses()));
    }
}
