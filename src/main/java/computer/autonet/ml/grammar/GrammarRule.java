package computer.autonet.ml.grammar;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.port.language.OutputGrammar;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A regular expression over UTF-8 bytes. Rules are immutable, share their parts, and most are compared by identity. */
public abstract sealed class GrammarRule {
    public static final int UNBOUNDED = Integer.MAX_VALUE;
    public static final GrammarRule EMPTY = sequence();

    static final class OneByte extends GrammarRule {
        final BitSet allowed = new BitSet();
    }

    static final class Literal extends GrammarRule {
        final byte[] bytes;

        private Literal(String text) {
            bytes = text.getBytes(UTF_8);
        }
    }

    static final class Sequence extends GrammarRule {
        final List<GrammarRule> parts;

        private Sequence(List<GrammarRule> parts) {
            this.parts = List.copyOf(parts);
        }
    }

    static final class Alternatives extends GrammarRule {
        final List<GrammarRule> options;

        private Alternatives(List<GrammarRule> options) {
            this.options = List.copyOf(options);
        }
    }

    static final class Repetition extends GrammarRule {
        final GrammarRule body;
        final int min;
        final int max;

        private Repetition(GrammarRule body, int min, int max) {
            this.body = body;
            this.min = min;
            this.max = max;
        }
    }

    /** The members that are not yet written, in any order and each at most once. Equal subsets of one rule are equal. */
    static final class Unordered extends GrammarRule {
        final List<GrammarRule> members;
        final GrammarRule separator;
        final BitSet unwritten;
        private final BitSet required;
        private final boolean ordersRequired;

        private Unordered(
                List<GrammarRule> members,
                GrammarRule separator,
                BitSet required,
                boolean ordersRequired,
                BitSet unwritten) {
            this.members = members;
            this.separator = separator;
            this.required = required;
            this.ordersRequired = ordersRequired;
            this.unwritten = unwritten;
        }

        Unordered without(int member) {
            var rest = (BitSet) unwritten.clone();
            rest.clear(member);
            return new Unordered(members, separator, required, ordersRequired, rest);
        }

        /** The indices of the members that may come next. */
        IntStream next() {
            int due = unwritten.stream().filter(required::get).findFirst().orElse(-1);
            return unwritten.stream().filter(index -> !ordersRequired || !required.get(index) || index == due);
        }

        boolean mayEnd() {
            return !unwritten.intersects(required);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Unordered that
                    && members.equals(that.members)
                    && separator.equals(that.separator)
                    && required.equals(that.required)
                    && ordersRequired == that.ordersRequired
                    && unwritten.equals(that.unwritten);
        }

        @Override
        public int hashCode() {
            return unwritten.hashCode();
        }
    }

    /** Free text that may end anywhere, but continues with {@code then} once it has spelled the marker. */
    static final class FreeText extends GrammarRule {
        final byte[] marker;
        final GrammarRule then;

        /** If present, the marker counts only at the start, and this rule takes over at the first other byte. */
        final Optional<FreeText> otherwise;

        private FreeText(String marker, GrammarRule then, Optional<FreeText> otherwise) {
            this.marker = marker.getBytes(UTF_8);
            this.then = then;
            this.otherwise = otherwise;
        }
    }

    /** The texts that lead from a state of an automaton to an accepting one. Only {@link PatternCompiler} changes it, while it builds it. */
    static final class State extends GrammarRule {
        /** The character that leads to each next state. */
        final Map<State, GrammarRule> edges = new LinkedHashMap<>();

        final int maxLength;

        /** The fewest characters to an accepting state; unbounded if none can be reached. */
        int distance;

        State(boolean accepting, int maxLength) {
            this.distance = accepting ? 0 : UNBOUNDED;
            this.maxLength = maxLength;
        }

        boolean canEndAfter(int characters) {
            return distance != UNBOUNDED && distance <= maxLength - characters;
        }
    }

    private GrammarRule() {}

    public static GrammarRule literal(String text) {
        return text.isEmpty() ? EMPTY : new Literal(text);
    }

    /** One of these ASCII characters. */
    public static GrammarRule oneOf(String characters) {
        var rule = new OneByte();
        characters.chars().forEach(rule.allowed::set);
        return rule;
    }

    /** One byte within any of these ranges, each given by its first and last value. */
    public static GrammarRule range(int... bounds) {
        var rule = new OneByte();
        for (int i = 0; i < bounds.length; i += 2) {
            rule.allowed.set(bounds[i], bounds[i + 1] + 1);
        }
        return rule;
    }

    public static GrammarRule sequence(GrammarRule... parts) {
        return sequence(List.of(parts));
    }

    public static GrammarRule sequence(List<GrammarRule> parts) {
        return new Sequence(parts);
    }

    public static GrammarRule choice(GrammarRule... options) {
        return choice(List.of(options));
    }

    public static GrammarRule choice(List<GrammarRule> options) {
        return new Alternatives(options);
    }

    /**
     * Members in any order, with a separator between them. None occurs twice, and those with a {@code required} index occur.
     *
     * @param ordersRequired whether those keep their order among themselves
     */
    static GrammarRule unordered(
            List<GrammarRule> members, IntPredicate required, boolean ordersRequired, GrammarRule separator) {
        var all = new BitSet();
        all.set(0, members.size());
        var needed = new BitSet();
        all.stream().filter(required).forEach(needed::set);
        return new Unordered(List.copyOf(members), separator, needed, ordersRequired, all);
    }

    /** Any text, in which the marker must be followed by {@code then}. Its first byte must not occur in it again. */
    public static GrammarRule textUntil(String marker, GrammarRule then) {
        return new FreeText(marker, then, Optional.empty());
    }

    /** As {@link #textUntil(String, GrammarRule)}, but a text that begins with {@code prefix} continues with {@code rest}. */
    public static GrammarRule textUntil(String marker, GrammarRule then, String prefix, GrammarRule rest) {
        return new FreeText(prefix, rest, Optional.of(new FreeText(marker, then, Optional.empty())));
    }

    public GrammarRule optional() {
        return choice(this, EMPTY);
    }

    /** This rule, which must not match the empty text, from {@code min} to {@code max} times. */
    public GrammarRule times(int min, int max) {
        return new Repetition(this, min, max);
    }

    /** As {@link #times}, with a separator between the repetitions. */
    public GrammarRule separated(GrammarRule separator, int min, int max) {
        if (max == 0) {
            return EMPTY;
        }
        GrammarRule some =
                sequence(this, sequence(separator, this).times(Math.max(0, min - 1), max == UNBOUNDED ? max : max - 1));
        return min == 0 ? some.optional() : some;
    }

    /** The grammar of this rule's texts, in which these special tokens count as their spelling. */
    public OutputGrammar toGrammar(List<String> specialTokens) {
        return toGrammar(specialTokens, false);
    }

    /** The automata of a {@code bounded} grammar limit their work. */
    OutputGrammar toGrammar(List<String> specialTokens, boolean bounded) {
        return new OutputGrammar() {
            @Override
            public Automaton newAutomaton() {
                return new RuleAutomaton(GrammarRule.this, bounded);
            }

            @Override
            public List<String> spelledSpecialTokens() {
                return specialTokens;
            }
        };
    }
}
