package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import java.util.List;
import java.util.Optional;

/**
 * What a project owes the jurors who banned it (PROJ-37). They are paid only from money that would return to the owner, so the fees
 * never reduce a participant's pay.
 *
 * @param owed empty before a ban, and after the payment
 */
public record JurorFees(List<Payment> owed) {
    static final JurorFees NONE = new JurorFees(List.of());

    private static final String PURPOSE = "jurors";

    public JurorFees {
        owed = List.copyOf(owed);
    }

    private static List<Payment> owedBy(ProjectTransition progress) {
        return progress.state().jurorFees().orElse(NONE).owed();
    }

    /** A project from before these rules keeps its terms, and owes nothing. */
    static void charge(ProjectTransition progress, List<Payment> fees) {
        if (progress.state().jurorFees().isPresent() && !fees.isEmpty()) {
            progress.record(new ProjectEvent.JurorsOwed(fees));
        }
    }

    /** An escrow that cannot cover the fees refuses the lock, and the next sweep tries again. */
    static void lockBeforeSweep(ProjectTransition progress) {
        Amount total = owedBy(progress).stream().map(Payment::amount).reduce(Amount.ZERO, Amount::plus);
        if (!total.isZero()) {
            progress.ask(
                    progress.escrow(),
                    new AccountCommand.Lock(
                            progress.context().self(), PURPOSE, Asset.ATN, total, Long.MAX_VALUE, Optional.empty()));
        }
    }

    static boolean isRequest(AccountCommand.Lock lock) {
        return lock.purpose().equals(PURPOSE);
    }

    /** Two sweeps in quick succession can each lock the fees. The second lock returns to the owner. */
    static void onLocked(ProjectTransition progress, long lock) {
        List<Payment> fees = owedBy(progress);
        if (!fees.isEmpty()) {
            progress.record(new ProjectEvent.JurorsPaid());
            progress.send(progress.escrow(), new AccountCommand.Pay(lock, fees));
        }
        progress.send(progress.escrow(), new AccountCommand.Release(lock, 0));
        if (fees.isEmpty()) {
            progress.sweep();
        }
    }
}
