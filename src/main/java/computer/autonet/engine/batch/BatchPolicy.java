package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The buyer's limits for one run of a job, and everything that depends on its kind of market. Other code asks these methods, and
 * never which kind it is.
 *
 * @param usualPrice that of the workers that may still join the market; empty if the buyer has chosen the market or the providers
 * @param check the share of rows to recompute, in millionths; if empty, the default sample
 * @param pieceMillis the intended time of a piece, of which all other waits are multiples
 * @param modelMillis stands for that time in the waits for a large model, if it is longer
 */
public record BatchPolicy(
        Amount budget,
        Optional<Amount> maxPrice,
        Market market,
        Optional<Amount> usualPrice,
        OptionalLong check,
        boolean keepGoing,
        long pieceMillis,
        long modelMillis) {
    /** The least share, which stands for the default sample: that adds a fixed number of each provider's rows. */
    public static final long DEFAULT_CHECK = 1;

    /** BATCH-14: from this share on, checked answers serve a job with the default sample. */
    private static final long AMPLE_CHECK = Law.WHOLE / 20;

    /** BATCH-02: the multiple of the usual price that a job pays at most, unless it has its own limit. */
    static final int USUAL_PRICE_FACTOR = 10;

    /** A report is built in memory. */
    private static final int MAX_LISTED_REQUESTS = 10_000;

    private static final int MAX_PRINTED_REQUESTS = 20;

    public enum Market {
        /** Sells a function, and workers join it on demand. */
        FUNCTION,
        /** Sells the rounds of a project. */
        PROJECT
    }

    /** BATCH-15: the unit of a new market's deadlines, and of the waits for providers and for their first answers. */
    public long startMillis() {
        return Math.max(pieceMillis, modelMillis);
    }

    private boolean atProject() {
        return market == Market.PROJECT;
    }

    public BatchPolicy withBudget(Amount limit) {
        return new BatchPolicy(limit, maxPrice, market, usualPrice, check, keepGoing, pieceMillis, modelMillis);
    }

    public BatchPolicy withUsualPrice(Amount price) {
        return new BatchPolicy(
                budget, maxPrice, market, Optional.of(price), check, keepGoing, pieceMillis, modelMillis);
    }

    /** Whether every provider up to {@code maxPrice} gets rows at once. Otherwise that is only a ceiling. */
    boolean anyPrice() {
        return paysForSpeed() && maxPrice.isPresent();
    }

    /** Whether it uses dearer providers too, and buys late pieces again. */
    boolean paysForSpeed() {
        return !atProject();
    }

    /** Whether {@code --max-price} could add providers. */
    boolean canWiden() {
        return paysForSpeed() && maxPrice.isEmpty();
    }

    /** Whether providers may still come. Otherwise a job that the present ones cannot do is refused at once. */
    public boolean waitsForProviders() {
        return !atProject();
    }

    /** Whether the model is a project's round, which may be withdrawn while the job runs. */
    boolean sellsRounds() {
        return atProject();
    }

    public long share() {
        return check.orElse(DEFAULT_CHECK);
    }

    /** BATCH-14: whether answers that were checked at one share serve a job that asks for another. */
    public static boolean satisfies(long checked, long wanted) {
        return checked == wanted || checked >= (wanted == DEFAULT_CHECK ? AMPLE_CHECK : wanted);
    }

    public boolean challenges() {
        return share() > 0;
    }

    /** BATCH-05: whether the model must have loaded here before the budget is locked. Otherwise it loads while providers join. */
    public boolean loadsFirst() {
        return atProject();
    }

    /** BATCH-06: whether a false answer is the error of a job that cannot buy its rows again. */
    public boolean blamesFault() {
        return atProject();
    }

    /** BATCH-06: whether a false answer fails the command, although its result is complete. */
    public boolean failsOnFault() {
        return atProject() && check.orElse(0) > 0 && !keepGoing;
    }

    /** BATCH-08: whether a run with a budget has a tab of its own, instead of sharing the buyer's. */
    public boolean ownsTab() {
        return !atProject();
    }

    /** BATCH-07: whether equal jobs share one journal, which excludes a second run and also remembers tabs and bans. */
    public boolean hasOneJournal() {
        return !atProject();
    }

    /** CLI-15: whether a failed job saves its first answers in a form that people can read. */
    public boolean backsUpAnswers() {
        return atProject();
    }

    /** The most requests that a report lists. At a project's market, scripts rely on the whole list. */
    public int maxListedRequests(boolean json) {
        return atProject() ? Integer.MAX_VALUE : json ? MAX_LISTED_REQUESTS : MAX_PRINTED_REQUESTS;
    }

    /** BATCH-02: whether a price is within the limit. */
    public boolean accepts(Amount price, Amount lowest) {
        boolean competitive = !price.covers(lowest.plus(lowest))
                || usualPrice.filter(usual -> usual.covers(price)).isPresent();
        return (paysForSpeed() ? anyPrice() || competitive : lowest.covers(price))
                && ceiling().map(limit -> limit.covers(price)).orElse(true);
    }

    /** The highest price, whatever the other providers ask. */
    Optional<Amount> ceiling() {
        return maxPrice.or(() -> usualPrice.map(usual -> usual.share(USUAL_PRICE_FACTOR, 1)));
    }
}
