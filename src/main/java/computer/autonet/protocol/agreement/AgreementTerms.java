package computer.autonet.protocol.agreement;

import computer.autonet.base.Amount;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.storage.Policy;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * What a payer offers (AGREE-01).
 *
 * @param blobs whose shards are kept; who takes a place keeps one shard of each
 * @param places how many shards each of them has
 * @param price for one place and one period
 * @param bond what a keeper locks
 * @param periodMillis between two audits
 * @param samples chunks that each keeper shows in an audit
 * @param answerMillis how long it has for that
 */
public record AgreementTerms(
        List<KeptBlob> blobs,
        int places,
        Amount price,
        Amount bond,
        int periods,
        long periodMillis,
        int samples,
        long answerMillis) {
    private static final long CHUNK = 4 * 1024;
    private static final BigInteger GIBIBYTE_DAY =
            BigInteger.ONE.shiftLeft(30).multiply(BigInteger.valueOf(24 * 3_600_000L));

    public static final int MAX_BLOBS = 1_000;
    static final int MAX_PERIODS = 100_000;

    /** A chunk has 4 KiB, and an answer fits in a message of 256 KiB. */
    static final int MAX_SAMPLES = 32;

    static final long LEAST_ANSWER_MILLIS = 1_000;

    /** Ten years: nobody knows what a GiB costs after that. */
    static final long MOST_MILLIS = 10 * 365 * 24 * 3_600_000L;

    public AgreementTerms {
        blobs = List.copyOf(blobs);
    }

    /** What all periods cost if all places are taken. */
    public Amount whole() {
        return price.share((long) places * periods, 1);
    }

    /** What one place keeps. */
    public long shardBytes() {
        return CHUNK * blobs.stream().mapToLong(KeptBlob::chunks).sum();
    }

    /** Whether a place earns at least so much for each GiB and day. */
    public boolean pays(Amount leastForGibibyteDay) {
        BigInteger bytes = BigInteger.valueOf(shardBytes());
        BigInteger asked = leastForGibibyteDay.units().multiply(bytes).multiply(BigInteger.valueOf(periodMillis));
        return price.units().multiply(GIBIBYTE_DAY).compareTo(asked) >= 0;
    }

    /** The price of a place and a period at which a GiB and a day cost that, rounded up. */
    public static Amount price(Amount gibibyteDay, long chunks, long periodMillis) {
        BigInteger units = gibibyteDay
                .units()
                .multiply(BigInteger.valueOf(CHUNK))
                .multiply(BigInteger.valueOf(chunks))
                .multiply(BigInteger.valueOf(periodMillis));
        return new Amount(units.add(GIBIBYTE_DAY).subtract(BigInteger.ONE).divide(GIBIBYTE_DAY));
    }

    /**
     * What to offer for a GiB and a day to keepers who ask for this: as much as the dearest, but no more than twice what so many of them take
     * that the blob can be read. Otherwise one keeper could name any price, and all would get it.
     *
     * @param asked by the keeper of each shard
     * @param data shards that give the blob back
     */
    public static Amount fair(List<Amount> asked, int data) {
        List<Amount> sorted = asked.stream().sorted().toList();
        if (sorted.isEmpty()) {
            return Amount.ZERO;
        }
        Amount most = sorted.get(Math.min(data, sorted.size()) - 1).share(2, 1);
        return sorted.stream().filter(most::covers).reduce(Amount.ZERO, (cheaper, dearer) -> dearer);
    }

    /** When the last period is over, if it begins now. */
    public long endMillis(long nowMillis) {
        return nowMillis + periods * periodMillis;
    }

    /** AGREE-01: why nobody can agree to this. */
    public Optional<Refusal> unfit() {
        return unlessWithin("blobs", blobs.size(), 1, MAX_BLOBS)
                .or(() -> unlessWithin("places", places, 2, Policy.MOST_SHARDS))
                .or(() -> unlessWithin("periods", periods, 1, MAX_PERIODS))
                .or(() -> unlessWithin("milliseconds for a period", periodMillis, 1, MOST_MILLIS / periods))
                .or(() -> unlessWithin("samples", samples, 1, MAX_SAMPLES))
                .or(() ->
                        unlessWithin("milliseconds for an answer", answerMillis, LEAST_ANSWER_MILLIS, periodMillis / 2))
                .or(() -> blobs.stream().allMatch(blob -> blob.chunks() > 0)
                        ? Optional.empty()
                        : refuse("a blob without bytes", "leave it out: there is nothing to keep"))
                .or(() -> blobs.stream().allMatch(blob -> blob.fills(places))
                        ? Optional.empty()
                        : refuse("a blob whose shards are not each at one place", "name each of them once"))
                .or(() -> price.isZero() || bond.isZero()
                        ? refuse(
                                "price " + price + " ATN, bond " + bond + " ATN",
                                "offer more than zero, and ask for a bond")
                        : Optional.empty())
                .or(() -> price.units()
                                        .multiply(BigInteger.valueOf((long) places * periods))
                                        .bitLength()
                                > Amount.MAX_BITS
                        ? refuse("price " + price + " ATN makes more than any amount", "offer less")
                        : Optional.empty());
    }

    private static Optional<Refusal> unlessWithin(String what, long value, long least, long most) {
        return value >= least && value <= most
                ? Optional.empty()
                : refuse(value + " " + what, "take " + least + " to " + most);
    }

    private static Optional<Refusal> refuse(String found, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, found, remedy));
    }
}
