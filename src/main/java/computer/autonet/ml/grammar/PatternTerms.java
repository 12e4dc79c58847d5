package computer.autonet.ml.grammar;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Sets of strings with union, intersection and complement, and their derivatives (Brzozowski, 1964). A term describes the whole rest of
 * a string, so a lookahead is an intersection. Equal combinations are the same object.
 */
final class PatternTerms {
    /** Bounds the recursion through terms that read no character. */
    private static final int MAX_DEPTH = 400;

    /** A new term is kept, and so costs more than a visit. */
    private static final int STEPS_PER_TERM = 16;

    /** Stands in for the character after a string's last. */
    private static final int END_OF_TEXT = -1;

    private enum Kind {
        CHARACTER,
        ANY_OF,
        ALL_OF,
        NOT,
        START,
        END,
        LOOP
    }

    static final class Term {
        private final Kind kind;
        private final List<Term> parts = new ArrayList<>();
        private CodePoints characters = CodePoints.ALL;
        private boolean entered;

        private Term(Kind kind) {
            this.kind = kind;
        }
    }

    private record Combination(Kind kind, Set<Term> parts) {}

    final Term nothing = new Term(Kind.ANY_OF);
    final Term anything = new Term(Kind.ALL_OF);
    final Term start = new Term(Kind.START);
    final Term end = new Term(Kind.END);

    private final Map<Combination, Term> combinations = new HashMap<>();
    private final TreeSet<Integer> borders = new TreeSet<>(
            List.of(0, (int) Character.MIN_SURROGATE, Character.MAX_SURROGATE + 1, Character.MAX_CODE_POINT + 1));
    private final IntConsumer budget;

    /** @param budget is told of all work, in steps, and throws when there is too much */
    PatternTerms(IntConsumer budget) {
        this.budget = budget;
    }

    private Term create(Kind kind, Collection<Term> parts) {
        budget.accept(STEPS_PER_TERM + parts.size());
        var term = new Term(kind);
        term.parts.addAll(parts);
        return term;
    }

    Term character(CodePoints allowed, Term next) {
        budget.accept(allowed.ranges().size());
        allowed.ranges().forEach(range -> borders.addAll(List.of(range.first(), range.last() + 1)));
        Term term = create(Kind.CHARACTER, List.of(next));
        term.characters = allowed;
        return term;
    }

    /** @param body puts one repetition before a term */
    Term repeat(UnaryOperator<Term> body, int min, int max, Term next) {
        budget.accept(max == GrammarRule.UNBOUNDED ? min : max);
        Term rest = next;
        if (max == GrammarRule.UNBOUNDED) {
            rest = create(Kind.LOOP, List.of());
            rest.parts.add(anyOf(List.of(body.apply(rest), next)));
        } else {
            for (int i = min; i < max; i++) {
                rest = anyOf(List.of(body.apply(rest), next));
            }
        }
        for (int i = 0; i < min; i++) {
            rest = body.apply(rest);
        }
        return rest;
    }

    /** Each part puts itself before a term. */
    Term sequence(List<UnaryOperator<Term>> parts, Term next) {
        budget.accept(1 + parts.size());
        Term rest = next;
        for (int i = parts.size() - 1; i >= 0; i--) {
            rest = parts.get(i).apply(rest);
        }
        return rest;
    }

    /** At least {@code min} characters of any kind, and then a term. */
    Term skip(int min, Term next) {
        return repeat(rest -> character(CodePoints.ALL, rest), min, GrammarRule.UNBOUNDED, next);
    }

    Term anyOf(List<Term> options) {
        return combine(nothing, anything, options);
    }

    Term allOf(List<Term> conditions) {
        return combine(anything, nothing, conditions);
    }

    Term not(Term term) {
        if (term.equals(nothing) || term.equals(anything)) {
            return when(term.equals(nothing));
        }
        return shared(Kind.NOT, Set.of(term));
    }

    private Term when(boolean condition) {
        return condition ? anything : nothing;
    }

    private Term combine(Term neutral, Term absorbing, List<Term> terms) {
        Set<Term> parts = new LinkedHashSet<>();
        for (Term term : terms) {
            List<Term> flat = term.kind == neutral.kind ? term.parts : List.of(term);
            budget.accept(flat.size());
            parts.addAll(flat);
        }
        if (parts.isEmpty() || parts.contains(absorbing)) {
            return parts.isEmpty() ? neutral : absorbing;
        }
        return parts.size() == 1 ? parts.iterator().next() : shared(neutral.kind, parts);
    }

    private Term shared(Kind kind, Set<Term> parts) {
        return combinations.computeIfAbsent(new Combination(kind, parts), key -> create(kind, parts));
    }

    /** The ranges within which no term tells characters apart, without the surrogates. */
    List<CodePoints.Range> alphabet() {
        List<Integer> sorted = List.copyOf(borders);
        return IntStream.range(1, sorted.size())
                .mapToObj(i -> new CodePoints.Range(sorted.get(i - 1), sorted.get(i) - 1))
                .filter(range -> Character.getType(range.first()) != Character.SURROGATE)
                .toList();
    }

    boolean mayEnd(Term term, boolean atStart) {
        return after(term, END_OF_TEXT, atStart).equals(anything);
    }

    /** What may follow a character. */
    Term after(Term term, int codePoint, boolean atStart) {
        return derive(term, codePoint, atStart, 0);
    }

    private Term derive(Term term, int codePoint, boolean atStart, int depth) {
        budget.accept(1 + term.characters.ranges().size() / 4);
        if (depth > MAX_DEPTH) {
            throw PatternException.tooComplex();
        }
        if (term.kind == Kind.CHARACTER) {
            return term.characters.contains(codePoint) ? term.parts.get(0) : nothing;
        }
        // A repetition that has read nothing adds no strings.
        if (term.entered) {
            return nothing;
        }
        term.entered = true;
        List<Term> parts = new ArrayList<>();
        for (Term part : term.parts) {
            Term rest = derive(part, codePoint, atStart, depth + 1);
            parts.add(rest);
            if (term.kind == Kind.ALL_OF && rest.equals(nothing)) {
                break;
            }
        }
        term.entered = false;
        return switch (term.kind) {
            case START -> when(atStart);
            case END -> when(codePoint == END_OF_TEXT);
            case NOT -> not(parts.get(0));
            case ALL_OF -> allOf(parts);
            default -> anyOf(parts);
        };
    }
}
