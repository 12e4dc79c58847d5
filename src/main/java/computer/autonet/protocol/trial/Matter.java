package computer.autonet.protocol.trial;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * What a trial is about. TRIAL-01: nothing of it changes.
 *
 * @param number its place among the trials of its court, from 1
 * @param parties the claimant first; who they are cannot judge, and they alone bring evidence. None where a text of the
 *     constitution is judged, for which nobody does
 * @param rulings what jurors choose from
 * @param confidential whether only parties and jurors can read the evidence (TRIAL-07)
 * @param recomputed whether judges recompute the text before they judge it; the last ruling then refuses it (TRIAL-16)
 * @param report present if a project is reported
 * @param appealJury the people who can overrule a single model on any other matter (COURT-14)
 */
public record Matter(
        ProcessId court,
        long number,
        List<Hash> parties,
        String question,
        String text,
        List<Ruling> rulings,
        CourtTerms terms,
        boolean confidential,
        boolean recomputed,
        Optional<ReportedProject> report,
        Optional<NamedJury> appealJury) {
    /** The most images of one party (TRIAL-12). */
    public static final int MAX_IMAGES = 4;

    public Matter {
        parties = List.copyOf(parties);
        rulings = List.copyOf(rulings);
    }

    /** One that everybody can read. */
    public Matter(
            ProcessId court,
            long number,
            List<Hash> parties,
            String question,
            String text,
            List<Ruling> rulings,
            CourtTerms terms) {
        this(court, number, parties, question, text, rulings, terms, false, false, Optional.empty(), Optional.empty());
    }

    /** The people who have the last word, on a report or on appeal. */
    public Optional<NamedJury> namedJury() {
        return report.map(ReportedProject::jury).or(() -> appealJury);
    }

    /** Whether these are the named jurors, who risk no bond. */
    public boolean isNamedPanel(Panel panel) {
        return namedJury().filter(jury -> jury.is(panel)).isPresent();
    }

    /** The ruling after a panel has voted (TRIAL-06, REPORT-04). */
    public int ruling(Panel panel, int previous) {
        if (report.isPresent()) {
            return report.get().ruling(panel, terms);
        }
        int found = panel.ruling(rulings.size(), terms.models());
        return found == 0 ? previous : found;
    }

    /** The seats that an appeal to this round must pay for. */
    public int appealSeats(int round) {
        return namedJury().map(jury -> jury.jurors().size()).orElse(terms.seats(round));
    }

    /** TRIAL-12: whether parties may bring images. The court's terms decide it, so no evidence can change who is able to vote. */
    public boolean admitsImages() {
        return terms.images() && !parties.isEmpty() && !recomputed;
    }

    /** TRIAL-12: the most images of one party, which keeps a judge's prompt small. */
    public int imageShare() {
        if (!admitsImages()) {
            return 0;
        }
        return parties.size() <= MAX_IMAGES ? MAX_IMAGES : 1;
    }

    /** Refuses more images of one party than its share. */
    public Optional<Refusal> unlessAdmitted(long images) {
        int share = imageShare();
        if (share == 0 && images > 0) {
            return Optional.of(new Refusal(
                    Code.INVALID_ARGUMENT,
                    "this court admits no images for judges",
                    "use a court created with --images"));
        }
        return images <= share
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "too many images: " + images + " of one party, where judges take " + share,
                        "combine related pictures in one image"));
    }
}
