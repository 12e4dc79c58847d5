package computer.autonet.ml.grammar;

import static computer.autonet.ml.grammar.ReasoningMode.END_TAG;
import static computer.autonet.ml.grammar.ReasoningMode.OPENINGS;

import computer.autonet.port.language.OutputGrammar;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Free reasoning before an answer that follows a grammar. A tool call that the model only considers is not constrained. */
public record ReasoningGrammar(ReasoningMode mode, OutputGrammar answer, boolean spellsTags) implements OutputGrammar {
    /** Excludes no token. */
    static final OutputGrammar ANY_ANSWER = AnyText::new;

    /** Bounds the space before an answer that is not free text. */
    private static final int MAX_SPACES = 2;

    private static final List<String> PARTIAL_OPENINGS = OPENINGS.stream()
            .flatMap(opening -> IntStream.range(0, opening.length()).mapToObj(end -> opening.substring(0, end)))
            .distinct()
            .toList();

    @Override
    public Automaton newAutomaton() {
        return mode == ReasoningMode.NONE ? answer.newAutomaton() : new Phases(mode, answer.newAutomaton());
    }

    @Override
    public List<String> spelledSpecialTokens() {
        return spellsTags
                ? Stream.concat(answer.spelledSpecialTokens().stream(), Stream.of(ReasoningMode.START_TAG, END_TAG))
                        .toList()
                : answer.spelledSpecialTokens();
    }

    private static final class AnyText implements Automaton {
        @Override
        public int next(int state, int unsignedByte) {
            return START;
        }

        @Override
        public boolean mayEnd(int state) {
            return true;
        }

        @Override
        public boolean mustEnd(int state) {
            return false;
        }

        @Override
        public boolean isFreeText(int state) {
            return true;
        }
    }

    /** Its states are, in order: the partial openings, the matched bytes of the end tag, the spaces after it, and the answer's. */
    private static final class Phases implements Automaton {
        private final Automaton answer;
        private final int firstReasoning;
        private final int firstSpace;
        private final int firstAnswer;

        Phases(ReasoningMode mode, Automaton answer) {
            this.answer = answer;
            firstReasoning = mode == ReasoningMode.OPENED ? START : PARTIAL_OPENINGS.size();
            firstSpace = firstReasoning + END_TAG.length();
            firstAnswer = firstSpace + MAX_SPACES;
        }

        @Override
        public int next(int state, int unsignedByte) {
            if (state < firstReasoning) {
                return afterBeginning(PARTIAL_OPENINGS.get(state) + (char) unsignedByte);
            }
            if (state < firstSpace) {
                return unsignedByte == END_TAG.charAt(state - firstReasoning)
                        ? state + 1
                        : firstReasoning + (unsignedByte == END_TAG.charAt(0) ? 1 : 0);
            }
            if (state < firstAnswer && ReasoningMode.isSpace(unsignedByte)) {
                return answer.isFreeText(START) ? state : state + 1;
            }
            int next = answer.next(inAnswer(state), unsignedByte);
            return next == REJECTED ? REJECTED : firstAnswer + next;
        }

        /** Each character of the text stands for a byte. */
        private int afterBeginning(String text) {
            if (OPENINGS.contains(text)) {
                return firstReasoning;
            }
            if (PARTIAL_OPENINGS.contains(text)) {
                return PARTIAL_OPENINGS.indexOf(text);
            }
            int state = firstAnswer;
            for (int i = 0; i < text.length() && state != REJECTED; i++) {
                state = next(state, text.charAt(i));
            }
            return state;
        }

        private int inAnswer(int state) {
            return Math.max(START, state - firstAnswer);
        }

        @Override
        public boolean mayEnd(int state) {
            return answer.mayEnd(inAnswer(state));
        }

        @Override
        public boolean mustEnd(int state) {
            return answer.mustEnd(inAnswer(state));
        }

        @Override
        public boolean isFreeText(int state) {
            return answer.isFreeText(inAnswer(state));
        }

        @Override
        public int retain(int state) {
            return state < firstAnswer ? state : firstAnswer + answer.retain(inAnswer(state));
        }
    }
}
