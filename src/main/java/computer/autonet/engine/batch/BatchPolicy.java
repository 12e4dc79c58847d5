package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketTerms;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The buyer's limits for one run of a job.
 *
 * @param anyPrice whether every provider up to {@code maxPrice} is used, which is otherwise only a ceiling
 * @param usualPrice that of the workers that may still join the market
 * @param check the share of pieces to recompute, in millionths; if empty, the default
 * @param pieceMillis the intended time of a piece, of which all other waits are multiples
 */
public record BatchPolicy(
        Amount budget,
        Optional<Amount> maxPrice,
        boolean anyPrice,
        Optional<Amount> usualPrice,
        OptionalLong check,
        boolean keepGoing,
        long pieceMillis) {
    public static final long DEFAULT_CHECK = Law.WHOLE / 20;

    public long share() {
        return check.orElse(DEFAULT_CHECK);
    }

    /** A challenge costs fees and publishes rows. At a project's market it therefore needs an explicit share. */
    public boolean challenges(MarketTerms terms) {
        return share() > 0 && (check.isPresent() || terms.function().isPresent());
    }

    /** BATCH-02: by default a provider must ask less than twice the lowest price, or at most the usual one. */
    public boolean accepts(Amount price, Amount lowest) {
        boolean competitive = !price.covers(lowest.plus(lowest))
                || usualPrice.filter(usual -> usual.covers(price)).isPresent();
        return (anyPrice || competitive)
                && maxPrice.map(limit -> limit.covers(price)).orElse(true);
    }
}
