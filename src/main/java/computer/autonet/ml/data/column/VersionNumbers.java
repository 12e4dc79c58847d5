package computer.autonet.ml.data.column;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a column of dates such as 5.3.24 from one of versions such as 1.2.10, which vary mostly in their last number. */
final class VersionNumbers {
    private static final Pattern SHORT = Pattern.compile("(?=.{6,7}$)([1-9]\\d?)\\.([1-9]\\d?)\\.(\\d\\d)");
    private static final int MAX_MAJORS = 5;
    private static final int MIN_DATES_PER_YEAR = 3;
    private static final int MONTHS = 12;

    private final BitSet majors = new BitSet();
    private final BitSet series = new BitSet();
    private final BitSet patches = new BitSet();
    private long count;

    void add(String date) {
        Matcher parts = SHORT.matcher(date);
        if (parts.matches()) {
            count++;
            int major = Integer.parseInt(parts.group(1));
            majors.set(major);
            series.set(100 * major + Integer.parseInt(parts.group(2)));
            patches.set(Integer.parseInt(parts.group(3)));
        }
    }

    /** Whether most of a column's valid dates are more likely versions. */
    boolean areMostOf(long dates) {
        return count * 2 > dates
                && majors.cardinality() <= MAX_MAJORS
                && series.cardinality() < Math.min(MONTHS, MIN_DATES_PER_YEAR * patches.cardinality());
    }
}
