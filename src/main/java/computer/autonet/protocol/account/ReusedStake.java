package computer.autonet.protocol.account;

import computer.autonet.base.Amount;

/**
 * The part of a stake that came from released stakes (STAKE-08).
 *
 * @param freeMillis the latest end of their lock times
 */
public record ReusedStake(Amount amount, long freeMillis) {}
