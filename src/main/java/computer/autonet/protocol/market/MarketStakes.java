package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.trial.CourtTerms;

/** The stakes at which challenging a false answer pays, and giving one does not (MARKET-22). */
public final class MarketStakes {
    private MarketStakes() {}

    /** The minimum stake at which half a slash repays a challenger's fees. */
    public static Amount deterrent(CourtTerms court, Law law) {
        long slash = law.get(Parameter.FORGERY_SLASH);
        return slash == 0 ? Amount.ZERO : court.fee().share(2 * Law.WHOLE * court.seats(), slash);
    }

    /**
     * A quarter of a slash. A buyer that checks each row with the probability of its cost divided by this amount loses one such amount
     * on average before it draws a false row. It loses two more before the verdict, if neither a piece nor the unchecked ones cost more.
     */
    public static Amount maxPieceCost(Amount stake, Law law) {
        // The other half of a stake may be needed for refunds, which a slash leaves alone.
        return law.share(Parameter.FORGERY_SLASH, stake).min(stake.share(1, 2)).share(1, 4);
    }
}
