package computer.autonet.port.language;

import java.util.List;

/**
 * One step of a generation. Log probabilities are the model's own, before temperature and top-p.
 *
 * @param text the text that became final with this token; an incomplete character or a possible stop string is held back
 * @param top the most probable tokens at this position, in descending order
 */
public record GeneratedToken(int id, String text, double logprob, List<Candidate> top) {
    /** A token that could have been chosen. */
    public record Candidate(int id, double logprob) {}

    public GeneratedToken {
        top = List.copyOf(top);
    }
}
