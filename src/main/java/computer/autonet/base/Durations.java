package computer.autonet.base;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints durations for people, and parses them as users write them: {@code 90s}, {@code 1.5h}, {@code 1h30m}, {@code 2 weeks} or {@code PT1H} (CLI-12). */
public final class Durations {
    /** Spellings to show in an error message. */
    public static final String EXAMPLES = "90s, 5m, 12h, 30d, 2w or 1y";

    private static final long DAY = 86_400_000;

    /** A million years, which can still be added to a timestamp. */
    private static final BigDecimal MAX_MILLIS = BigDecimal.valueOf(1_000_000 * 365 * DAY);

    private static final Pattern TERM = Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,9})?)[ -]?([a-zA-Z]+) *");
    private static final Pattern ISO = Pattern.compile("P([0-9.YWD]*)(?:T([0-9.HMS]+))?");

    private record NamedUnit(String name, long millis) {
        String count(long number) {
            return number + " " + name + (number == 1 ? "" : "s");
        }
    }

    private static final List<NamedUnit> UNITS = List.of(
            new NamedUnit("day", DAY),
            new NamedUnit("hour", 3_600_000),
            new NamedUnit("minute", 60_000),
            new NamedUnit("second", 1_000));

    private Durations() {}

    /**
     * Returns text such as {@code 500 ms}, {@code 1.5 seconds} or {@code 2 days 3 hours}, which {@link #parse} accepts. From a minute
     * on it keeps two units and rounds up, so that a wait or a minimum is never understated.
     */
    public static String format(long millis) {
        if (millis < 1_000) {
            return millis + " ms";
        }
        for (int i = 0; i + 1 < UNITS.size(); i++) {
            NamedUnit large = UNITS.get(i);
            NamedUnit small = UNITS.get(i + 1);
            if (millis >= large.millis()) {
                long parts = (millis - 1) / small.millis() + 1;
                long perLarge = large.millis() / small.millis();
                return large.count(parts / perLarge)
                        + (parts % perLarge == 0 ? "" : " " + small.count(parts % perLarge));
            }
        }
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString()
                + (millis == 1_000 ? " second" : " seconds");
    }

    /** Empty unless the text is a whole number of milliseconds with units. A year has 365 days; months are not accepted. */
    public static Optional<Duration> parse(String text) {
        Matcher iso = ISO.matcher(text.strip());
        String terms = iso.matches() ? iso.replaceFirst("$1$2").toLowerCase(Locale.ROOT) : text.strip();
        Matcher term = TERM.matcher(terms);
        BigDecimal millis = BigDecimal.ZERO;
        long previous = Long.MAX_VALUE;
        do {
            long unit = term.lookingAt() ? unitMillis(term.group(2)) : 0;
            // Units must get smaller, and in 1y6m the second one would mean months.
            if (unit == 0 || unit >= previous || (previous == 365 * DAY && unit == 60_000)) {
                return Optional.empty();
            }
            previous = unit;
            millis = millis.add(new BigDecimal(term.group(1)).multiply(BigDecimal.valueOf(unit)));
            term.region(term.end(), terms.length());
        } while (term.regionStart() < terms.length());
        return millis.compareTo(MAX_MILLIS) > 0 || millis.stripTrailingZeros().scale() > 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(millis.longValueExact()));
    }

    /** Zero for an unknown unit, and for a capital M, which often means months. */
    private static long unitMillis(String unit) {
        return switch (unit.equals("M") ? "" : unit.toLowerCase(Locale.ROOT)) {
            case "ms", "milli", "millis", "millisecond", "milliseconds" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> 1_000;
            case "m", "min", "mins", "minute", "minutes" -> 60_000;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> DAY;
            case "w", "week", "weeks" -> 7 * DAY;
            case "y", "year", "years" -> 365 * DAY;
            default -> 0;
        };
    }
}
