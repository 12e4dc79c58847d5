package computer.autonet.protocol.project;

import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.task.BestRound;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Orders a project's models, and so decides its result and when it stops early. The ranking is derived from the state, so
 * withdrawing a round undoes its effect on both.
 */
public final class RoundRanking {
    private final Optional<BestRound> term;
    private final List<RoundLoss> losses;
    private final Optional<BountyStatus> bounty;

    /** The published rounds that are not withdrawn, ascending. Each was trained from the one before it. */
    private final int[] valid;

    RoundRanking(ProjectState.Founded state) {
        term = state.terms().scalingOrNone().bestRound();
        losses = state.scalingOrInitial().losses();
        bounty = BountyStatus.of(state);
        valid = IntStream.rangeClosed(1, state.models().size())
                .filter(round -> !state.isWithdrawn(round))
                .toArray();
    }

    /** Whether rounds are ranked by validation loss. Otherwise the newest comes first. */
    public boolean isByLoss() {
        return term.isPresent();
    }

    /** BEST-03: the rounds that are not withdrawn, best first. */
    public List<Integer> rounds() {
        Comparator<Integer> order = isByLoss() ? Comparator.comparingLong(this::lossAt) : Comparator.reverseOrder();
        return IntStream.range(0, valid.length)
                .boxed()
                .sorted(order)
                .map(index -> valid[index])
                .toList();
    }

    /** BEST-04: the project's result so far, which may still be pending; 0 if there is none. */
    public int best() {
        return best(round -> true);
    }

    /** The best of the eligible rounds; 0 if there is none. */
    public int best(IntPredicate eligible) {
        return rounds().stream().filter(eligible::test).findFirst().orElse(0);
    }

    /** BEST-05, BOUNTY-13: whether the patience is used up, or a bounty has stopped gaining. */
    boolean hasStalled() {
        int patience = term.map(BestRound::patience).orElse(0);
        return (patience > 0 && valid.length > patience && best() < valid[valid.length - patience])
                || bounty.filter(BountyStatus::hasStalled).isPresent();
    }

    /** Two committees measure each model. The higher loss counts, so that one alone cannot make its round unbeatable. */
    private long lossAt(int index) {
        long own = losses.get(valid[index] - 1).lossMicros();
        return index + 1 == valid.length
                ? own
                : Math.max(own, losses.get(valid[index + 1] - 1).baseLossMicros());
    }
}
