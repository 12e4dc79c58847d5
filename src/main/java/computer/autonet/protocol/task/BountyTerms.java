package computer.autonet.protocol.task;

import computer.autonet.base.Amount;
import java.util.List;
import java.util.Optional;

/**
 * An offer to pay holders of private data for the held-out loss that they remove (BOUNTY-01). The project's reward is then the fee of
 * one round, and its number of solvers the most that a round draws.
 *
 * @param amount the price of removing all loss
 * @param minHolders how many solvers the first round waits for
 * @param joiningMillis how long it waits in any case, before the network's time divisor
 * @param label the column to predict, for listings; the owner's unchecked text
 * @param columns the first {@link #MAX_COLUMNS} other columns that a holder needs, likewise
 * @param floor if present, pay counts from it, and the bounty ends when its rounds stop gaining (BOUNTY-12, BOUNTY-13)
 */
public record BountyTerms(
        Amount amount,
        int minHolders,
        long joiningMillis,
        String label,
        List<String> columns,
        Optional<BountyFloor> floor) {
    /** The state keeps every holder's pay in every round. */
    public static final int MAX_ROUNDS = 16;

    /** With {@link #MAX_NAME}, bounds a row of a listing. */
    public static final int MAX_COLUMNS = 100;

    public static final int MAX_NAME = 80;

    private static final long BOUNTY_PER_FEE = 10;
    private static final int FEE_ROUNDS = 4;

    public BountyTerms {
        columns = List.copyOf(columns);
    }

    public BountyTerms withFloor(BountyFloor value) {
        return new BountyTerms(amount, minHolders, joiningMillis, label, columns, Optional.of(value));
    }

    /** BOUNTY-06: the highest fee of one round, at which all fees are a tenth of the bounty. */
    public Amount maxFee(int rounds) {
        return amount.share(1, BOUNTY_PER_FEE * rounds);
    }

    /** The fee that a new bounty offers. With a floor, having few rounds does not make each dearer. */
    public Amount usualFee(int rounds) {
        return maxFee(Math.max(floor.isPresent() ? FEE_ROUNDS : 1, rounds));
    }

    BountyTerms withoutColumns() {
        return new BountyTerms(amount, minHolders, joiningMillis, "", List.of(), floor);
    }
}
