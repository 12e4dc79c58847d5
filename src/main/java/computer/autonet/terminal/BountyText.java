package computer.autonet.terminal;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.BountyRound;
import computer.autonet.protocol.project.HolderPay;
import java.util.Locale;

/** The wording that a bounty's owner, its holders and the listings share. */
public final class BountyText {
    private BountyText() {}

    /** The last flag keeps a wrong id or a lying gateway from making a holder upload its rows (JOIN-02). */
    public static String holderCommand(ProcessId project) {
        return Program.called() + " worker --project " + project + " --data mine.csv --keep-data-private";
    }

    /** The price of the loss while {@code remainder} is on offer. */
    public static String price(Amount remainder) {
        return remainder.share(1, 100).brief() + " ATN for each 1% of the loss removed";
    }

    /** How a round's total pay comes about. */
    public static String award(BountyRound round) {
        return "removed " + percent((double) round.removedMicros() / Law.WHOLE) + " of the loss, which pays "
                + round.awarded().brief() + " of the remaining "
                + round.offered().brief() + " ATN";
    }

    /** A holder's part of that, with the reason. */
    public static String pay(BountyRound round, HolderPay pay) {
        String part = pay.amount().isZero()
                ? "nothing"
                : pay.amount().brief() + " ATN (" + percent(share(pay.amount(), round.awarded())) + ")";
        return part + ": " + pay.outcome().meaning();
    }

    /** From 0 to 1; 0 if the total is. */
    public static double share(Amount part, Amount total) {
        return total.isZero() ? 0 : part.units().doubleValue() / total.units().doubleValue();
    }

    public static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }
}
