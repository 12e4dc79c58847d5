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
     * The highest cost of a piece at which falsifying any number of pieces gains nothing on average.
     *
     * @param checked the secretly recomputed share of the pieces, in millionths
     * @param lag the most pieces that a provider sells between a sampled piece and the end of its check
     */
    public static Amount maxPieceCost(Amount stake, Law law, long checked, int lag) {
        // The other half of a stake may be needed for refunds, which a slash leaves alone.
        Amount slash = law.share(Parameter.FORGERY_SLASH, stake).min(stake.share(1, 2));
        return slash.share(checked, Law.WHOLE + checked * lag);
    }
}
