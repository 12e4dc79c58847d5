package computer.autonet.protocol.project.bounty;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;

/**
 * One holder's result in a round of a bounty.
 *
 * @param weightMicros of its update in the model, in millionths
 */
public record HolderPay(Identity holder, HolderOutcome outcome, long weightMicros, Amount amount) {}
