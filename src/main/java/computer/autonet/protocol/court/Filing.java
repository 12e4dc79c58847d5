package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.trial.Matter;
import java.util.List;
import java.util.Optional;

/**
 * What a court is to try: a {@link Dispute}, a text ({@link TextReview}), a proposal ({@link Referral}), a challenge or a report.
 *
 * @param name by which the court lists it
 * @param partial who cannot judge it: the parties, and whoever else has a part in it
 * @param fund of the first panel
 * @param raisedMillis, text, proposal see {@link Docket}
 */
public record Filing(
        String name,
        Matter matter,
        List<Hash> partial,
        Amount sum,
        Fund fund,
        long raisedMillis,
        Optional<Hash> text,
        Optional<ProcessId> proposal,
        Optional<ReferredChallenge> challenge) {
    public Filing {
        partial = List.copyOf(partial);
    }

    Docket docket(ProcessId trial) {
        return new Docket(
                trial,
                name,
                partial,
                matter.rulings(),
                sum,
                List.of(fund),
                List.of(),
                0,
                false,
                text,
                raisedMillis,
                proposal,
                matter.confidential(),
                challenge,
                matter.report(),
                matter.appealJury());
    }

    /** The same with the adopted amendments, and with a new number because other trials may have opened meanwhile (CONST-12). */
    Filing cited(long number, Citation citation, Law law) {
        // The review of an amendment has them already, and a claimant's own question needs none.
        boolean citesAmendments =
                matter.report().isPresent() || proposal.isPresent() || TextReview.isOfProject(matter.question());
        var cited = new Matter(
                matter.court(),
                number,
                matter.parties(),
                citesAmendments ? matter.question() + citation.amendments() : matter.question(),
                matter.text(),
                matter.rulings(),
                matter.terms(),
                matter.confidential(),
                matter.recomputed(),
                ReportTrial.withJurors(this, citation),
                SingleModelCourt.appealJury(this, citation, law));
        return new Filing(name, cited, partial, sum, fund, raisedMillis, text, proposal, challenge);
    }
}
