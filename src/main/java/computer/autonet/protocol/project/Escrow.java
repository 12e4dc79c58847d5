package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.NetworkFee;

/**
 * What a project knows of its escrow.
 *
 * @param awaited what was sent to it at the founding and has not been seen there; zero from the first reward on
 * @param lock number of the lock that holds the reward of the attempt under way; means nothing before solvers are drawn
 * @param networkFee millionths of each earning that it pays to the validators, fixed at the project's creation (FEE-02)
 */
public record Escrow(Amount awaited, long lock, long networkFee) {

    public NetworkFee fee() {
        return new NetworkFee(networkFee);
    }

    /** The same escrow once it awaits no money. */
    Escrow settled(long rewardLock) {
        return new Escrow(Amount.ZERO, rewardLock, networkFee);
    }
}
