package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import java.util.Map;
import java.util.Optional;

/**
 * The lock time that a payment from a reused stake keeps in the recipient's account (STAKE-09). Without it, an owner could free a
 * released stake by having its own project slash it in favour of an accomplice.
 *
 * @param project the project that ordered the payment
 */
public record AwardLock(ProcessId project, long freeMillis) {
    private static final String PURPOSE = "award";

    /** Empty if this payment is free at once. */
    static Optional<AwardLock> of(Lock source, Hash recipient, Context context) {
        return source.reused()
                .filter(part -> part.freeMillis() > context.timestampMillis()
                        && !recipient.equals(context.genesis().treasury().address()))
                .map(part -> new AwardLock(source.holder(), part.freeMillis()));
    }

    /** Whether the lock holds such payments. Like a released stake, it can back a project. */
    public static boolean isAward(Lock lock) {
        return lock.released()
                && lock.holder().kind() == Kind.PROJECT
                && lock.purpose().equals(PURPOSE);
    }

    /** Locks ATN that the same entry has credited. A project's awards share one lock, so that it cannot fill the account. */
    void lock(Acts<AccountEvent> acts, AccountState account, Amount amount, long nowMillis) {
        boolean full = account.locks().size() >= AccountRules.MAX_LOCKS;
        Optional<Map.Entry<Long, Lock>> earlier = account.locks().entrySet().stream()
                .filter(row -> isAward(row.getValue())
                        && (full || row.getValue().holder().equals(project)))
                .findFirst();
        earlier.ifPresent(row -> acts.event(new AccountEvent.Unlocked(row.getKey())));
        Optional<Lock> merged = earlier.map(Map.Entry::getValue).filter(lock -> lock.untilMillis() > nowMillis);
        Amount total = amount.plus(merged.map(Lock::amount).orElse(Amount.ZERO));
        long free = Math.max(freeMillis, merged.map(Lock::untilMillis).orElse(freeMillis));
        acts.event(new AccountEvent.Locked(account.nextLock(), project, PURPOSE, Asset.ATN, total, free));
        acts.event(new AccountEvent.Released(account.nextLock(), free));
    }
}
