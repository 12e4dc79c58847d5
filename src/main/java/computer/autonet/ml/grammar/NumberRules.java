package computer.autonet.ml.grammar;

import static computer.autonet.ml.grammar.GrammarRule.UNBOUNDED;
import static computer.autonet.ml.grammar.GrammarRule.choice;
import static computer.autonet.ml.grammar.GrammarRule.literal;
import static computer.autonet.ml.grammar.GrammarRule.oneOf;
import static computer.autonet.ml.grammar.GrammarRule.range;
import static computer.autonet.ml.grammar.GrammarRule.sequence;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules of JSON numbers. Only a bound ends one, so that no digit that the model writes is lost. */
final class NumberRules {
    static final List<String> BOUNDS = List.of("minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum");

    /** The decimal places that are compared with the bounds, unless a bound has more. */
    private static final int DECIMALS = 9;

    private static final int MAX_DECIMALS = 18;

    /** A bound of greater magnitude counts as this one. */
    private static final BigDecimal MAX_BOUND = BigDecimal.TEN.pow(30);

    static final GrammarRule DIGIT = range('0', '9');

    private static final GrammarRule MORE_DIGITS = DIGIT.times(0, UNBOUNDED);
    private static final GrammarRule FRACTION =
            sequence(literal("."), DIGIT, MORE_DIGITS).optional();
    private static final GrammarRule ANY_INTEGER =
            sequence(literal("-").optional(), choice(literal("0"), sequence(range('1', '9'), MORE_DIGITS)));

    static final GrammarRule ANY_NUMBER = sequence(
            ANY_INTEGER,
            FRACTION,
            sequence(oneOf("eE"), oneOf("+-").optional(), DIGIT, MORE_DIGITS).optional());

    private NumberRules() {}

    /** The numbers within a schema's {@link #BOUNDS}, which must be numbers; empty if there are none. */
    static Optional<GrammarRule> within(JsonNode schema, boolean integer) {
        if (BOUNDS.stream().noneMatch(schema::has)) {
            return Optional.of(integer ? ANY_INTEGER : ANY_NUMBER);
        }
        List<BigDecimal> bounds =
                BOUNDS.stream().flatMap(name -> bound(schema, name)).toList();
        int finest = bounds.stream().mapToInt(BigDecimal::scale).max().orElseThrow();
        int scale = integer ? 0 : Math.max(DECIMALS, Math.min(MAX_DECIMALS, finest + 1));
        int digits = bounds.stream()
                .mapToInt(bound -> bound.precision() - bound.scale() + 1)
                .reduce(1, Math::max);
        // On a side without a bound, this is the last number with so few digits.
        BigInteger open = BigInteger.TEN.pow(digits + scale).subtract(BigInteger.ONE);
        BigInteger low = Stream.concat(
                        units(schema, "minimum", scale, RoundingMode.CEILING),
                        units(schema, "exclusiveMinimum", scale, RoundingMode.FLOOR)
                                .map(BigInteger.ONE::add))
                .reduce(open.negate(), BigInteger::max);
        BigInteger high = Stream.concat(
                        units(schema, "maximum", scale, RoundingMode.FLOOR),
                        units(schema, "exclusiveMaximum", scale, RoundingMode.CEILING)
                                .map(units -> units.subtract(BigInteger.ONE)))
                .reduce(open, BigInteger::min);
        boolean beyond = Stream.of("minimum", "exclusiveMinimum")
                        .anyMatch(name -> schema.path(name).asDouble() >= MAX_BOUND.doubleValue())
                || Stream.of("maximum", "exclusiveMaximum")
                        .anyMatch(name -> schema.path(name).asDouble() <= -MAX_BOUND.doubleValue());
        if (beyond || low.compareTo(high) > 0) {
            return Optional.empty();
        }
        List<GrammarRule> signs = new ArrayList<>();
        if (high.signum() >= 0) {
            signs.add(magnitudes(low.max(BigInteger.ZERO), high, scale, high.equals(open)));
        }
        if (low.signum() < 0) {
            // A tiny negative number begins like -0, which is valid wherever 0 is.
            BigInteger least = high.negate().max(integer ? BigInteger.ONE : BigInteger.ZERO);
            signs.add(sequence(
                    literal("-"),
                    magnitudes(least, low.negate(), scale, low.negate().equals(open))));
        }
        return Optional.of(choice(signs));
    }

    private static Stream<BigDecimal> bound(JsonNode schema, String name) {
        return Stream.ofNullable(schema.get(name))
                .map(value -> Math.abs(value.asDouble()) < MAX_BOUND.doubleValue()
                        ? value.isDouble() ? new BigDecimal(JsonRules.spell(value)) : value.decimalValue()
                        : value.asDouble() < 0 ? MAX_BOUND.negate() : MAX_BOUND);
    }

    /** A bound in units of the last decimal place. */
    private static Stream<BigInteger> units(JsonNode schema, String name, int scale, RoundingMode rounding) {
        return bound(schema, name).map(bound -> bound.setScale(scale, rounding).unscaledValue());
    }

    /** If they are {@code endless}, {@code high} is all nines, and every greater magnitude is allowed too. */
    private static GrammarRule magnitudes(BigInteger low, BigInteger high, int scale, boolean endless) {
        String first = padded(low, scale + 1);
        String last = padded(high, scale + 1);
        List<GrammarRule> widths = new ArrayList<>();
        for (int width = first.length(); width <= last.length(); width++) {
            widths.add(digits(
                    width == first.length() ? first : "1" + "0".repeat(width - 1),
                    width == last.length() ? last : "9".repeat(width),
                    width - scale,
                    endless || width < last.length()));
        }
        if (endless) {
            widths.add(sequence(
                    range('1', '9'),
                    DIGIT.times(last.length() - scale, UNBOUNDED),
                    scale == 0 ? GrammarRule.EMPTY : FRACTION));
        }
        return choice(widths);
    }

    private static String padded(BigInteger value, int width) {
        String digits = value.toString();
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    /**
     * The digit strings between two of equal length, which may leave out zeros that end the fraction.
     *
     * @param whole the digits left before the decimal point; negative after it
     * @param passesHigh whether further decimals may follow {@code high}, as they may any smaller string
     */
    private static GrammarRule digits(String low, String high, int whole, boolean passesHigh) {
        int length = low.length();
        if (length == 0) {
            return whole < 0 && passesHigh ? MORE_DIGITS : GrammarRule.EMPTY;
        }
        String zeros = "0".repeat(length - 1);
        String nines = "9".repeat(length - 1);
        boolean fromZero = low.equals("0" + zeros);
        char first = low.charAt(0);
        char last = high.charAt(0);
        GrammarRule next;
        if (fromZero && high.equals("9" + nines) && (passesHigh || length == whole)) {
            next = whole > 0
                    ? sequence(
                            DIGIT.times(whole, whole),
                            digits(low.substring(whole), high.substring(whole), 0, passesHigh))
                    : sequence(DIGIT, MORE_DIGITS);
        } else if (first == last) {
            next = sequence(range(first, first), digits(low.substring(1), high.substring(1), whole - 1, passesHigh));
        } else {
            next = choice(
                    sequence(range(first, first), digits(low.substring(1), nines, whole - 1, true)),
                    sequence(range(first + 1, last - 1), digits(zeros, nines, whole - 1, true)),
                    sequence(range(last, last), digits(zeros, high.substring(1), whole - 1, passesHigh)));
        }
        GrammarRule more = whole == 0 ? sequence(literal("."), next) : next;
        return whole <= 0 && fromZero ? more.optional() : more;
    }
}
