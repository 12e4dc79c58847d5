package computer.autonet.port.language;

import java.util.List;

/** The texts that a constrained generation may write. Immutable. */
public interface OutputGrammar {
    /** A deterministic automaton over UTF-8 bytes. It may build its states as they are reached, and is not thread-safe. */
    interface Automaton {
        int START = 0;
        int REJECTED = -1;

        /** The state after a byte from 0 to 255, or {@link #REJECTED} if no allowed text continues with it. */
        int next(int state, int unsignedByte);

        /** Whether the text may end in this state. */
        boolean mayEnd(int state);

        /** Whether the text must end in this state. */
        boolean mustEnd(int state);

        /** Whether the text is unconstrained here, so that special tokens without a spelling are allowed too. */
        default boolean isFreeText(int state) {
            return false;
        }

        /** Lets the automaton forget all other states, and returns this one's id from now on. Ids are never reused. */
        default int retain(int state) {
            return state;
        }
    }

    /** An automaton with a limit on its work has reached it. That ends the generation. */
    final class LimitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public LimitException() {
            super("the grammar takes too much work", null, false, false);
        }
    }

    Automaton newAutomaton();

    /** Special tokens, such as {@code [TOOL_CALLS]}, that count as their spelling in the grammar and in the text. */
    default List<String> spelledSpecialTokens() {
        return List.of();
    }
}
