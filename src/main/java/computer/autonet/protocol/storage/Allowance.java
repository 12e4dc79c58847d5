package computer.autonet.protocol.storage;

import computer.autonet.base.Amount;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * What an account has had kept lately (BLOB-08): it may have so much a day, and what it has taken is given back in the course of a day.
 *
 * @param takenBytes what was not given back yet at that time
 */
public record Allowance(long takenBytes, long atMillis) {
    public static final Allowance NONE = new Allowance(0, 0);

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** What may be taken in a day for so much ATN. */
    public static long ofDay(Amount holdings, long bytesPerAtn) {
        return holdings.units()
                .multiply(BigInteger.valueOf(bytesPerAtn))
                .divide(Amount.ofTokens(1).units())
                .min(BigInteger.valueOf(Long.MAX_VALUE / 4))
                .longValue();
    }

    /** How much can be taken now. */
    public long left(long perDay, long nowMillis) {
        long back = BigInteger.valueOf(perDay)
                .multiply(BigInteger.valueOf(Math.min(DAY_MILLIS, Math.max(0, nowMillis - atMillis))))
                .divide(BigInteger.valueOf(DAY_MILLIS))
                .longValue();
        return Math.min(perDay, perDay - takenBytes + back);
    }

    /** After some of what was taken has been deleted. */
    public Allowance returning(long bytes) {
        return new Allowance(Math.max(0, takenBytes - bytes), atMillis);
    }

    /** After so much more was taken; nothing if that is too much. */
    public Optional<Allowance> take(long bytes, long perDay, long nowMillis) {
        long left = left(perDay, nowMillis);
        return bytes > left ? Optional.empty() : Optional.of(new Allowance(perDay - left + bytes, nowMillis));
    }
}
