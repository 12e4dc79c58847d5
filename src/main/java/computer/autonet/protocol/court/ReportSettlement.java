package computer.autonet.protocol.court;

import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.ReportedProject;
import java.util.List;
import java.util.stream.Stream;

/** Who pays whom when the trial of a report is over (REPORT-05, REPORT-08). */
record ReportSettlement(Docket docket, CourtCommand.Settle votes, CourtTerms terms, Context context) {
    private ReportedProject report() {
        return docket.report().orElseThrow();
    }

    private boolean isFair() {
        return RulesFeature.FAIR_REPORTS.isEnacted(context.law());
    }

    /** A second fund alone proves no appeal: the trial's refusal of it can still be on its way. */
    private boolean wasAppealed() {
        return votes.panels().size() > 1 && report().ruling(votes.panels().get(0), terms) == DISMISSED;
    }

    /** REPORT-08: a dismissal that no ruling has overturned keeps its price, or an appeal to busy jurors would make spam free. */
    private boolean isFree() {
        return isFair() && (votes.ruling() == UPHELD || (votes.ruling() == 0 && !wasAppealed()));
    }

    /** The votes that COURT-05 applies to. Named jurors have no stake. */
    CourtCommand.Settle stakedVotes() {
        List<Panel> drawn =
                votes.panels().stream().filter(panel -> !report().isLast(panel)).toList();
        Stream<Identity> abstainers =
                votes.abstainers().stream().filter(juror -> !report().jurors().contains(juror));
        Stream<Identity> overruled = drawn.stream()
                .flatMap(this::overruled)
                .filter(juror -> !votes.abstainers().contains(juror));
        return new CourtCommand.Settle(
                votes.number(),
                votes.ruling(),
                drawn,
                Stream.concat(abstainers, overruled).toList());
    }

    /** REPORT-09: people may weigh a case differently, so their ruling does not show that a whole panel voted dishonestly. */
    private Stream<Identity> overruled(Panel panel) {
        if (!isFair() || votes.ruling() == 0) {
            return Stream.empty();
        }
        return panel.seats().stream()
                .filter(seat -> panel.isOverruled(seat, votes.ruling(), UPHELD))
                .map(JurySeat::juror);
    }

    /** Takes the bond, pays the named jurors and passes on a ban. Returns the drawn panel's dues, for the court to pay from the funds. */
    Dues settle(CourtTransition sitting) {
        Dues drawn = Dues.of(votes.ruling(), stakedVotes().liable());
        List<Identity> named = votes.panels().stream()
                .filter(report()::isLast)
                .flatMap(panel -> panel.seats().stream())
                .filter(seat -> seat.choice() != JurySeat.SILENT)
                .map(JurySeat::juror)
                .toList();
        boolean dismissed = votes.ruling() == DISMISSED;
        if (dismissed) {
            pay(sitting, 0, List.of(context.genesis().treasury()), report().bond());
        } else if (votes.ruling() == UPHELD) {
            List<Payment> fees = isFree() ? escrowFees(named, drawn.winners()) : List.of();
            sitting.tellConstitution(new ConstitutionCommand.Ban(report().project(), docket.trial(), fees));
        }
        List<Identity> paid = isFree() ? List.of() : named;
        pay(sitting, wasAppealed() ? 1 : 0, paid, terms.fee());
        sitting.record(new CourtEvent.ReportEnded(paid, dismissed));
        return isFree() ? new Dues(List.of(), drawn.losers(), drawn.winners()) : drawn;
    }

    private void pay(CourtTransition sitting, int round, List<Identity> payees, Amount each) {
        Fund fund = docket.funds().get(round);
        sitting.pay(fund.owner(), fund.lock(), payments(payees, each));
    }

    /** REPORT-08: the owner never chose the court's fee, so it risks no more than the reporter's bond. A party earns nothing. */
    private List<Payment> escrowFees(List<Identity> named, List<Identity> judges) {
        List<Identity> payees = Stream.concat(named.stream(), judges.stream())
                .filter(juror -> !docket.parties().contains(juror.address()))
                .toList();
        Amount each =
                payees.isEmpty() ? Amount.ZERO : terms.fee().min(report().bond().share(1, payees.size()));
        return each.isZero() ? List.of() : payments(payees, each);
    }

    private static List<Payment> payments(List<Identity> payees, Amount each) {
        return payees.stream().map(payee -> new Payment(payee.address(), each)).toList();
    }
}
