package computer.autonet.protocol.court;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.NamedJury;
import computer.autonet.protocol.trial.Panel;
import java.util.List;
import java.util.Optional;

/**
 * The rules of a court at which one replayable model rules (COURT-13). More judges would repeat its answer, so an appeal goes to
 * people.
 */
public final class SingleModelCourt {
    private SingleModelCourt() {}

    /** Refuses a judge with another model. */
    public static Optional<Refusal> unfitJudge(CourtTerms terms, String model) {
        return terms.hasSingleModel() && !terms.judge().equals(model)
                ? CourtRules.refuse("this court's judges run " + terms.judge(), "enlist with that model")
                : Optional.empty();
    }

    /** One sentence can turn a model, so it awards no money. A claimant that named parties could also choose its jurors. */
    public static Optional<Refusal> unfitClaim(CourtTerms terms, CourtCommand.Claim claim) {
        return terms.hasSingleModel() && (claim.recomputed() || !Dispute.isBare(claim))
                ? CourtRules.refuse(
                        "a single model hears only public questions without a sum or other parties, and reviews no models",
                        "use a court created with --models 2, or one of people")
                : Optional.empty();
    }

    /** COURT-14: parties sit only if nobody else can. Leaving them out would protect no one, since they could use a second key. */
    static Optional<NamedJury> appealJury(Filing filing, Citation citation, Law law) {
        CourtTerms terms = filing.matter().terms();
        if (!terms.hasSingleModel() || filing.matter().report().isPresent()) {
            return Optional.empty();
        }
        List<Hash> parties = filing.partial();
        List<Identity> named = ReportTrial.jurors(terms, citation);
        List<Identity> impartial = named.stream()
                .filter(juror -> !parties.contains(juror.address()))
                .toList();
        return Optional.of(new NamedJury(impartial.isEmpty() ? named : impartial, law.get(Parameter.REPORT_VOTE_TIME)));
    }

    /**
     * COURT-15: the fees that a panel without a ruling has not earned go to the treasury. A refund would make it free to tie up the
     * judges' bonds, and paying the judges would reward them for not computing.
     */
    static Optional<Payment> unearnedFees(
            Docket docket, CourtCommand.Settle votes, Dues dues, CourtTerms terms, Identity treasury) {
        if (docket.appealJury().isEmpty() || votes.panels().isEmpty()) {
            return Optional.empty();
        }
        Panel judges = votes.panels().get(0);
        int unearned = judges.seats().size() - dues.fees().get(0).size();
        return unearned > 0 && judges.ruling(docket.rulings().size(), terms.models()) == 0
                ? Optional.of(new Payment(treasury.address(), terms.fee().share(unearned, 1)))
                : Optional.empty();
    }

    /** COURT-14: pays the jurors of an appeal, and returns the judges' votes. The funds must not be released yet. */
    static CourtCommand.Settle payJurors(Docket docket, CourtCommand.Settle votes, CourtTransition sitting) {
        if (votes.panels().size() < 2) {
            return votes;
        }
        Fund appellant = docket.funds().get(1);
        Panel jurors = votes.panels().get(1);
        sitting.pay(
                appellant.owner(),
                appellant.lock(),
                jurors.seats().stream()
                        .filter(seat -> seat.choice() != JurySeat.SILENT)
                        .map(seat -> new Payment(
                                seat.juror().address(), sitting.state().terms().fee()))
                        .toList());
        return new CourtCommand.Settle(
                votes.number(), votes.ruling(), votes.panels().subList(0, 1), votes.abstainers());
    }
}
