package computer.autonet.protocol.bridge;

import computer.autonet.base.Hash;

/**
 * A checkpoint that the contract has accepted.
 *
 * @param leaves how many leaves it covers; 0 if it was not signed through the process
 * @param openedMillis when it became due; 0 if it never did
 * @param untilSeconds the end of its challenge window, on the chain's clock
 */
public record AnchoredCheckpoint(Hash id, AnchorStatus status, long leaves, long openedMillis, long untilSeconds) {}
