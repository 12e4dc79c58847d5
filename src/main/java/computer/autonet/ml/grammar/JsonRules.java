package computer.autonet.ml.grammar;

import static computer.autonet.ml.grammar.GrammarRule.UNBOUNDED;
import static computer.autonet.ml.grammar.GrammarRule.choice;
import static computer.autonet.ml.grammar.GrammarRule.literal;
import static computer.autonet.ml.grammar.GrammarRule.oneOf;
import static computer.autonet.ml.grammar.GrammarRule.range;
import static computer.autonet.ml.grammar.GrammarRule.sequence;
import static computer.autonet.ml.grammar.NumberRules.DIGIT;

import java.util.Map;
import java.util.stream.Stream;

/** The rules of JSON (RFC 8259) on one line, with a space after each colon and comma. Fixed spacing cannot run on for ever. */
public final class JsonRules {
    /** How deeply arrays and objects may nest in a value that has no schema. */
    private static final int MAX_FREE_DEPTH = 16;

    static final GrammarRule COMMA = literal(", ");
    static final GrammarRule BOOLEAN = words("true", "false");
    static final GrammarRule NULL = literal("null");

    private static final GrammarRule QUOTE = literal("\"");
    private static final GrammarRule HEX = range('0', '9', 'a', 'f', 'A', 'F');
    private static final GrammarRule CHARACTER = choice(unescaped(), escaped());

    /** The strings of the formats that are supported. */
    static final Map<String, GrammarRule> FORMATS = Map.of(
            "date", quoted(date()),
            "time", quoted(time()),
            "date-time", quoted(sequence(date(), literal("T"), time())),
            "uuid", quoted(sequence(hex(8), sequence(literal("-"), hex(4)).times(3, 3), literal("-"), hex(12))));

    static final GrammarRule ANY_VALUE = anyValue();
    public static final GrammarRule ANY_OBJECT = map(ANY_VALUE);

    private JsonRules() {}

    /** Any value of a JSON type, or of all types if it is none of them. */
    static GrammarRule anyOfType(String type) {
        return switch (type) {
            case "object" -> ANY_OBJECT;
            case "array" -> array(ANY_VALUE.separated(COMMA, 0, UNBOUNDED));
            case "string" -> string(0, UNBOUNDED);
            case "number", "integer" -> NumberRules.ANY_NUMBER;
            default -> ANY_VALUE;
        };
    }

    /** A string whose length is counted in code points. */
    static GrammarRule string(int minLength, int maxLength) {
        return quoted(CHARACTER.times(minLength, maxLength));
    }

    static GrammarRule array(GrammarRule items) {
        return sequence(literal("["), items, literal("]"));
    }

    static GrammarRule object(GrammarRule members) {
        return sequence(literal("{"), members, literal("}"));
    }

    /** An object with any names. */
    static GrammarRule map(GrammarRule value) {
        return object(sequence(string(0, UNBOUNDED), literal(": "), value).separated(COMMA, 0, UNBOUNDED));
    }

    private static GrammarRule anyValue() {
        GrammarRule scalar = choice(string(0, UNBOUNDED), NumberRules.ANY_NUMBER, BOOLEAN, NULL);
        GrammarRule value = scalar;
        for (int depth = 0; depth < MAX_FREE_DEPTH; depth++) {
            value = choice(scalar, array(value.separated(COMMA, 0, UNBOUNDED)), map(value));
        }
        return value;
    }

    /** The well-formed UTF-8 sequences (RFC 3629, section 4), but for controls, quotes and backslashes. */
    private static GrammarRule unescaped() {
        GrammarRule tail = range(0x80, 0xbf);
        return choice(
                range(' ', '!', '#', '[', ']', 0x7f),
                sequence(range(0xc2, 0xdf), tail),
                sequence(range(0xe0, 0xe0), range(0xa0, 0xbf), tail),
                sequence(range(0xe1, 0xec, 0xee, 0xef), tail, tail),
                sequence(range(0xed, 0xed), range(0x80, 0x9f), tail),
                sequence(range(0xf0, 0xf0), range(0x90, 0xbf), tail, tail),
                sequence(range(0xf1, 0xf3), tail, tail, tail),
                sequence(range(0xf4, 0xf4), range(0x80, 0x8f), tail, tail));
    }

    /** Surrogates are escaped only in pairs. */
    private static GrammarRule escaped() {
        GrammarRule backslash = literal("\\");
        GrammarRule u = literal("u");
        GrammarRule d = oneOf("dD");
        GrammarRule low = sequence(backslash, u, d, oneOf("cdefCDEF"), hex(2));
        return sequence(
                backslash,
                choice(
                        oneOf("\"\\/bfnrt"),
                        sequence(u, oneOf("0123456789abcefABCEF"), hex(3)),
                        sequence(u, d, range('0', '7'), hex(2)),
                        sequence(u, d, oneOf("89abAB"), hex(2), low)));
    }

    /** The days of the years 1000 to 9999 (RFC 3339). */
    private static GrammarRule date() {
        GrammarRule multipleOfFour =
                choice(sequence(oneOf("2468"), oneOf("048")), sequence(oneOf("13579"), oneOf("26")));
        GrammarRule century = sequence(range('1', '9'), DIGIT);
        GrammarRule leapYear = choice(
                sequence(century, choice(words("04", "08"), multipleOfFour)), sequence(multipleOfFour, literal("00")));
        GrammarRule day = choice(
                sequence(words("-01-", "-03-", "-05-", "-07-", "-08-", "-10-", "-12-"), twoDigits(1, 31)),
                sequence(words("-04-", "-06-", "-09-", "-11-"), twoDigits(1, 30)),
                sequence(literal("-02-"), twoDigits(1, 28)));
        return choice(sequence(century, DIGIT, DIGIT, day), sequence(leapYear, literal("-02-29")));
    }

    private static GrammarRule time() {
        GrammarRule sixty = sequence(literal(":"), twoDigits(0, 59));
        return sequence(
                twoDigits(0, 23),
                sixty,
                sixty,
                sequence(literal("."), DIGIT.times(1, 6)).optional(),
                choice(literal("Z"), sequence(oneOf("+-"), twoDigits(0, 17), sixty)));
    }

    private static GrammarRule twoDigits(int min, int max) {
        return choice(Stream.iterate(min, value -> value <= max, value -> value + 1)
                .map(value -> literal((value < 10 ? "0" : "") + value))
                .toList());
    }

    private static GrammarRule hex(int digits) {
        return HEX.times(digits, digits);
    }

    private static GrammarRule words(String... words) {
        return choice(Stream.of(words).map(GrammarRule::literal).toList());
    }

    private static GrammarRule quoted(GrammarRule text) {
        return sequence(QUOTE, text, QUOTE);
    }
}
