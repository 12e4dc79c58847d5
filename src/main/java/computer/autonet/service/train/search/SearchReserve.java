package computer.autonet.service.train.search;

import computer.autonet.base.Amount;
import java.util.List;
import java.util.Optional;

/**
 * The reward that a search keeps back for failed attempts. It stays with the owner, because a trial would spend it on a round beyond
 * its rung. Rungs are paid in whole rewards and all top-ups together stay below one, so the payments alone show what is left.
 */
record SearchReserve(Amount reward) {
    /** The part of a trial's funds that came from the reserve. */
    Amount drawn(Amount funded) {
        return reward.isZero() ? Amount.ZERO : new Amount(funded.units().mod(reward.units()));
    }

    /**
     * What an escrow lacks for its next round; empty if it lacks nothing, or the reserve does not cover it.
     *
     * @param funded everything that was sent to each trial
     */
    Optional<Amount> topUp(Amount escrow, List<Amount> funded) {
        Amount shortfall = reward.minus(escrow.min(reward));
        Amount total = funded.stream().map(this::drawn).reduce(shortfall, Amount::plus);
        return shortfall.isZero() || total.covers(reward) ? Optional.empty() : Optional.of(shortfall);
    }
}
