package computer.autonet.port.llm;

import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.Judge.Subject;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the matter of a trial into a judge's brief. Trials, replays and the exam share it. */
public final class Briefs {
    private static final List<String> YES_OR_NO = List.of("yes", "no");

    /** The question of JOIN-05. A court appends the amendments to it, as to the other constitutional questions. */
    private static final Pattern PROJECT_REVIEW =
            Pattern.compile("Does [0-9a-f]{64} respect all the principles\\?(\n\n.*)?", Pattern.DOTALL);

    private Briefs() {}

    /**
     * @param principles those of the network's genesis
     * @param authors for each piece of evidence the index of its party
     */
    public static Brief of(Matter matter, List<String> principles, List<String> evidence, List<Integer> authors) {
        List<String> rulings = matter.rulings().stream().map(Ruling::text).toList();
        String question = matter.question();
        String listed = String.join("; ", principles) + ".";
        String ofText = ConstitutionalText.question(principles);
        String ofReport = ReportTrial.question(principles);
        Matcher review = PROJECT_REVIEW.matcher(question);
        if (rulings.equals(YES_OR_NO)) {
            if (matter.parties().isEmpty() && question.startsWith(ofText)) {
                String constitution = listed + question.substring(ofText.length());
                return new Brief(question, matter.text(), evidence, rulings, authors, Subject.PROPOSAL, constitution);
            }
            if (matter.report().isPresent() && question.startsWith(ofReport)) {
                String constitution = listed + question.substring(ofReport.length());
                return new Brief(question, matter.text(), evidence, rulings, authors, Subject.REPORT, constitution);
            }
            String preamble = "Principles: " + listed + "\n\n";
            if (review.matches() && matter.text().startsWith(preamble)) {
                String amendments = review.group(1) == null ? "" : review.group(1);
                String description = matter.text().substring(preamble.length());
                return new Brief(
                        ofReport + amendments,
                        description,
                        evidence,
                        rulings,
                        authors,
                        Subject.PROJECT,
                        listed + amendments);
            }
        }
        return new Brief(question, matter.text(), evidence, rulings, authors);
    }
}
