package computer.autonet.cli.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.Risk;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.terminal.AccountPostings;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Sums the earnings and penalties in the newest entries of an account (HTTP-20). */
public final class RecentEarnings {
    private final Session session;

    public RecentEarnings(Session session) {
        this.session = session.live().accept(Risk.DISPLAY);
    }

    public Report addTo(Report report, Hash owner, int maxEntries) {
        long from = Math.max(0, session.await(session.client().account(owner)).nextSlot() - maxEntries);
        Map<Reason, Amount> sums = new EnumMap<>(Reason.class);
        new AccountPostings(session.client(), session::await)
                .read(session.account(owner), from, maxEntries)
                .forEach(posting -> sums.merge(posting.cause().reason(), posting.amount(), Amount::plus));
        List<Report> reasons = new ArrayList<>();
        sums.forEach((reason, amount) -> reasons.add(new Report()
                .with("amount", amount)
                .with("penalty", reason.isPenalty())
                .with("reason", reason.description())));
        return report.with("earned", total(sums, false))
                .with("penalties", total(sums, true))
                .with(
                        "history",
                        from == 0
                                ? "complete"
                                : "the newest " + maxEntries + " of " + (from + maxEntries)
                                        + " entries; --history counts more")
                .with("by reason", reasons);
    }

    private static Amount total(Map<Reason, Amount> sums, boolean penalties) {
        return sums.entrySet().stream()
                .filter(sum -> sum.getKey().isPenalty() == penalties)
                .map(Map.Entry::getValue)
                .reduce(Amount.ZERO, Amount::plus);
    }
}
