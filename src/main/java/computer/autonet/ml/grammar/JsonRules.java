package computer.autonet.ml.grammar;

import static computer.autonet.ml.grammar.GrammarRule.UNBOUNDED;
import static computer.autonet.ml.grammar.GrammarRule.choice;
import static computer.autonet.ml.grammar.GrammarRule.literal;
import static computer.autonet.ml.grammar.GrammarRule.oneOf;
import static computer.autonet.ml.grammar.GrammarRule.range;
import static computer.autonet.ml.grammar.GrammarRule.sequence;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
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

    static final GrammarRule ANY_VALUE = anyValue();
    public static final GrammarRule ANY_OBJECT = map(ANY_VALUE);

    /** Jackson's own number writer is used because {@code Double.toString} differs between JDK 17 and later ones. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    private JsonRules() {}

    /** The text of a value, without spaces and the same on every machine. */
    static String spell(JsonNode value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree has a JSON form", e);
        }
    }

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

    private static GrammarRule hex(int digits) {
        return HEX.times(digits, digits);
    }

    private static GrammarRule words(String... words) {
        return choice(Stream.of(words).map(GrammarRule::literal).toList());
    }

    static GrammarRule quoted(GrammarRule text) {
        return sequence(QUOTE, text, QUOTE);
    }
}
