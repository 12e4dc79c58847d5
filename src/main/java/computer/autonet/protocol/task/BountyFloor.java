package computer.autonet.protocol.task;

import computer.autonet.protocol.law.Law;

/**
 * What a bounty's owner achieves without any holder, and therefore does not pay for (BOUNTY-12). The rules do not verify it.
 *
 * @param removedMicros the share of the initial model's loss, in millionths
 * @param rows the number of test rows that the owner says it has
 */
public record BountyFloor(long removedMicros, int rows) {
    /** Keeps the price of a share of the loss finite. */
    public static final long MAX_MICROS = 999_000;

    /** The same share, from 0 to 1. */
    public double removed() {
        return (double) removedMicros / Law.WHOLE;
    }
}
