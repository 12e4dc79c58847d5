package computer.autonet.protocol.rewards;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.yuma.Fixed;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A round's reward, divided: every unit of it has one receiver, and what rounding leaves goes back to the project's
 * escrow.
 *
 * @param solvers per solver that has earned anything
 * @param coordinators per coordinator with a dividend above zero
 * @param proposers per proposer whose truth stands
 * @param remainder to the project's escrow
 */
public record Payout(
        SortedMap<Identity, Amount> solvers,
        SortedMap<Identity, Amount> coordinators,
        SortedMap<Identity, Amount> proposers,
        Amount aggregator,
        Amount remainder) {
    public Payout {
        solvers = Tables.copyOf(solvers);
        coordinators = Tables.copyOf(coordinators);
        proposers = Tables.copyOf(proposers);
    }

    /**
     * Divides a reward: by role (REWARD-01), within a role by share (REWARD-02, REWARD-05, REWARD-06), and the rest back (REWARD-03).
     *
     * @param law says how much of it each role gets
     * @param usefulnessPay millionths of the solvers' part that are for usefulness; the rest is for work
     * @param truths per proposer whose truth stands, Q32.32 shares that add up to at most one
     * @param work per solver whose accepted work was repeated, Q32.32 shares that add up to at most one
     * @param incentives per solver, Q32.32 shares that add up to at most one
     * @param dividends per coordinator, Q32.32 shares that add up to at most one
     * @throws IllegalArgumentException if shares are negative or add up to more than one
     */
    public static Payout of(
            Law law,
            Amount reward,
            long usefulnessPay,
            SortedMap<Identity, Long> truths,
            SortedMap<Identity, Long> work,
            SortedMap<Identity, Long> incentives,
            SortedMap<Identity, Long> dividends) {
        Amount forSolvers = law.share(Parameter.SOLVER_PAY, reward);
        Amount forWork = forSolvers.share(Law.WHOLE - usefulnessPay, Law.WHOLE);
        var solvers = new TreeMap<>(divided(forWork, work));
        divided(forSolvers.minus(forWork), incentives)
                .forEach((solver, amount) -> solvers.merge(solver, amount, Amount::plus));
        SortedMap<Identity, Amount> coordinators = divided(law.share(Parameter.COORDINATOR_PAY, reward), dividends);
        SortedMap<Identity, Amount> proposers = divided(law.share(Parameter.PROPOSER_PAY, reward), truths);
        Amount aggregator = law.share(Parameter.AGGREGATOR_PAY, reward);
        Amount paid = sum(solvers).plus(sum(coordinators)).plus(sum(proposers)).plus(aggregator);
        return new Payout(solvers, coordinators, proposers, aggregator, reward.minus(paid));
    }

    /** OWNED-08: the price of one update on owner-supplied data; the proposers' share goes to the solvers. */
    public static Amount perUpdate(Law law, Amount reward, int slots) {
        return law.share(Parameter.SOLVER_PAY, reward)
                .plus(law.share(Parameter.PROPOSER_PAY, reward))
                .share(1, slots);
    }

    /**
     * OWNED-08, PROPOSE-07: divides a reward so that each accepted solver gets {@code price}.
     *
     * @param proposals per proposer, Q32.32 shares of the proposers' part, which the price must then leave out
     */
    public static Payout atFixedPrice(
            Law law,
            Amount reward,
            Amount price,
            List<Identity> accepted,
            SortedMap<Identity, Long> dividends,
            SortedMap<Identity, Long> proposals) {
        var solvers = new TreeMap<Identity, Amount>();
        accepted.forEach(solver -> solvers.put(solver, price));
        SortedMap<Identity, Amount> proposers = divided(law.share(Parameter.PROPOSER_PAY, reward), proposals);
        SortedMap<Identity, Amount> coordinators = divided(law.share(Parameter.COORDINATOR_PAY, reward), dividends);
        Amount aggregator = law.share(Parameter.AGGREGATOR_PAY, reward);
        Amount paid = sum(solvers).plus(sum(coordinators)).plus(sum(proposers)).plus(aggregator);
        return new Payout(solvers, coordinators, proposers, aggregator, reward.minus(paid));
    }

    /** All parts together: the reward. */
    public Amount total() {
        return sum(solvers)
                .plus(sum(coordinators))
                .plus(sum(proposers))
                .plus(aggregator)
                .plus(remainder);
    }

    private static SortedMap<Identity, Amount> divided(Amount pool, SortedMap<Identity, Long> shares) {
        long left = Fixed.ONE;
        var amounts = new TreeMap<Identity, Amount>();
        for (var entry : shares.entrySet()) {
            long share = entry.getValue();
            if (share < 0 || share > left) {
                throw new IllegalArgumentException(
                        "shares of a reward lie between 0 and 2^32 and add up to at most 2^32; " + share + " of "
                                + entry.getKey() + " does not fit, " + left + " being left");
            }
            left -= share;
            Amount amount = pool.share(share, Fixed.ONE);
            if (!amount.isZero()) {
                amounts.put(entry.getKey(), amount);
            }
        }
        return amounts;
    }

    private static Amount sum(SortedMap<Identity, Amount> amounts) {
        return amounts.values().stream().reduce(Amount.ZERO, Amount::plus);
    }
}
