package computer.autonet.protocol.task;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.SortedMap;

/**
 * How a bounty's round combines and pays its updates (BOUNTY-04). All numbers are millionths.
 *
 * @param removedMicros the share of the base's loss that the weighted updates remove; 0 if the base is kept
 * @param weights the positive weights, by solver; empty if the base is kept
 * @param shares the same solvers' parts of the round's pay
 * @param redundant solvers whose update passed the significance test and has no weight, ascending
 */
public record BountyFit(
        long removedMicros,
        SortedMap<Identity, Long> weights,
        SortedMap<Identity, Long> shares,
        List<Identity> redundant) {
    private static final long MAX_WEIGHT = 1_000L * Law.WHOLE;

    public BountyFit {
        weights = Tables.copyOf(weights);
        shares = Tables.copyOf(shares);
        redundant = List.copyOf(redundant);
    }

    /** Whether the numbers are in range, and the rest of the vote says the same. */
    boolean matches(Vote vote) {
        return removedMicros >= 0
                && removedMicros <= Law.WHOLE
                && weights.isEmpty() == (removedMicros == 0)
                && weights.values().stream().allMatch(weight -> weight > 0 && weight <= MAX_WEIGHT)
                && weights.keySet().equals(shares.keySet())
                && shares.values().stream().allMatch(share -> share >= 0 && share <= Law.WHOLE)
                && shares.values().stream().mapToLong(Long::longValue).sum() <= Law.WHOLE
                && shares.equals(vote.scores())
                && vote.unaveraged().isEmpty()
                && vote.rejected().stream().filter(redundant::contains).toList().equals(redundant);
    }

    Hash extend(Hash commitment) {
        return Commitment.tagged("autonet/bounty-fit/1")
                .with(commitment)
                .with(removedMicros)
                .withAll(Commitments.numbers("autonet/bounty-weight/1", weights))
                .withAll(Commitments.numbers("autonet/bounty-share/1", shares))
                .withAll(Commitments.addresses(redundant))
                .hash();
    }
}
