package computer.autonet.ml.data.document;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataLimits;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Splits the sections of a text into spans that fit a model (BATCH-21). Only white space lies between the spans. Each was tested whole,
 * because a text's tokens are not the sum of its parts'.
 */
public final class TextSplitter {
    /** A little more than 256 tokens of prose, so that one test usually bounds the search. */
    private static final int FIRST_WINDOW = 1_536;

    private static final int MAX_WINDOW = DataLimits.MAX_ROW_CHARS / 4;

    private static final Pattern ITEM_OR_TABLE_ROW = Pattern.compile("\\||([-+*]|\\d{1,9}+[.)])[ \\t]");

    /** Also those of Arabic, Devanagari and Ethiopic. */
    private static final String SENTENCE_ENDS = ".!?\u2026\u061F\u0964\u1362";

    private static final String CJK_SENTENCE_ENDS = "\u3002\uFF01\uFF1F";
    private static final String CJK_PAUSES = "\u3001\uFF0C\uFF1A\uFF1B";
    private static final String CLOSERS = "\"')]*_\u2019\u201D\u300D\u300F\uFF09";

    /** Where a span may end, the best first. */
    private enum Break {
        BLOCK,
        BLANK_LINE,
        ITEM,
        SENTENCE,
        LINE,
        WORD,
        CHARACTER,
        NONE
    }

    /** Indices of the text's string. */
    public record Span(int start, int end) {}

    private final String text;
    private final Outline outline;

    public TextSplitter(String text, Outline outline) {
        this.text = text;
        this.outline = outline;
    }

    /** If not even one character {@code fits}, as beside a long query, the rest of the section is one span. */
    public List<Span> split(Outline.Section section, Predicate<String> fits) {
        List<Span> spans = new ArrayList<>();
        int end = trimmed(section.start(), section.end());
        int body = skipSpace(section.body(), end);
        for (int start = skipSpace(section.start(), end); start < end; ) {
            Cancellation.check();
            int next = nextStart(start, body, end, fits);
            spans.add(new Span(start, trimmed(start, next)));
            start = next;
        }
        return spans;
    }

    private int nextStart(int start, int body, int end, Predicate<String> fits) {
        int limit = start;
        for (int window = FIRST_WINDOW; window <= MAX_WINDOW; window *= 2) {
            limit = Math.min(end, start + window);
            limit += limit < end && Character.isLowSurrogate(text.charAt(limit)) ? 1 : 0;
            if (!fits.test(text.substring(start, trimmed(start, limit)))) {
                break;
            }
            if (limit == end) {
                return end;
            }
        }
        Break[] breaks = IntStream.rangeClosed(start + 1, Math.min(end - 1, skipSpace(limit, end)))
                .mapToObj(this::breakBefore)
                .toArray(Break[]::new);
        // A heading stays with the start of its text, unless that would cut a word.
        for (int after : start < body ? List.of(body, start) : List.of(start)) {
            Break worst = after == start ? Break.CHARACTER : Break.WORD;
            for (Break kind : EnumSet.range(Break.BLOCK, worst)) {
                int[] places = IntStream.rangeClosed(after + 1, start + breaks.length)
                        .filter(at -> breaks[at - start - 1] == kind)
                        .toArray();
                OptionalInt found = lastFitting(start, places, fits);
                if (found.isPresent()) {
                    return found.getAsInt();
                }
            }
        }
        return end;
    }

    private OptionalInt lastFitting(int start, int[] places, Predicate<String> fits) {
        int fitting = -1;
        for (int tooLong = places.length; tooLong - fitting > 1; ) {
            int middle = (fitting + tooLong) / 2;
            if (fits.test(text.substring(start, trimmed(start, places[middle])))) {
                fitting = middle;
            } else {
                tooLong = middle;
            }
        }
        return fitting < 0 ? OptionalInt.empty() : OptionalInt.of(places[fitting]);
    }

    private Break breakBefore(int at) {
        char next = text.charAt(at);
        if (isSpace(next) || Character.isLowSurrogate(next)) {
            return Break.NONE;
        }
        if (outline.blocks().get(at)) {
            return Break.BLOCK;
        }
        int gap = trimmed(0, at);
        int lineEnds = gap == at ? 0 : lineEnds(text, gap, at);
        if (lineEnds > 1) {
            return Break.BLANK_LINE;
        }
        if (lineEnds == 1
                && ITEM_OR_TABLE_ROW.matcher(text).region(at, text.length()).lookingAt()) {
            return Break.ITEM;
        }
        int last = gap > 1 && CLOSERS.indexOf(text.charAt(gap - 1)) >= 0 ? gap - 2 : gap - 1;
        char mark = text.charAt(last);
        boolean numbered = lineEnds == 0 && last > 0 && text.charAt(last - 1) >= '0' && text.charAt(last - 1) <= '9';
        if ((CJK_SENTENCE_ENDS.indexOf(mark) >= 0 && CLOSERS.indexOf(next) < 0)
                || (gap < at && SENTENCE_ENDS.indexOf(mark) >= 0 && !numbered)) {
            return Break.SENTENCE;
        }
        if (lineEnds == 1) {
            return Break.LINE;
        }
        return gap < at || CJK_PAUSES.indexOf(mark) >= 0 ? Break.WORD : Break.CHARACTER;
    }

    /** Whether a text has no span. */
    public static boolean isBlank(String text) {
        return text.chars().allMatch(TextSplitter::isSpace);
    }

    /** Also no-break spaces, which are all that some texts from the web have. */
    private static boolean isSpace(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    /** Counts LF, CR LF and CR. */
    public static int lineEnds(String text, int start, int end) {
        int count = 0;
        for (int at = start; at < end; at++) {
            char c = text.charAt(at);
            count += c == '\n' || (c == '\r' && !text.startsWith("\n", at + 1)) ? 1 : 0;
        }
        return count;
    }

    private int skipSpace(int start, int end) {
        int at = start;
        while (at < end && isSpace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private int trimmed(int start, int end) {
        int at = end;
        while (at > start && isSpace(text.charAt(at - 1))) {
            at--;
        }
        return at;
    }
}
