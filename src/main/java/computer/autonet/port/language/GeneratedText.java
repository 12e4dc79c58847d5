package computer.autonet.port.language;

import java.util.List;

/** The result of a generation; {@code text} is the concatenated text of its tokens. */
public record GeneratedText(String text, List<GeneratedToken> tokens, Finish finish) {
    /** Why generation ended. */
    public enum Finish {
        /** The last token is one of the model's end tokens. */
        END,
        /** A stop string appeared. */
        STOP,
        /** The token limit or the end of the context was reached. */
        LENGTH,
        CANCELLED,
        /** The grammar's automaton has reached its limit of work. */
        GRAMMAR_LIMIT
    }

    public GeneratedText {
        tokens = List.copyOf(tokens);
    }

    public int[] ids() {
        return tokens.stream().mapToInt(GeneratedToken::id).toArray();
    }
}
