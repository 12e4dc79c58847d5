package computer.autonet.protocol.law;

import computer.autonet.base.Amount;
import computer.autonet.base.Durations;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Pattern;

/** What a parameter's number counts, and how people write it. */
public enum Unit {
    /** Plain, such as {@code 64}. */
    NUMBER(""),
    /** Millionths of a nat, in which losses are measured: {@code 3000 micro-nats}. */
    LOSS(" micro-nats"),
    /** A share as Yuma computes with it: {@code 32768/65535}. */
    WEIGHT("/65535"),
    /** Millionths of a whole, written in percent with up to four decimals: {@code 60%}. */
    SHARE("%"),
    /** Millionths of an ATN, written in ATN with up to six decimals: {@code 50 ATN}. */
    ATN(" ATN"),
    /** Milliseconds, written in the largest unit that divides them: {@code 7d}, {@code 12h}, {@code 5m}, {@code 2s}, {@code 500ms}. */
    TIME("");

    private record Span(String suffix, long millis) {}

    private static final List<Span> SPANS = List.of(
            new Span("d", 86_400_000),
            new Span("h", 3_600_000),
            new Span("m", 60_000),
            new Span("s", 1_000),
            new Span("ms", 1));

    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,12}(\\.[0-9]{1,6})?");
    private static final long UNITS_PER_MILLIONTH = 1_000_000_000_000L;

    private final String suffix;

    Unit(String suffix) {
        this.suffix = suffix;
    }

    /** A value as {@link #parse} reads it. */
    public String write(long value) {
        return switch (this) {
            case NUMBER, LOSS, WEIGHT -> value + suffix;
            case SHARE -> plain(BigDecimal.valueOf(value, 4)) + suffix;
            case ATN -> plain(BigDecimal.valueOf(value, 6)) + suffix;
            case TIME ->
                SPANS.stream()
                        .filter(span -> value % span.millis() == 0)
                        .findFirst()
                        .map(span -> value / span.millis() + span.suffix())
                        .orElseThrow();
        };
    }

    private static String plain(BigDecimal value) {
        return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
    }

    /** @throws IllegalArgumentException if the text is no such value; the message gives an example */
    public long parse(String text) {
        String written = text.trim();
        try {
            return switch (this) {
                case NUMBER, LOSS, WEIGHT -> Long.parseLong(bare(written));
                case SHARE -> decimal(written, 4);
                case ATN -> decimal(written, 6);
                case TIME -> time(written);
            };
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no value of this kind: write it as in " + example(), e);
        }
    }

    /**
     * Like {@link #parse}, but refuses a share such as {@code 0.4}, which may mean 40% or 0.4% (CLI-13). For new input only:
     * an existing genesis file keeps its meaning.
     */
    public long parseUnambiguous(String text) {
        String written = text.trim();
        if (this == SHARE && DECIMAL.matcher(written).matches()) {
            var bare = new BigDecimal(written);
            if (bare.signum() > 0 && bare.compareTo(BigDecimal.ONE) <= 0) {
                throw new IllegalArgumentException("'" + text + "' is ambiguous: write " + plain(bare.movePointRight(2))
                        + "% or " + plain(bare) + "%");
            }
        }
        return parse(text);
    }

    private long decimal(String written, int decimals) {
        String number = bare(written);
        if (!DECIMAL.matcher(number).matches()) {
            throw new NumberFormatException(written);
        }
        return new BigDecimal(number).movePointRight(decimals).longValueExact();
    }

    /** Without the unit, which may be left out. */
    private String bare(String written) {
        return written.endsWith(suffix.trim())
                ? written.substring(0, written.length() - suffix.trim().length())
                        .trim()
                : written;
    }

    private static long time(String written) {
        return Durations.parse(written)
                .orElseThrow(() -> new NumberFormatException(written))
                .toMillis();
    }

    private String example() {
        return switch (this) {
            case NUMBER -> "64";
            case LOSS -> "3000 micro-nats";
            case WEIGHT -> "32768/65535";
            case SHARE -> "60%";
            case ATN -> "50 ATN";
            case TIME -> "7d, 12h, 5m, 2s or 500ms";
        };
    }

    static Amount amount(long millionths) {
        return new Amount(BigInteger.valueOf(millionths).multiply(BigInteger.valueOf(UNITS_PER_MILLIONTH)));
    }
}
