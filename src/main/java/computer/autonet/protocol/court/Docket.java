package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.trial.NamedJury;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.Ruling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a court knows of one of its trials.
 *
 * @param sum in dispute, in the first fund beside the fees
 * @param funds of the panels, in order
 * @param seated who was on a panel; nobody judges a matter twice
 * @param askedMillis when jurors were last convened; whoever has resigned before is not drawn for that panel
 * @param over nothing is locked for it any more
 * @param text of the constitution that is judged; absent in a dispute
 * @param raisedMillis when the matter was known first; whoever has enlisted since is not drawn, having perhaps come for its sake
 * @param proposal what is told how it ended, if jurors decide about that
 * @param confidential whether parties show jurors the evidence (TRIAL-07)
 * @param challenge present while one is being tried (COURT-09)
 * @param report present while one is being tried (REPORT-01)
 * @param appealJury present while a single model's court tries any other matter (COURT-14)
 */
public record Docket(
        ProcessId trial,
        String question,
        List<Hash> parties,
        List<Ruling> rulings,
        Amount sum,
        List<Fund> funds,
        List<Identity> seated,
        long askedMillis,
        boolean over,
        Optional<Hash> text,
        long raisedMillis,
        Optional<ProcessId> proposal,
        boolean confidential,
        Optional<ReferredChallenge> challenge,
        Optional<ReportedProject> report,
        Optional<NamedJury> appealJury) {
    public Docket {
        parties = List.copyOf(parties);
        rulings = List.copyOf(rulings);
        funds = List.copyOf(funds);
        seated = List.copyOf(seated);
    }

    /** The people of the last panel, if the trial has named ones. */
    Optional<List<Identity>> namedJurors() {
        return report.map(ReportedProject::jurors).or(() -> appealJury.map(NamedJury::jurors));
    }

    /** Whether this juror was drawn for the trial, or is named for its last panel. */
    public boolean involves(Identity juror) {
        return seated.contains(juror) || namedJurors().orElse(List.of()).contains(juror);
    }

    private static <T> List<T> joined(List<T> some, List<T> more) {
        var all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }

    private Docket with(List<Fund> paying, List<Identity> judging, long asked) {
        return new Docket(
                trial,
                question,
                parties,
                rulings,
                sum,
                paying,
                judging,
                asked,
                over,
                text,
                raisedMillis,
                proposal,
                confidential,
                challenge,
                report,
                appealJury);
    }

    Docket asked(long millis) {
        return with(funds, seated, millis);
    }

    Docket with(Fund fund) {
        return with(joined(funds, List.of(fund)), seated, askedMillis);
    }

    Docket withoutLastFund() {
        return with(funds.subList(0, funds.size() - 1), seated, askedMillis);
    }

    Docket with(List<Identity> jurors) {
        return with(funds, joined(seated, jurors), askedMillis);
    }

    /** Only what a list of trials shows is kept. */
    Docket ended() {
        return new Docket(
                trial,
                question,
                parties,
                List.of(),
                sum,
                List.of(),
                List.of(),
                askedMillis,
                true,
                text,
                raisedMillis,
                proposal,
                confidential,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
