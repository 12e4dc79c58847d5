package computer.autonet.service.train.federation;

import computer.autonet.base.Amount;
import java.util.Locale;
import java.util.Optional;

/** The storage quota that a bound on a member's uploads needs (FEDT-01). A node can set another rate, so this only advises. */
record StudyQuota(long bytes) {
    /** The default of {@code autonet.blobs.per-atn}. */
    private static final long DAILY_BYTES_PER_ATN = 64 << 20;

    private long tokens() {
        return (bytes + DAILY_BYTES_PER_ATN - 1) / DAILY_BYTES_PER_ATN;
    }

    String line() {
        return String.format(
                Locale.ROOT,
                "uploads    at most %,d MiB, within the default daily quota of %,d ATN",
                1 + (bytes >> 20),
                tokens());
    }

    Optional<String> warning(Amount balance) {
        return balance.covers(Amount.ofTokens(tokens()))
                ? Optional.empty()
                : Optional.of("your account holds less than " + tokens()
                        + " ATN, so the study may stop with NO_QUOTA; have more sent to it, which is not spent");
    }
}
