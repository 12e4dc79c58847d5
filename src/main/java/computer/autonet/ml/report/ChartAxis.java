package computer.autonet.ml.report;

import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A linear axis whose ticks are the multiples {@code first} to {@code last} of a round step. */
record ChartAxis(String title, BigDecimal step, long first, long last) {
    private static final int MAX_STEPS = 5;
    private static final int MAX_PLAIN_LENGTH = 7;

    /** An axis that includes all values, which must be finite. */
    static ChartAxis covering(String title, DoubleStream values) {
        DoubleSummaryStatistics range = values.summaryStatistics();
        double size = Math.max(Math.abs(range.getMin()), Math.abs(range.getMax()));
        if (range.getMax() - range.getMin() > size * 1e-9) {
            return between(title, range.getMin(), range.getMax(), 0);
        }
        double padding = size == 0 ? 1 : size / 10;
        return between(title, range.getMin() - padding, range.getMax() + padding, 0);
    }

    /** An axis of whole numbers from 0. */
    static ChartAxis counting(String title, int max) {
        return between(title, 0, Math.max(1, max), 1);
    }

    private static ChartAxis between(String title, double min, double max, double minStep) {
        double rough = Math.max(minStep, (max - min) / MAX_STEPS);
        int exponent = (int) Math.floor(Math.log10(rough));
        BigDecimal step = Stream.of(1, 2, 5, 10, 20)
                .map(digit -> BigDecimal.valueOf(digit, -exponent))
                .filter(candidate -> candidate.doubleValue() >= rough)
                .findFirst()
                .orElseThrow();
        return new ChartAxis(
                title, step, (long) Math.floor(min / step.doubleValue()), (long) Math.ceil(max / step.doubleValue()));
    }

    ChartAxis titled(String other) {
        return new ChartAxis(other, step, first, last);
    }

    double value(long tick) {
        return step.doubleValue() * (double) tick;
    }

    double min() {
        return value(first);
    }

    double max() {
        return value(last);
    }

    /** A value's position, from 0 to 1. */
    double position(double value) {
        return (value - min()) / (max() - min());
    }

    String label(long tick) {
        BigDecimal value = step.multiply(BigDecimal.valueOf(tick)).stripTrailingZeros();
        return value.abs().toPlainString().length() <= MAX_PLAIN_LENGTH ? value.toPlainString() : value.toString();
    }

    int longestLabel() {
        return LongStream.rangeClosed(first, last)
                .mapToInt(tick -> label(tick).length())
                .max()
                .orElseThrow();
    }
}
