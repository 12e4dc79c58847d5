package computer.autonet.ml.report;

import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.port.training.Metric;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the numbers and names of a report. */
final class ReportText {
    private static final int MAX_NAME_LENGTH = 60;
    private static final int LISTED_NAMES = 3;

    private ReportText() {}

    static String percent(double share) {
        return Metric.ACCURACY.format(share);
    }

    static String decimal(double value) {
        return String.format(Locale.ROOT, "%.4f", value);
    }

    static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    static String examples(long count) {
        return count(count) + (count == 1 ? " example" : " examples");
    }

    static String range(Metric metric, ConfidenceInterval interval) {
        return metric.format(interval.low()) + " to " + metric.format(interval.high());
    }

    /** A long name loses its middle, because similar names tend to differ at their ends. */
    static String shortened(String name) {
        if (name.codePointCount(0, name.length()) <= MAX_NAME_LENGTH) {
            return name;
        }
        int kept = MAX_NAME_LENGTH / 2 - 2;
        return name.substring(0, name.offsetByCodePoints(0, kept)) + "..."
                + name.substring(name.offsetByCodePoints(name.length(), -kept));
    }

    static String quoted(String name) {
        return "'" + shortened(name) + "'";
    }

    /** For example {@code 'a', 'b', 'c' and 4 more}. */
    static String firstFew(List<String> names) {
        return names.stream().limit(LISTED_NAMES).map(ReportText::quoted).collect(Collectors.joining(", "))
                + (names.size() > LISTED_NAMES ? " and " + (names.size() - LISTED_NAMES) + " more" : "");
    }
}
