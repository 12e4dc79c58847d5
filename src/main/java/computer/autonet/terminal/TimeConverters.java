package computer.autonet.terminal;

import computer.autonet.base.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for flags whose bare number has a fixed unit, so that they also take a duration such as {@code 2m} (CLI-12). */
public final class TimeConverters {
    private TimeConverters() {}

    /** Whole milliseconds. */
    public static final class Millis implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return whole(text, Duration.ofMillis(1), "milliseconds");
        }
    }

    /** Whole seconds. */
    public static final class Seconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return whole(text, Duration.ofSeconds(1), "seconds");
        }
    }

    /** Whole days. */
    public static final class Days implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return whole(text, Duration.ofDays(1), "days");
        }
    }

    /** Seconds, possibly with a fraction. */
    public static final class FractionalSeconds implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            try {
                // Double.valueOf would read 1d as the literal 1.0.
                return new BigDecimal(text).doubleValue();
            } catch (NumberFormatException e) {
                return millis(text, "number of seconds") / 1_000.0;
            }
        }
    }

    private static long whole(String text, Duration unit, String units) {
        if (text.matches("[+-]?[0-9]{1,10}")) {
            return Long.parseLong(text);
        }
        long millis = millis(text, "whole number of " + units);
        if (millis % unit.toMillis() != 0) {
            throw new TypeConversionException("'" + text + "' is not a whole number of " + units);
        }
        return millis / unit.toMillis();
    }

    private static long millis(String text, String number) {
        return Durations.parse(text)
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is neither a " + number + " nor a duration such as " + Durations.EXAMPLES))
                .toMillis();
    }
}
