package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import java.util.Optional;

/** One identity's standing with a process that requires a stake, in one state of that process. */
public abstract sealed class StakePosition permits ProjectPosition, ValidatorPosition, JurorPosition {
    /** Empty if the identity is not a member. */
    abstract Optional<HeldStake> held();

    abstract Amount minimum(Law law);

    /** The holder assigns no new work to a stake that expires within this time. */
    abstract long reserveMillis(Law law);

    /** Whether a short absence now would not weaken the holder. */
    abstract boolean canBeSpared();

    abstract Command leave();

    abstract AccountCommand.Lock join(Amount amount, long nowMillis);
}
