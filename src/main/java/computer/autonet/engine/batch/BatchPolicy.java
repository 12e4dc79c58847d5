package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketTerms;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The buyer's limits for one run of a job.
 *
 * @param usualPrice that of the workers that may still join the market
 * @param check the share of pieces to recompute, in millionths; if empty, the default
 * @param pieceMillis the intended time of a piece, of which all other waits are multiples
 */
public record BatchPolicy(
        Amount budget,
        Optional<Amount> maxPrice,
        Spending spending,
        Optional<Amount> usualPrice,
        OptionalLong check,
        boolean keepGoing,
        long pieceMillis) {
    public static final long DEFAULT_CHECK = Law.WHOLE / 20;

    /** How much more than the lowest cost a job may pay to finish sooner. */
    public enum Spending {
        /** Nothing: it uses only the lowest price, and waits for late pieces. */
        LEAST,
        /** A provider must ask less than twice the lowest price, or at most the usual one. */
        COMPETITIVE,
        /** It uses every provider up to {@code maxPrice}, which is otherwise only a ceiling. */
        UP_TO_LIMIT
    }

    boolean anyPrice() {
        return spending == Spending.UP_TO_LIMIT;
    }

    boolean paysForSpeed() {
        return spending != Spending.LEAST;
    }

    public long share() {
        return check.orElse(DEFAULT_CHECK);
    }

    /** A challenge costs fees and publishes rows. At a project's market it therefore needs an explicit share. */
    public boolean challenges(MarketTerms terms) {
        return share() > 0 && (check.isPresent() || terms.function().isPresent());
    }

    /** BATCH-02: whether a price is within the limit. */
    public boolean accepts(Amount price, Amount lowest) {
        boolean competitive = !price.covers(lowest.plus(lowest))
                || usualPrice.filter(usual -> usual.covers(price)).isPresent();
        return (paysForSpeed() ? anyPrice() || competitive : lowest.covers(price))
                && maxPrice.map(limit -> limit.covers(price)).orElse(true);
    }
}
