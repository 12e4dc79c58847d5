package computer.autonet.engine.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.client.NetworkInfo;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Announces a stake before it is locked (JOIN-08). A retry of the same lock is not announced again. */
final class StakeNotice {
    private static final long RETRY_MILLIS = Duration.ofDays(1).toMillis();

    private final ParticipantContext context;
    private WorkEvent.@Nullable Locking told;

    StakeNotice(ParticipantContext context) {
        this.context = context;
    }

    synchronized void announce(AccountCommand.Lock lock, NetworkInfo info, Law law) {
        Amount stake = lock.amount();
        if (told != null && told.stake().equals(stake) && lock.untilMillis() - told.untilMillis() < RETRY_MILLIS) {
            return;
        }
        long lockMillis = lock.holder().kind() == Kind.COMMITTEE
                ? law.get(Parameter.COMMITTEE_LOCK)
                : law.lockMillis(context.role());
        told = new WorkEvent.Locking(
                lock.holder(), stake, Math.max(1, lockMillis / info.timeDivisor()), lock.untilMillis());
        context.tell(told);
    }
}
