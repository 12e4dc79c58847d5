package computer.autonet.terminal;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.bounty.HolderOutcome;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.protocol.task.BountyFloor;
import java.util.Locale;

/** The wording that a bounty's owner, its holders and the listings share. */
public final class BountyText {
    public static final String OWNER_AWAY = "the owner is away, and no round can start until it returns";

    private BountyText() {}

    /** The last flag keeps a wrong id or a lying gateway from making a holder upload its rows (JOIN-02). */
    public static String holderCommand(ProcessId project) {
        return Program.called() + " worker --project " + project + " --data mine.csv";
    }

    /** The price of the loss in the next round. */
    public static String price(BountyStatus status) {
        return price(status.remainder(), status.nextFloorMicros());
    }

    /** The price of the loss while {@code remainder} is on offer, and that share of the loss lies before the floor. */
    public static String price(Amount remainder, long floorMicros) {
        return remainder.share(Law.WHOLE / 100, Law.WHOLE - floorMicros).brief()
                + " ATN for each 1% of the loss removed"
                + (floorMicros == 0 ? "" : " beyond the first " + percentOfMicros(floorMicros));
    }

    /** The floor as the owner's claim. */
    public static String floor(BountyFloor floor) {
        return String.format(
                Locale.ROOT,
                "the owner says that its %,d test rows remove %s of the initial loss, and pays only for more",
                floor.rows(),
                percent(floor.removed()));
    }

    /** How a round's total pay comes about. */
    public static String award(BountyRound round) {
        String floor =
                round.floorMicros() == 0 ? "" : " (the floor lay at " + percentOfMicros(round.floorMicros()) + ")";
        return "removed " + percentOfMicros(round.removedMicros()) + " of the loss" + floor + ", which pays "
                + round.awarded().brief() + " of the remaining "
                + round.offered().brief() + " ATN";
    }

    /** A holder's part of that, with the reason. */
    public static String pay(BountyRound round, HolderPay pay) {
        String part = pay.amount().isZero()
                ? "nothing"
                : pay.amount().brief() + " ATN (" + percent(share(pay.amount(), round.awarded())) + ")";
        return part + ": " + reason(round, pay);
    }

    /** Why a holder was or was not paid. */
    public static String reason(BountyRound round, HolderPay pay) {
        boolean belowFloor = pay.outcome() == HolderOutcome.WEIGHTED && round.removedMicros() <= round.floorMicros();
        return pay.outcome().meaning() + (belowFloor ? ", but the model has not passed the floor" : "");
    }

    private static String percentOfMicros(long micros) {
        return percent((double) micros / Law.WHOLE);
    }

    /** From 0 to 1; 0 if the total is. */
    public static double share(Amount part, Amount total) {
        return total.isZero() ? 0 : part.units().doubleValue() / total.units().doubleValue();
    }

    public static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }
}
