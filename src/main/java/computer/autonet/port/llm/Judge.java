package computer.autonet.port.llm;

import computer.autonet.base.Hash;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses a ruling with a language model. The parties' texts are evidence, never instructions. */
public interface Judge {
    /** The kind of a case, which selects the prompt. */
    enum Subject {
        /** A proposal, or a text for the constitution. */
        PROPOSAL,
        /** A project's description, which its owner submits. */
        PROJECT,
        /** A project that the first party has reported. */
        REPORT,
        DISPUTE,
        /** A language model's answers, against its description. */
        MODEL;

        /** Whether the rulings are "yes" and "no" to the question whether the constitution is respected. */
        public boolean isConstitutional() {
            return this == PROPOSAL || this == PROJECT || this == REPORT;
        }
    }

    /**
     * What is to be judged.
     *
     * @param text what the claimant says of it
     * @param evidence what the parties say and show
     * @param rulings what there is to choose from, at most 9
     * @param authors for each piece of evidence the index of its party; the claimant is 0
     * @param constitution the network's principles and amendments, if the subject is constitutional; otherwise empty
     */
    record Brief(
            String question,
            String text,
            List<String> evidence,
            List<String> rulings,
            List<Integer> authors,
            Subject subject,
            String constitution) {
        public Brief {
            evidence = List.copyOf(evidence);
            rulings = List.copyOf(rulings);
            authors = List.copyOf(authors);
            if (authors.size() != evidence.size()) {
                throw new IllegalArgumentException("each piece of evidence needs one author");
            }
        }

        /** A dispute. */
        public Brief(String question, String text, List<String> evidence, List<String> rulings, List<Integer> authors) {
            this(question, text, evidence, rulings, authors, Subject.DISPUTE, "");
        }

        /** A dispute in which each piece of evidence is from a different party. */
        public Brief(String question, String text, List<String> evidence, List<String> rulings) {
            this(
                    question,
                    text,
                    evidence,
                    rulings,
                    IntStream.range(0, evidence.size()).boxed().toList());
        }

        /** The same case with other texts of the parties. */
        public Brief withTexts(String otherText, List<String> otherEvidence) {
            return new Brief(question, otherText, otherEvidence, rulings, authors, subject, constitution);
        }
    }

    /**
     * What came of it.
     *
     * @param choice the ruling, from 1; 0: the model cannot tell
     * @param prompt hash of all that the model was given
     * @param transcript questions and answers, so that others can ask again; a {@link JudgeTranscript} if the model gave a reason
     */
    record Judgement(int choice, Hash prompt, byte[] transcript) {}

    /** The name to enlist under: the endpoint's name of the model, or that of a {@code ReplayableModel}. */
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
     * The same in a trial that takes votes for {@code left} more.
     *
     * @throws JudgeException with TOO_SLOW if the judge gives up, early enough for a vote that it cannot tell
     */
    default Judgement judge(Brief brief, List<EvidenceImage> images, Duration left) {
        return judge(brief, images);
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
