package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.role.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Funds a project stake from the stakes that earlier projects have released (STAKE-07). */
public final class StakeReuse {
    static final StakeReuse NONE = new StakeReuse(List.of());

    /** By lock number. The stake that becomes free last comes first, so that unneeded money is not locked anew. */
    private final List<Map.Entry<Long, Lock>> sources;

    private StakeReuse(List<Map.Entry<Long, Lock>> sources) {
        this.sources = sources;
    }

    /** The released stakes that can fund this lock. None may outlast it, or its expiry would free their money early. */
    static StakeReuse forLock(AccountState account, ProcessId holder, Backing lock, Context context) {
        return isProjectStake(holder, lock.purpose(), lock.asset())
                ? freeBy(lock.untilMillis(), account, context.law())
                : NONE;
    }

    private static StakeReuse freeBy(long millis, AccountState account, Law law) {
        if (!RulesFeature.STAKE_REUSE.isEnacted(law)) {
            return NONE;
        }
        return new StakeReuse(account.locks().entrySet().stream()
                .filter(row -> (isProjectStake(row.getValue()) || AwardLock.isAward(row.getValue()))
                        && row.getValue().released()
                        && row.getValue().untilMillis() <= millis)
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingLong(Lock::untilMillis).reversed()))
                .toList());
    }

    /** Whether the lock backs, or has backed, a role in a project. */
    public static boolean isProjectStake(Lock lock) {
        return isProjectStake(lock.holder(), lock.purpose(), lock.asset());
    }

    private static boolean isProjectStake(ProcessId holder, String purpose, Asset asset) {
        return holder.kind() == Kind.PROJECT && Role.labelled(purpose).isPresent() && asset.isAtn();
    }

    /** The ATN in released stakes that can back another project. */
    public static Amount reusable(AccountState account, Law law) {
        return freeBy(Long.MAX_VALUE, account, law).total();
    }

    /** The ATN that the account can stake in a project now. */
    public static Amount available(AccountState account, Law law) {
        return account.balance().plus(reusable(account, law));
    }

    Amount total() {
        return sources.stream().map(row -> row.getValue().amount()).reduce(Amount.ZERO, Amount::plus);
    }

    /**
     * Moves up to {@code wanted} to the balance, which the same entry must lock again. Also withdraws the stakes that are free.
     *
     * @return the part whose lock time has not ended
     */
    Optional<ReusedStake> take(Acts<AccountEvent> acts, Amount wanted, long nowMillis) {
        Amount taken = Amount.ZERO;
        long freeMillis = 0;
        for (Map.Entry<Long, Lock> source : sources) {
            Lock lock = source.getValue();
            Amount part = lock.amount().min(wanted.minus(taken));
            if (lock.untilMillis() <= nowMillis || lock.amount().isZero()) {
                acts.event(new AccountEvent.Unlocked(source.getKey()));
            } else if (!part.isZero()) {
                acts.event(
                        part.equals(lock.amount())
                                ? new AccountEvent.Unlocked(source.getKey())
                                : new AccountEvent.Reduced(source.getKey(), part));
                taken = taken.plus(part);
                freeMillis = Math.max(freeMillis, lock.untilMillis());
            }
        }
        return taken.isZero() ? Optional.empty() : Optional.of(new ReusedStake(taken, freeMillis));
    }
}
