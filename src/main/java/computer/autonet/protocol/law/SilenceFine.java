package computer.autonet.protocol.law;

import computer.autonet.base.Amount;

/** What a missed deadline costs where fines are proportional to the work (STAKE-10). */
public final class SilenceFine {
    /** The highest fine, as a multiple of the missed work's price. */
    public static final int MAX_PRICES = 10;

    private SilenceFine() {}

    /** The law's {@code silence-charge} of the stake, and at most {@link #MAX_PRICES} times the price. */
    public static Amount of(Law law, Amount stake, Amount price) {
        return capped(law.share(Parameter.SILENCE_CHARGE, stake), price);
    }

    /** The lesser of a fine and {@link #MAX_PRICES} times the price. */
    public static Amount capped(Amount fine, Amount price) {
        // The first comparison keeps the product within the range of an amount.
        return price.covers(fine) ? fine : fine.min(price.share(MAX_PRICES, 1));
    }
}
