package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import java.util.Optional;

/**
 * An amount in an account from which another process may pay.
 *
 * @param holder the process that pays from it or releases it
 * @param purpose what for, in a word such as {@code solver}; the account does not interpret it
 * @param untilMillis from then on its owner can have it back
 * @param released the holder has no claim any more
 * @param beacon the first after the lock, where the committee was asked for it (ACC-24)
 * @param reused the part that came from released stakes, until the holder releases this one
 */
public record Lock(
        ProcessId holder,
        String purpose,
        Asset asset,
        Amount amount,
        long untilMillis,
        boolean released,
        Optional<Hash> beacon,
        Optional<ReusedStake> reused) {

    /** A new one. */
    public Lock(ProcessId holder, String purpose, Asset asset, Amount amount, long untilMillis) {
        this(holder, purpose, asset, amount, untilMillis, false, Optional.empty(), Optional.empty());
    }

    Lock less(Amount taken) {
        return new Lock(holder, purpose, asset, amount.minus(taken), untilMillis, released, beacon, reused);
    }

    Lock released(long freeMillis) {
        return new Lock(holder, purpose, asset, amount, freeMillis, true, beacon, Optional.empty());
    }

    Lock stamped(Hash first) {
        return new Lock(holder, purpose, asset, amount, untilMillis, released, Optional.of(first), reused);
    }

    Lock reusing(ReusedStake part) {
        return new Lock(holder, purpose, asset, amount, untilMillis, released, beacon, Optional.of(part));
    }

    /** ACC-05, STAKE-08: when the money is free if the holder releases it for this time. */
    long freeMillis(long releasedForMillis) {
        return Math.min(
                untilMillis,
                reused.map(part -> Math.max(part.freeMillis(), releasedForMillis))
                        .orElse(releasedForMillis));
    }
}
