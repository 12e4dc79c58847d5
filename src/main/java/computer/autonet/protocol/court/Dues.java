package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import java.util.ArrayList;
import java.util.List;

/**
 * Who is paid and who is charged when a trial is over (COURT-05).
 *
 * @param fees by round, to whom the panel's fund pays
 * @param losers jurors who lose their bond, once for each seat
 * @param winners jurors among whom those bonds are shared, once for each seat
 */
public record Dues(List<List<Identity>> fees, List<Identity> losers, List<Identity> winners) {
    public Dues {
        fees = List.copyOf(fees);
        losers = List.copyOf(losers);
        winners = List.copyOf(winners);
    }

    /** @param ruling the last; 0: there is none, and whoever opened a vote has done its work */
    public static Dues of(int ruling, List<Panel> panels) {
        List<List<Identity>> fees = new ArrayList<>();
        List<Identity> losers = new ArrayList<>();
        List<Identity> winners = new ArrayList<>();
        for (Panel panel : panels) {
            List<Identity> paid = new ArrayList<>();
            for (JurySeat seat : panel.seats()) {
                boolean agrees = ruling == 0 ? seat.choice() != JurySeat.SILENT : seat.choice() == ruling;
                (agrees ? paid : losers).add(seat.juror());
            }
            fees.add(paid);
            winners.addAll(paid);
        }
        return new Dues(fees, losers, winners);
    }

    /**
     * What each loser pays; nothing of a bond is left over but what cannot be divided. Where parties show the evidence, one could show
     * it to some jurors alone and share the bonds of the others with them (TRIAL-07). Judges that agree to lie about a
     * single model's answer must not gain the bond of an honest one (COURT-15).
     */
    List<Payment> forfeit(Docket docket, CourtTerms terms, Identity treasury) {
        if (winners.isEmpty() || docket.confidential() || terms.hasSingleModel()) {
            return List.of(new Payment(treasury.address(), terms.bond()));
        }
        Amount each = terms.bond().share(1, winners.size());
        return winners.stream()
                .map(winner -> new Payment(winner.address(), each))
                .toList();
    }
}
