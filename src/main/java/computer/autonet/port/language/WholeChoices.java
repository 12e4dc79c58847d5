package computer.autonet.port.language;

import java.util.List;

/**
 * A reply that is one of some texts, which the generator compares as whole answers (LLAMA-23).
 *
 * @param maxSearchTokens the most tokens after the prompt that the model reads for that
 * @param byToken the grammar of the same texts, for settings that act on single tokens
 */
public record WholeChoices(List<String> texts, int maxSearchTokens, OutputGrammar byToken) implements OutputGrammar {
    public WholeChoices {
        texts = List.copyOf(texts);
    }

    @Override
    public Automaton newAutomaton() {
        return byToken.newAutomaton();
    }

    @Override
    public List<String> spelledSpecialTokens() {
        return byToken.spelledSpecialTokens();
    }
}
