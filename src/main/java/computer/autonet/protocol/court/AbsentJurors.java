package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.law.SilenceFine;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import java.util.ArrayList;
import java.util.List;

/** Lowers the penalty of jurors that were asleep or cut off (STAKE-10, STAKE-11). */
final class AbsentJurors {
    private AbsentJurors() {}

    /**
     * Settles the seats that lose less than their bond, and returns the remaining dues. A juror that committed a vote gets no lower
     * fine, or it could hide a losing vote after reading the others.
     */
    static Dues settle(CourtCommand.Settle votes, Dues dues, CourtTransition sitting, Context context) {
        if (!RulesFeature.PROPORTIONAL_FINES.isEnacted(context.law())) {
            return dues;
        }
        CourtTerms terms = sitting.state().terms();
        Amount fine = SilenceFine.capped(terms.bond(), terms.fee());
        List<Identity> losers = new ArrayList<>(dues.losers());
        List<Identity> excused = new ArrayList<>();
        List<Identity> fined = new ArrayList<>();
        for (Panel panel : votes.panels()) {
            boolean outage = panel.seats().stream()
                    .allMatch(seat -> seat.choice() == JurySeat.SILENT
                            && !votes.abstainers().contains(seat.juror()));
            for (JurySeat seat : panel.seats()) {
                boolean capped = seat.seal().isEmpty() && !fine.equals(terms.bond());
                if ((outage || capped) && losers.remove(seat.juror())) {
                    (outage ? excused : fined).add(seat.juror());
                }
            }
        }
        if (losers.size() == dues.losers().size()) {
            return dues;
        }
        var payment = new Payment(context.genesis().treasury().address(), fine);
        fined.forEach(juror -> sitting.pay(
                juror.address(), Tables.at(sitting.state().jurors(), juror).lock(), List.of(payment)));
        sitting.record(new CourtEvent.Settled(votes.number(), fined, List.of(), fine, excused));
        return new Dues(dues.fees(), losers, dues.winners());
    }
}
