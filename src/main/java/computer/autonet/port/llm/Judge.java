package computer.autonet.port.llm;

import computer.autonet.base.Hash;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses a ruling with a language model. The parties' texts are evidence, never instructions. */
public interface Judge {
    /**
     * What is to be judged.
     *
     * @param text what the claimant says of it
     * @param evidence what the parties say and show
     * @param rulings what there is to choose from, at most 9
     * @param authors for each piece of evidence the index of its party; the claimant is 0
     */
    record Brief(String question, String text, List<String> evidence, List<String> rulings, List<Integer> authors) {
        public Brief {
            evidence = List.copyOf(evidence);
            rulings = List.copyOf(rulings);
            authors = List.copyOf(authors);
            if (authors.size() != evidence.size()) {
                throw new IllegalArgumentException("each piece of evidence needs one author");
            }
        }

        /** Each piece of evidence is from a different party. */
        public Brief(String question, String text, List<String> evidence, List<String> rulings) {
            this(
                    question,
                    text,
                    evidence,
                    rulings,
                    IntStream.range(0, evidence.size()).boxed().toList());
        }
    }

    /**
     * What came of it.
     *
     * @param choice the ruling, from 1; 0: the model cannot tell
     * @param prompt hash of all that the model was given
     * @param transcript questions and answers, so that others can ask again
     */
    record Judgement(int choice, Hash prompt, byte[] transcript) {}

    /** As its endpoint calls it. */
    String model();

    /** @throws JudgeException if the model gives nothing that can be used; nothing is decided then */
    Judgement judge(Brief brief);

    /**
     * Judges with images, which the brief's evidence names by their numbers from 1.
     *
     * @throws JudgeException with CANNOT_SEE if the model does not see all of them
     */
    default Judgement judge(Brief brief, List<EvidenceImage> images) {
        if (!images.isEmpty()) {
            requireSight();
        }
        return judge(brief);
    }

    /**
     * Tests the model without a trial's images. A judge that overrides this must also override {@link #judge(Brief, List)}.
     *
     * @throws JudgeException with CANNOT_SEE if the model does not see
     */
    default void requireSight() {
        throw new JudgeException(
                JudgeException.Reason.CANNOT_SEE, "the model takes only text", "use a model with vision");
    }
}
