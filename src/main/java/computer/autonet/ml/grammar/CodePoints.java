package computer.autonet.ml.grammar;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** A set of Unicode code points. Its ranges may overlap. */
record CodePoints(List<Range> ranges) {
    static final CodePoints ALL = of(0, Character.MAX_CODE_POINT);

    /** The first code points that take two, three and four bytes in UTF-8. */
    private static final List<Integer> LONGER_ENCODINGS = List.of(0x80, 0x800, 0x10000);

    private static final int BITS_PER_CONTINUATION = 6;

    record Range(int first, int last) {}

    /** Takes the first and the last code point of each range. */
    static CodePoints of(int... bounds) {
        return new CodePoints(IntStream.range(0, bounds.length / 2)
                .mapToObj(i -> new Range(bounds[2 * i], bounds[2 * i + 1]))
                .toList());
    }

    boolean contains(int codePoint) {
        for (Range range : ranges) {
            if (range.first <= codePoint && codePoint <= range.last) {
                return true;
            }
        }
        return false;
    }

    /** Its ranges are ordered and apart. */
    CodePoints complement() {
        List<Range> gaps = new ArrayList<>();
        int next = 0;
        for (Range range :
                ranges.stream().sorted(Comparator.comparingInt(Range::first)).toList()) {
            if (range.first > next) {
                gaps.add(new Range(next, range.first - 1));
            }
            next = Math.max(next, range.last + 1);
        }
        if (next <= Character.MAX_CODE_POINT) {
            gaps.add(new Range(next, Character.MAX_CODE_POINT));
        }
        return new CodePoints(gaps);
    }

    /** One of these characters within a JSON string, escaped only if it must be. The set must have no surrogates. */
    GrammarRule toJsonRule() {
        List<GrammarRule> options = new ArrayList<>();
        var plain = new StringBuilder();
        int beyondAscii = LONGER_ENCODINGS.get(0);
        for (Range range : complement().complement().ranges) {
            for (int each = range.first; each <= range.last && each < beyondAscii; each++) {
                char[] spelled = JsonStringEncoder.getInstance().quoteAsString(Character.toString(each));
                if (spelled.length == 1) {
                    plain.append(spelled);
                } else {
                    options.add(GrammarRule.literal(new String(spelled)));
                }
            }
            if (range.last >= beyondAscii) {
                options.add(utf8(Math.max(beyondAscii, range.first), range.last));
            }
        }
        options.add(GrammarRule.oneOf(plain.toString()));
        return GrammarRule.choice(options);
    }

    /** Splits a range until each byte of its encodings varies independently of the others. */
    private static GrammarRule utf8(int first, int last) {
        byte[] low = Character.toString(first).getBytes(StandardCharsets.UTF_8);
        byte[] high = Character.toString(last).getBytes(StandardCharsets.UTF_8);
        if (low.length != high.length) {
            return split(first, LONGER_ENCODINGS.get(low.length - 1), last);
        }
        for (int tail = 1; tail < low.length; tail++) {
            int mask = (1 << (BITS_PER_CONTINUATION * tail)) - 1;
            if ((first | mask) < last && ((first & mask) != 0 || (last & mask) != mask)) {
                return split(first, (first & mask) != 0 ? (first | mask) + 1 : last & ~mask, last);
            }
        }
        return GrammarRule.sequence(IntStream.range(0, low.length)
                .mapToObj(i -> GrammarRule.range(Byte.toUnsignedInt(low[i]), Byte.toUnsignedInt(high[i])))
                .toList());
    }

    private static GrammarRule split(int first, int middle, int last) {
        return GrammarRule.choice(utf8(first, middle - 1), utf8(middle, last));
    }
}
