package computer.autonet.engine.stake;

import computer.autonet.base.Amount;

/**
 * A stake as the project, committee or court that holds it records it.
 *
 * @param lock number of the lock in its owner's account
 * @param freeMillis a released stake returns to the balance no earlier than this
 * @param untilMillis when the lock expires
 * @param leaving whether its owner has asked to leave
 */
record HeldStake(long lock, Amount amount, long freeMillis, long untilMillis, boolean leaving) {}
