package computer.autonet.ml.grammar;

import computer.autonet.ml.grammar.GrammarRule.Alternatives;
import computer.autonet.ml.grammar.GrammarRule.FreeText;
import computer.autonet.ml.grammar.GrammarRule.Literal;
import computer.autonet.ml.grammar.GrammarRule.OneByte;
import computer.autonet.ml.grammar.GrammarRule.Repetition;
import computer.autonet.ml.grammar.GrammarRule.Sequence;
import computer.autonet.ml.grammar.GrammarRule.Unordered;
import computer.autonet.port.language.OutputGrammar;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic automaton of a rule, built as its states are reached. A state is the set of the ways in which the text
 * can go on: its partial derivatives (Antimirov, 1996).
 *
 * <p>A bounded automaton counts its steps and its weight, which depend only on the calls so far. They decide a sold answer
 * (LLAMA-21), so neither the limits nor the way of counting may change.
 */
final class RuleAutomaton implements OutputGrammar.Automaton {
    private static final int BYTE_VALUES = 256;
    private static final int UNKNOWN = -2;

    /** Bounds the memory of counted repetitions, which reach new states for ever, to about 16 MB. */
    private static final int MAX_WEIGHT = 250_000;

    /** The same for a bounded automaton, of which a batch has many. */
    private static final int MAX_BOUNDED_WEIGHT = 100_000;

    /** What a bounded automaton may hold while it finds the tokens of one position. */
    private static final int MAX_PEAK_WEIGHT = 500_000;

    private static final int FIRST_STEPS = 10_000_000;
    private static final int STEPS_PER_TOKEN = 500_000;

    /** A state's transitions take as much memory as this many continuations. */
    private static final int STATE_WEIGHT = 16;

    private static final Continuation END = new Continuation(GrammarRule.EMPTY, 0, null);

    /** The rest of a rule from a position on, and what follows it. Only {@link #END} has no successor. */
    private static final class Continuation {
        final GrammarRule rule;
        final int position;
        private final @Nullable Continuation successor;
        private final int hash;

        Continuation(GrammarRule rule, int position, @Nullable Continuation successor) {
            this.rule = rule;
            this.position = position;
            this.successor = successor;
            this.hash = (rule.hashCode() * 31 + position) * 31 + Objects.hashCode(successor);
        }

        Continuation successor() {
            return Objects.requireNonNull(successor);
        }

        Continuation at(int other) {
            return new Continuation(rule, other, successor);
        }

