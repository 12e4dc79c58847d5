package computer.autonet.ml.grammar;

import java.util.Map;
import java.util.Optional;

/** The supported values of the keyword {@code format}. */
final class StringFormats {
    private static final String MULTIPLE_OF_FOUR = "([2468][048]|[13579][26])";
    private static final String LEAP_YEAR = "([1-9]\\d(0[48]|" + MULTIPLE_OF_FOUR + ")|" + MULTIPLE_OF_FOUR + "00)";
    private static final String DAY =
            "((0[1-9]|1[0-2])-(0[1-9]|1\\d|2[0-8])|(0[13-9]|1[0-2])-(29|30)|(0[13578]|1[02])-31)";

    /** The days of the years 1000 to 9999 (RFC 3339). */
    private static final String DATE = "([1-9]\\d{3}-" + DAY + "|" + LEAP_YEAR + "-02-29)";

    private static final String TIME = "([01]\\d|2[0-3])(:[0-5]\\d){2}(\\.\\d{1,6})?(Z|[+-](0\\d|1[0-7]):[0-5]\\d)";
    private static final Map<String, String> PATTERNS = Map.of(
            "date",
            DATE,
            "time",
            TIME,
            "date-time",
            DATE + "T" + TIME,
            "uuid",
            "[\\da-fA-F]{8}(-[\\da-fA-F]{4}){3}-[\\da-fA-F]{12}");

    private StringFormats() {}

    static Optional<String> pattern(String format) {
        return Optional.ofNullable(PATTERNS.get(format)).map(pattern -> "^" + pattern + "$");
    }
}
