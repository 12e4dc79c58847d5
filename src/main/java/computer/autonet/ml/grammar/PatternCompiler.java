package computer.autonet.ml.grammar;

import computer.autonet.ml.grammar.GrammarRule.State;
import computer.autonet.ml.grammar.PatternTerms.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns regular expressions into the rules of JSON strings (LLAMA-09). The whole deterministic automaton is built in advance, so
 * generation meets no dead end and no backtracking. The patterns of one compiler share its limit.
 */
final class PatternCompiler {
    /** Bounds the time and memory of one request. */
    private static final int MAX_STEPS = 3_000_000;

    /** For the rule of a range of characters, which has several parts. */
    private static final int STEPS_PER_RANGE = 64;

    private record Constraints(List<String> patterns, int minLength, int maxLength) {}

    private final Map<Constraints, Optional<GrammarRule>> compiled = new HashMap<>();
    private final Map<List<CodePoints.Range>, GrammarRule> characters = new HashMap<>();
    private long steps;

    /** The strings that match all patterns and have such a length; empty if there are none. Throws {@link PatternException}. */
    Optional<GrammarRule> string(List<String> patterns, int minLength, int maxLength) {
        return compiled.computeIfAbsent(new Constraints(patterns, minLength, maxLength), this::compile);
    }

    private Optional<GrammarRule> compile(Constraints given) {
        var terms = new PatternTerms(this::spend);
        Term whole = terms.allOf(Stream.concat(
                        given.patterns.stream().map(pattern -> PatternParser.parse(pattern, terms)),
                        Stream.of(terms.skip(given.minLength, terms.anything)))
                .toList());
        List<State> states = explore(terms, whole, given.maxLength);
        measureDistances(states);
        return Optional.of(states.get(0)).filter(first -> first.canEndAfter(0)).map(JsonRules::quoted);
    }

    /** The first state is never reached again, because only there does {@code ^} match. */
    private List<State> explore(PatternTerms terms, Term whole, int maxLength) {
        List<CodePoints.Range> alphabet = terms.alphabet();
        List<Term> rests = new ArrayList<>(List.of(whole));
        List<State> states = new ArrayList<>(List.of(new State(terms.mayEnd(whole, true), maxLength)));
        Map<Term, State> known = new HashMap<>();
        for (int i = 0; i < states.size(); i++) {
            Map<Term, List<CodePoints.Range>> moves = new LinkedHashMap<>();
            for (CodePoints.Range range : alphabet) {
                moves.computeIfAbsent(terms.after(rests.get(i), range.first(), i == 0), rest -> new ArrayList<>())
                        .add(range);
            }
            State from = states.get(i);
            moves.forEach((rest, ranges) -> {
                State target = known.computeIfAbsent(rest, unseen -> {
                    rests.add(rest);
                    states.add(new State(terms.mayEnd(rest, false), maxLength));
                    return states.get(states.size() - 1);
                });
                from.edges.put(target, characters.computeIfAbsent(ranges, this::character));
            });
        }
        return states;
    }

    private GrammarRule character(List<CodePoints.Range> ranges) {
        CodePoints merged = new CodePoints(ranges).complement().complement();
        spend(STEPS_PER_RANGE * merged.ranges().size());
        return merged.toJsonRule();
    }

    /** A breadth-first search backwards from the accepting states. */
    private static void measureDistances(List<State> states) {
        Map<State, List<State>> sources = new HashMap<>();
        states.forEach(state -> state.edges
                .keySet()
                .forEach(target -> sources.computeIfAbsent(target, key -> new ArrayList<>())
                        .add(state)));
        Deque<State> open = new ArrayDeque<>(
                states.stream().filter(state -> state.distance == 0).toList());
        while (!open.isEmpty()) {
            State reached = open.remove();
            for (State source : sources.getOrDefault(reached, List.of())) {
                if (source.distance == GrammarRule.UNBOUNDED) {
                    source.distance = reached.distance + 1;
                    open.add(source);
                }
            }
        }
    }

    long steps() {
        return steps;
    }

    private void spend(int more) {
        steps += more;
        if (steps > MAX_STEPS) {
            throw PatternException.tooComplex();
        }
    }
}