        Continuation after(GrammarRule first) {
            return new Continuation(first, 0, this);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Continuation that
                    && hash == that.hash
                    && rule.equals(that.rule)
                    && position == that.position
                    && Objects.equals(successor, that.successor);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private final Map<Set<Continuation>, Integer> ids = new HashMap<>();
    private final List<Set<Continuation>> states = new ArrayList<>();
    private int[][] transitions = new int[1][];

    /** The id of the first state that is still held. Ids are never reused. */
    private int firstId = START;

    private int weight;

    private final boolean bounded;

    /** A step reads a byte with one continuation, or unfolds one. */
    private long stepsLeft = FIRST_STEPS;

    RuleAutomaton(GrammarRule rule) {
        this(rule, false);
    }

    RuleAutomaton(GrammarRule rule, boolean bounded) {
        this.bounded = bounded;
        idOf(expand(new ArrayDeque<>(List.of(END.after(rule)))));
    }

    @Override
    public int next(int state, int unsignedByte) {
        int[] row = transitions[state - firstId];
        if (row[unsignedByte] == UNKNOWN) {
            spend(continuations(state).size(), 0);
            Deque<Continuation> reached = new ArrayDeque<>();
            continuations(state).forEach(each -> read(each, unsignedByte, reached));
            int next = reached.isEmpty() ? REJECTED : idOf(expand(reached));
            alike(continuations(state), unsignedByte).stream().forEach(each -> row[each] = next);
        }
        return row[unsignedByte];
    }

    @Override
    public boolean mayEnd(int state) {
        return continuations(state).contains(END) || isFreeText(state);
    }

    @Override
    public boolean mustEnd(int state) {
        return continuations(state).equals(Set.of(END));
    }

    @Override
    public boolean isFreeText(int state) {
        return continuations(state).stream().anyMatch(each -> each.rule instanceof FreeText);
    }

    @Override
    public int retain(int state) {
        stepsLeft += STEPS_PER_TOKEN;
        if (weight < (bounded ? MAX_BOUNDED_WEIGHT : MAX_WEIGHT)) {
            return state;
        }
        Set<Continuation> kept = continuations(state);
        firstId += states.size();
        ids.clear();
        states.clear();
        transitions = new int[1][];
        weight = 0;
        return idOf(kept);
    }

    private void spend(int steps, int moreWeight) {
        stepsLeft -= steps;
        if (bounded && (stepsLeft < 0 || weight + moreWeight > MAX_PEAK_WEIGHT)) {
            throw new OutputGrammar.LimitException();
        }
    }

    private Set<Continuation> continuations(int state) {
        return states.get(state - firstId);
    }

    private int idOf(Set<Continuation> state) {
        return ids.computeIfAbsent(state, unused -> {
            int index = states.size();
            states.add(state);
            weight += STATE_WEIGHT + state.size();
            if (index == transitions.length) {
                transitions = Arrays.copyOf(transitions, 2 * index);
            }
            transitions[index] = new int[BYTE_VALUES];
            Arrays.fill(transitions[index], UNKNOWN);
            return firstId + index;
        });
    }

    /** The bytes that no continuation of a state tells from this one. */
    private static BitSet alike(Set<Continuation> state, int unsignedByte) {
        var alike = new BitSet(BYTE_VALUES);
        alike.set(0, BYTE_VALUES);
        for (Continuation each : state) {
            if (each.rule instanceof OneByte one) {
                if (one.allowed.get(unsignedByte)) {
                    alike.and(one.allowed);
                } else {
                    alike.andNot(one.allowed);
                }
            } else if (each.rule instanceof Literal literal && literal.bytes[each.position] != (byte) unsignedByte) {
                alike.clear(Byte.toUnsignedInt(literal.bytes[each.position]));
            } else if (!each.equals(END)) {
                alike.clear();
                alike.set(unsignedByte);
                break;
            }
        }
        return alike;
    }

    /** Adds what is left of a continuation after this byte, if it can read it. */
    private static void read(Continuation from, int unsignedByte, Deque<Continuation> reached) {
        if (from.rule instanceof OneByte one && one.allowed.get(unsignedByte)) {
            reached.add(from.successor());
        } else if (from.rule instanceof Literal literal && literal.bytes[from.position] == (byte) unsignedByte) {
            reached.add(from.position + 1 == literal.bytes.length ? from.successor() : from.at(from.position + 1));
        } else if (from.rule instanceof FreeText text) {
            if (text.marker[from.position] == (byte) unsignedByte) {
                boolean spelled = from.position + 1 == text.marker.length;
                reached.add(spelled ? from.successor().after(text.then) : from.at(from.position + 1));
            } else if (text.otherwise.isPresent()) {
                read(from.successor().after(text.otherwise.get()), unsignedByte, reached);
            } else {
                reached.add(from.at(text.marker[0] == (byte) unsignedByte ? 1 : 0));
            }
        }
    }

    /** Unfolds continuations until each is the end, or begins with a rule that reads a byte. */
    private Set<Continuation> expand(Deque<Continuation> open) {
        Set<Continuation> seen = new HashSet<>();
        Set<Continuation> state = new HashSet<>();
        while (!open.isEmpty()) {
            Continuation each = open.remove();
            boolean unseen = seen.add(each);
            spend(1, seen.size());
            if (!unseen) {
                continue;
            }
            if (each.rule instanceof Sequence sequence && !each.equals(END)) {
                int left = sequence.parts.size() - each.position;
                Continuation rest = left <= 1 ? each.successor() : each.at(each.position + 1);
                open.add(left == 0 ? rest : rest.after(sequence.parts.get(each.position)));
            } else if (each.rule instanceof Alternatives alternatives) {
                alternatives.options.forEach(option -> open.add(each.successor().after(option)));
            } else if (each.rule instanceof Unordered unordered) {
                expandMembers(each, unordered, open);
            } else if (each.rule instanceof GrammarRule.State reached) {
                expandEdges(each, reached, open);
            } else if (each.rule instanceof Repetition repetition) {
                if (each.position >= repetition.min) {
                    open.add(each.successor());
                }
                if (each.position < repetition.max) {
                    // Past its minimum, an unbounded repetition stops counting, so that its states recur.
                    boolean counts = repetition.max != GrammarRule.UNBOUNDED || each.position < repetition.min;
                    open.add((counts ? each.at(each.position + 1) : each).after(repetition.body));
                }
            } else {
                state.add(each);
            }
        }
        return state;
    }

    /** A position above 0 is the number of the member that was just written. So only the subsets that a text reaches are built. */
    private static void expandMembers(Continuation from, Unordered rule, Deque<Continuation> open) {
        boolean first = from.position == 0;
        Unordered rest = first ? rule : rule.without(from.position - 1);
        if (rest.mayEnd()) {
            open.add(from.successor());
        }
        rest.next().forEach(index -> {
            Continuation member = new Continuation(rest, index + 1, from.successor()).after(rest.members.get(index));
            open.add(first ? member : member.after(rest.separator));
        });
    }

    /** The position counts the characters so far, if their number is limited. */
    private static void expandEdges(Continuation from, GrammarRule.State state, Deque<Continuation> open) {
        if (state.distance == 0) {
            open.add(from.successor());
        }
        int length = state.maxLength == GrammarRule.UNBOUNDED ? 0 : from.position + 1;
        state.edges.forEach((target, character) -> {
            if (target.canEndAfter(length)) {
                open.add(new Continuation(target, length, from.successor()).after(character));
            }
        });
    }
}
