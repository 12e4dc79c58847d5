package computer.autonet.ml.grammar;

import computer.autonet.ml.grammar.PatternTerms.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a regular expression of ECMA-262. Each part becomes a function that puts it before the term of what follows. */
final class PatternParser {
    static final int MAX_LENGTH = 4_096;
    private static final int MAX_NESTING = 32;

    private static final Pattern QUANTIFIER = Pattern.compile("(?:([*+?])|\\{(\\d++)(,(\\d*+))?})\\??");
    private static final Pattern GROUP_START = Pattern.compile("\\((?:\\?(?:[:=!]|P?<\\w++>)|(?!\\?))");
    private static final Pattern HEX_ESCAPE = Pattern.compile("x\\p{XDigit}{2}|u\\p{XDigit}{4}|u\\{\\p{XDigit}{1,6}}");
    private static final CodePoints DOT =
            CodePoints.of('\n', '\n', '\r', '\r', 0x2028, 0x2029).complement();
    private static final CodePoints DIGIT = CodePoints.of('0', '9');
    private static final CodePoints WORD = CodePoints.of('0', '9', 'A', 'Z', '_', '_', 'a', 'z');
    private static final CodePoints SPACE = CodePoints.of(
            '\t', '\r', ' ', ' ', 0xa0, 0xa0, 0x1680, 0x1680, 0x2000, 0x200a, 0x2028, 0x2029, 0x202f, 0x202f, 0x205f,
            0x205f, 0x3000, 0x3000, 0xfeff, 0xfeff);

    private final String source;
    private final PatternTerms terms;
    private int position;

    private PatternParser(String source, PatternTerms terms) {
        this.source = source;
        this.terms = terms;
    }

    /** The strings that contain a match. */
    static Term parse(String source, PatternTerms terms) {
        if (source.length() > MAX_LENGTH) {
            throw new PatternException("has more than " + MAX_LENGTH + " characters");
        }
        var parser = new PatternParser(source, terms);
        UnaryOperator<Term> whole = parser.alternatives(0);
        parser.require(parser.position == source.length(), "an unmatched parenthesis");
        return terms.skip(0, whole.apply(terms.anything));
    }

    private UnaryOperator<Term> alternatives(int depth) {
        require(depth <= MAX_NESTING, "more than " + MAX_NESTING + " nested groups");
        List<List<UnaryOperator<Term>>> options = new ArrayList<>();
        do {
            List<UnaryOperator<Term>> parts = new ArrayList<>();
            while (position < source.length() && "|)".indexOf(source.charAt(position)) < 0) {
                parts.add(quantified(atom(depth)));
            }
            options.add(parts);
        } while (take("|"));
        return next -> terms.anyOf(
                options.stream().map(parts -> terms.sequence(parts, next)).toList());
    }

    private UnaryOperator<Term> quantified(UnaryOperator<Term> body) {
        Optional<Matcher> found = take(QUANTIFIER);
        if (found.isEmpty()) {
            return body;
        }
        Matcher quantifier = found.get();
        String sign = quantifier.group(1);
        if (sign != null) {
            return next ->
                    terms.repeat(body, sign.equals("+") ? 1 : 0, sign.equals("?") ? 1 : GrammarRule.UNBOUNDED, next);
        }
        int min = count(quantifier.group(2));
        int max = quantifier.group(3) == null ? min : count(quantifier.group(4));
        require(min <= max, "a repetition whose bounds are reversed");
        return next -> terms.repeat(body, min, max, next);
    }

    private static int count(String digits) {
        return digits.isEmpty() ? GrammarRule.UNBOUNDED : (int) Double.parseDouble(digits);
    }

    private UnaryOperator<Term> atom(int depth) {
        require(take(QUANTIFIER).isEmpty() && !take("{,"), "a malformed repetition");
        if (source.startsWith("(", position)) {
            return group(depth);
        }
        if (take("^") || take("\\A")) {
            return next -> terms.allOf(List.of(terms.start, next));
        }
        if (take("$") || take("\\z") || take("\\Z")) {
            return next -> terms.allOf(List.of(terms.end, next));
        }
        CodePoints allowed = take(".") ? DOT : take("[") ? characterClass() : character();
        return next -> terms.character(allowed, next);
    }

    private UnaryOperator<Term> group(int depth) {
        String opening = take(GROUP_START).map(Matcher::group).orElse("");
        require(!opening.isEmpty(), "an unsupported group, such as a lookbehind or a flag,");
        UnaryOperator<Term> body = alternatives(depth + 1);
        require(take(")"), "an unmatched parenthesis");
        return switch (opening) {
            case "(?=" -> next -> terms.allOf(List.of(body.apply(terms.anything), next));
            case "(?!" -> next -> terms.allOf(List.of(terms.not(body.apply(terms.anything)), next));
            default -> body;
        };
    }

    private CodePoints characterClass() {
        boolean negated = take("^");
        List<CodePoints.Range> ranges = new ArrayList<>();
        while (!take("]")) {
            CodePoints item = character();
            if (isSingle(item) && !source.startsWith("-]", position) && take("-")) {
                CodePoints last = character();
                int from = item.ranges().get(0).first();
                int to = last.ranges().get(0).first();
                require(isSingle(last) && from <= to, "a malformed range");
                item = CodePoints.of(from, to);
            }
            ranges.addAll(item.ranges());
        }
        return negated ? new CodePoints(ranges).complement() : new CodePoints(ranges);
    }

    private static boolean isSingle(CodePoints set) {
        return set.equals(single(set.ranges().get(0).first()));
    }

    private static CodePoints single(int codePoint) {
        return CodePoints.of(codePoint, codePoint);
    }

    private CodePoints character() {
        if (!take("\\")) {
            return single(nextCodePoint());
        }
        Optional<Matcher> hex = take(HEX_ESCAPE);
        if (hex.isPresent()) {
            int value = Integer.parseInt(hex.get().group().replaceAll("[xu{}]", ""), 16);
            require(
                    Character.isValidCodePoint(value) && Character.getType(value) != Character.SURROGATE,
                    "an escape that is no whole character");
            return single(value);
        }
        int letter = nextCodePoint();
        return switch (letter) {
            case 'd' -> DIGIT;
            case 'D' -> DIGIT.complement();
            case 'w' -> WORD;
            case 'W' -> WORD.complement();
            case 's' -> SPACE;
            case 'S' -> SPACE.complement();
            case 't', 'n', 'v', 'f', 'r' -> single('\t' + "tnvfr".indexOf(letter));
            default -> {
                // Which other characters are letters depends on the JDK.
                require(
                        letter >= 0x80 || !Character.isLetterOrDigit(letter),
                        "the unsupported escape \\" + Character.toString(letter));
                yield single(letter);
            }
        };
    }

    private int nextCodePoint() {
        require(position < source.length(), "an unfinished class or escape");
        int codePoint = source.codePointAt(position);
        position += Character.charCount(codePoint);
        return codePoint;
    }

    private boolean take(String text) {
        boolean found = source.startsWith(text, position);
        position += found ? text.length() : 0;
        return found;
    }

    private Optional<Matcher> take(Pattern token) {
        Optional<Matcher> found = Optional.of(token.matcher(source).region(position, source.length()))
                .filter(Matcher::lookingAt);
        position = found.map(Matcher::end).orElse(position);
        return found;
    }

    private void require(boolean valid, String finding) {
        if (!valid) {
            throw new PatternException("has " + finding + " at position " + position);
        }
    }
}
