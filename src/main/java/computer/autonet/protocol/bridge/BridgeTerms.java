package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.time.Duration;

/**
 * The settings of a bridge, fixed at its creation.
 *
 * @param genesisCheckpoint the contract's id of epoch 0
 * @param outside the ATN that circulate on the chain at first; the contract locks the rest of the supply
 * @param bond the stake on the chain that a candidate needs for a seat
 * @param minSeats rotation never leaves fewer seats
 * @param intervalMillis from one checkpoint's acceptance until the next is due
 * @param confirmations the depth at which a block counts on chains without a {@code finalized} tag; 1 trusts the newest block
 * @param steward the identity or organisation that may replace the members (BRIDGE-09)
 */
public record BridgeTerms(
        BridgeContracts contracts,
        Hash genesisCheckpoint,
        Amount outside,
        Amount bond,
        int minSeats,
        long intervalMillis,
        int confirmations,
        Hash steward) {
    boolean isWellFormed() {
        return contracts.isWellFormed()
                && !outside.isZero()
                && SignerSet.isWeight(bond)
                && minSeats > 0
                && confirmations > 0
                && intervalMillis >= Duration.ofSeconds(1).toMillis()
                && intervalMillis <= Duration.ofDays(30).toMillis();
    }
}
