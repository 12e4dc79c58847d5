package computer.autonet.port.language;

import java.util.List;
import java.util.Optional;

/**
 * The result of a generation; {@code text} is the concatenated text of its tokens.
 *
 * @param search present if it has compared {@link WholeChoices}
 */
public record GeneratedText(String text, List<GeneratedToken> tokens, Finish finish, Optional<Search> search) {
    /**
     * The comparison of choices.
     *
     * @param probability that the model, left free, gives the chosen answer; 0 if that is cut
     * @param tokens how many the model has read after the prompt
     */
    public record Search(double probability, int tokens) {}

    /** Why generation ended. */
    public enum Finish {
        /** The last token is one of the model's end tokens. */
        END,
        /** A stop string appeared. */
        STOP,
        /** The token limit or the end of the context was reached. */
        LENGTH,
        CANCELLED,
        /** The grammar's automaton, or the search for a choice, has reached its limit of work. */
        GRAMMAR_LIMIT
    }

    public GeneratedText {
        tokens = List.copyOf(tokens);
    }

    public GeneratedText(String text, List<GeneratedToken> tokens, Finish finish) {
        this(text, tokens, finish, Optional.empty());
    }

    public int[] ids() {
        return tokens.stream().mapToInt(GeneratedToken::id).toArray();
    }
}
