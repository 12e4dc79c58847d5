package computer.autonet.protocol.bridge;

import computer.autonet.base.Tables;

/**
 * The first rows of a bridge's tables, which only its log still has (BRIDGE-19).
 *
 * @param deposits how many deposits were removed
 * @param epochs how many final checkpoints were removed
 * @param leaves the removed prefix of the withdrawal tree; its unclaimed withdrawals keep their rows
 */
public record PrunedHistory(long deposits, long epochs, WithdrawalFrontier leaves) {
    static final PrunedHistory NONE = new PrunedHistory(0, 0, WithdrawalFrontier.EMPTY);

    /** The newest deposits and final checkpoints, which stay. The last row of each table gives the next number. */
    private static final int KEPT = 32;

    /** The most rows that one entry removes from a table. */
    private static final int MAX_STEP = 1_024;

    /** Extends this by the rows that the state no longer needs. */
    PrunedHistory next(BridgeState state) {
        long epoch = epochs;
        while (epoch < epochs + MAX_STEP && isFinal(state, epoch + 1) && isFinal(state, epoch + 1 + KEPT)) {
            epoch++;
        }
        long settled = epoch > 0 && isFinal(state, epoch + 1)
                ? Tables.at(state.checkpoints(), epoch + 1).leaves()
                : 0;
        return new PrunedHistory(
                step(deposits, state.depositCount() - KEPT), epoch, state.prefix(step(leaves.size(), settled)));
    }

    private static long step(long from, long target) {
        return Math.max(from, Math.min(target, from + MAX_STEP));
    }

    private static boolean isFinal(BridgeState state, long epoch) {
        AnchoredCheckpoint checkpoint = state.checkpoints().get(epoch);
        return checkpoint != null && checkpoint.status() == AnchorStatus.FINAL;
    }
}
