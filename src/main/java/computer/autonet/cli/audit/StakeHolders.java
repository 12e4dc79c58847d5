package computer.autonet.cli.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.terminal.output.Report;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Who holds the validators' stake. Over a third of it can forge a checkpoint, so proofs do not protect against these holders. */
final class StakeHolders {
    private static final int MAX_ROWS = 10;

    private StakeHolders() {}

    /** Keys that the genesis funded are added up, because {@code network create} makes them all on one machine. */
    static void addTo(Report report, CommitteeState committee, Genesis genesis) {
        Map<Hash, Amount> stakes = new TreeMap<>();
        Amount founders = Amount.ZERO;
        int validators = 0;
        for (var seat : committee.members().entrySet()) {
            CommitteeState.Member member = seat.getValue();
            if (member.countsIn(committee.epoch()) && !member.stake().isZero()) {
                validators++;
                stakes.merge(member.owner(), member.stake(), Amount::plus);
                if (genesis.allocations().containsKey(seat.getKey())
                        || genesis.allocations().containsKey(new Identity(member.owner()))) {
                    founders = founders.plus(member.stake());
                }
            }
        }
        report.with("validators", validators);
        if (stakes.isEmpty()) {
            return;
        }
        Amount total = stakes.values().stream().reduce(Amount.ZERO, Amount::plus);
        List<Report> rows = stakes.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MAX_ROWS)
                .map(holder -> new Report()
                        .with("owner", new Identity(holder.getKey()))
                        .with("stake", holder.getValue())
                        .with("percent", percent(holder.getValue(), total)))
                .toList();
        report.with(
                        "stake",
                        "keys from the genesis hold " + percent(founders, total) + "%; over a third can forge proofs")
                .with("largest holders", rows);
    }

    /** Rounded up, so that more than a third never shows as 33. */
    private static int percent(Amount part, Amount total) {
        return part.units()
                .multiply(BigInteger.valueOf(100))
                .add(total.units())
                .subtract(BigInteger.ONE)
                .divide(total.units())
                .intValueExact();
    }
}
